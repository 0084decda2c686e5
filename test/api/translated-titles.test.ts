import { beforeAll, describe, expect, it } from "@jest/globals";
import { buildConference, type TestConference } from "../support/conference.js";
import { openBallot, openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { useServer } from "../support/server.js";

const server = useServer();
let conference: TestConference;
let roundTable: OpenRoundTable;
beforeAll(async () => {
  conference = await buildConference(server, { africanDelegations: 2 });
  roundTable = await openRoundTable(conference);
});

/** Selects a field without an argument and in all languages. */
const inAllLanguages = (field: string): string =>
  ["AR", "EN", "FR", "ES"].reduce((fields, one) => `${fields} ${one}: ${field}(locale: ${one})`, field);

async function readQuestion(ballotId: string): Promise<any> {
  const query = `query B($id: ID!) { ballot(id: $id) { ${inAllLanguages("question")} } }`;
  return (await roundTable.chair.send(query, { id: ballotId })).data.ballot;
}

describe("titles", () => {
  it("of round tables and agenda items are in the requested language, or else the original", async () => {
    const titles = inAllLanguages("title");
    const query = `query T($id: ID!) { roundTable(id: $id) { ${titles} agendaItems { ${titles} } } }`;
    const { agendaItems, ...table } = (await roundTable.chair.send(query, { id: roundTable.id })).data.roundTable;
    expect(table).toEqual({ title: "Africa", AR: "أفريقيا", EN: "Africa", FR: "Afrique", ES: "Africa" });
    const title = "Africa: databases at borders";
    const french = "Bases de données aux frontières";
    expect(agendaItems[0]).toEqual({ title, AR: title, EN: title, FR: french, ES: title });
  });
});

describe("the title of a text", () => {
  const titles = inAllLanguages("title");
  const read = async (id: string, client = roundTable.chair): Promise<any> =>
    (await client.send(`query T($id: ID!) { recommendation(id: $id) { ${titles} } }`, { id })).data.recommendation;
  const propose = async (): Promise<string> => {
    const input = { agendaItemId: roundTable.agendaItemId, title: "A desk", text: "Members open a desk." };
    return (await roundTable.heads.get("head-zm")!.execute("ProposeRecommendation", input)).recommendation.id;
  };
  const original = { title: "A desk", AR: "A desk", EN: "A desk", FR: "A desk", ES: "A desk" };
  const french = { locale: "FR", expectedVersion: 1, text: "Les membres ouvrent un guichet." };

  it("is filed with a translation, and cannot change once that is conformed", async () => {
    const secretariat = await conference.as("secretariat");
    const recommendationId = await propose();
    const file = (more: object) =>
      secretariat.mutateAsRead("fileTranslation", { recommendationId, ...french, ...more });
    expect(await read(recommendationId)).toEqual(original);
    await file({ isConformed: false, title: "Un bureau" });
    expect(await read(recommendationId)).toEqual({ ...original, FR: "Un bureau" });
    await file({ isConformed: true, title: "Un guichet" });
    expect(await file({ isConformed: true, title: "Un comptoir" })).toMatchObject({ code: "INVALID_STATE" });
    expect(await read(recommendationId)).toEqual({ ...original, FR: "Un guichet" });
    const { ballot } = await roundTable.chair.mutate("openBallot", { recommendationId }, "ballot { id }");
    expect((await readQuestion(ballot.id)).FR).toContain("Un guichet");
    await roundTable.chair.mutate("cancelBallot", { ballotId: ballot.id, reason: "Only a test." });
  });

  it("can be added to a conformed translation, stays with an unchanged title and goes with the old one", async () => {
    const secretariat = await conference.as("secretariat");
    const recommendationId = await propose();
    const file = (more: object) =>
      secretariat.mutate("fileTranslation", { recommendationId, ...french, isConformed: true, ...more });
    await file({});
    await file({ title: "Un guichet" });
    expect(await read(recommendationId)).toEqual({ ...original, FR: "Un guichet" });
    const revise = (expectedVersion: number, more: object) =>
      roundTable.heads.get("head-zm")!.mutate("reviseRecommendation", { recommendationId, expectedVersion, ...more });
    await revise(1, { text: "Members open two desks." });
    expect(await read(recommendationId)).toEqual({ ...original, FR: "Un guichet" });
    await revise(2, { title: "Two desks", text: "Members open two desks." });
    expect((await read(recommendationId)).FR).toBe("Two desks");
  });

  it("is translated even if it reads the same in both languages", async () => {
    const secretariat = await conference.as("secretariat");
    const recommendationId = await propose();
    const languages = async (): Promise<any> => {
      const query = "query L($id: ID!) { recommendation(id: $id) { currentVersion { languages { locale title } } } }";
      const { data } = await secretariat.send(query, { id: recommendationId });
      return Object.fromEntries(
        data.recommendation.currentVersion.languages.map(({ locale, title }: any) => [locale, title]),
      );
    };
    expect(await languages()).toEqual({ AR: null, EN: "A desk", FR: null, ES: null });
    await secretariat.mutate("fileTranslation", { recommendationId, ...french, isConformed: true, title: "A desk" });
    expect(await languages()).toEqual({ AR: null, EN: "A desk", FR: "A desk", ES: null });
  });
});

describe("the question of a ballot", () => {
  it("is made in all languages, and the proof of the decision covers the original", async () => {
    const ballotId = await openBallot(roundTable);
    const { question, ...translations } = await readQuestion(ballotId);
    expect(question).toMatch(/^Shall \S+\/AFR\/R\.1, “Africa access”, be adopted\?$/);
    expect(translations).toEqual({
      EN: question,
      AR: expect.stringMatching(/^هل يُعتمد النص \S+\/AFR\/R\.1 المعنون «Africa access»؟$/),
      FR: expect.stringMatching(/^Faut-il adopter le texte \S+\/AFR\/R\.1, «\s?Africa access\s»\s\?$/),
      ES: expect.stringMatching(/^¿Se aprueba el texto \S+\/AFR\/R\.1, «Africa access»\?$/),
    });
    const decision = "ballot { decision { proof { document } recount { isConsistent } } }";
    const { ballot } = await roundTable.chair.mutate("closeBallot", { ballotId }, decision);
    expect(ballot.decision.recount.isConsistent).toBe(true);
    expect(JSON.parse(ballot.decision.proof.document).question).toBe(question);
    await expect(
      server.sql("UPDATE ballot SET question_translations = '{}' WHERE id = $1", [ballotId]),
    ).rejects.toMatchObject({ code: "23000" });
  });

  it("can be worded by the chair in several languages", async () => {
    const { heads, agendaItemId, chair } = roundTable;
    const input = { agendaItemId, title: "Text", text: "Text." };
    const { recommendation } = await heads.get("head-zm")!.execute("ProposeRecommendation", input);
    const open = (more: object) => chair.mutate("openBallot", { recommendationId: recommendation.id, ...more });
    const french = { locale: "FR", text: "Acceptons-nous ?" };
    expect(await open({ questionTranslations: [french] })).toMatchObject({ code: "INVALID_INPUT" });
    expect(await open({ question: "Do we agree?", questionTranslations: [french, french] })).toMatchObject({
      code: "INVALID_INPUT",
    });
    const terms = { question: "Do we agree?", questionTranslations: [french] };
    const opened = await chair.mutate("openBallot", { recommendationId: recommendation.id, ...terms }, "ballot { id }");
    const original = "Do we agree?";
    expect(await readQuestion(opened.ballot.id)).toEqual({
      question: original,
      EN: original,
      AR: original,
      ES: original,
      FR: french.text,
    });
  });
});
