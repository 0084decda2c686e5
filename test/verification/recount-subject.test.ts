// Covers: verification/ domain/ballot/
import { beforeAll, describe, expect, it } from "@jest/globals";
import { buildConference, type TestConference } from "../support/conference.js";
import { recountAfter } from "../support/recount.js";
import { openBallot, openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { useServer } from "../support/server.js";

const server = useServer();
let conference: TestConference;
let roundTable: OpenRoundTable;
beforeAll(async () => {
  conference = await buildConference(server, { africanDelegations: 3 });
  roundTable = await openRoundTable(conference);
});

const head = (code: string) => roundTable.heads.get(`head-${code}`)!;

const after = (...statements: string[]) => recountAfter(server, conference.id, statements);

async function propose(text: string): Promise<{ id: string; paragraphs: string[] }> {
  const input = { agendaItemId: roundTable.agendaItemId, title: "Text", text };
  const shown = "recommendation { id currentVersion { paragraphs { paragraphId } } }";
  const { recommendation } = await head("zm").mutate("proposeRecommendation", input, shown);
  const paragraphs = recommendation.currentVersion.paragraphs.map((one: any) => one.paragraphId as string);
  return { id: recommendation.id, paragraphs };
}

async function amend(recommendationId: string, change: object): Promise<string> {
  const input = { recommendationId, expectedVersion: 1, ...change };
  const { amendment, message } = await head("ke").mutate("proposeAmendment", input, "amendment { id }");
  expect(message).toBeUndefined();
  await roundTable.chair.mutate("ruleOnAmendment", { amendmentId: amendment.id, isInOrder: true });
  return amendment.id as string;
}

/** Opens a ballot by consensus, which ends with an objection. Returns its id. */
async function openAndObject(recommendationId: string, amendmentId?: string): Promise<string> {
  const ballotId = await openBallot({ ...roundTable, recommendationId }, { amendmentId, mode: "CONSENSUS" });
  await head("ng").mutate("objectToConsensus", { ballotId });
  return ballotId;
}

const AGREES = { findings: [] };
const TEXT_DIFFERS = { findings: expect.arrayContaining([expect.objectContaining({ check: "TEXT" })]) };

describe("the recount of the text that was voted on", () => {
  it("compares an amendment with its wording at the opening, even if it was changed later", async () => {
    const { id, paragraphs } = await propose("One.\n\nTwo.");
    const amendmentId = await amend(id, { kind: "REPLACE", paragraphId: paragraphs[0], text: "Uno uno." });
    const ballotId = await openAndObject(id, amendmentId);
    const sub = await amend(id, { kind: "REPLACE", parentId: amendmentId, text: "Dos." });
    const accepted = await head("ke").mutateAsRead("acceptAmendment", { amendmentId: sub }, "amendment { state }");
    expect(accepted.amendment.state).toBe("ACCEPTED_BY_SPONSORS");
    await openAndObject(id, amendmentId);
    expect(await after()).toMatchObject(AGREES);
    const where = `WHERE id = '${ballotId}'`;
    const reworded = `replace(subject, 'Uno uno.', 'Tres.')`;
    const rehashed = `subject_hash = encode(sha256(convert_to(${reworded}, 'UTF8')), 'hex')`;
    for (const statement of [
      `UPDATE ballot SET subject = ${reworded} ${where}`,
      `UPDATE ballot SET subject = ${reworded}, ${rehashed} ${where}`,
      `UPDATE ballot SET subject_hash = 'ab' ${where}`,
      `UPDATE ballot SET subject = 'nothing' ${where}`,
      `UPDATE amendment SET text = 'Tres.' WHERE id = '${amendmentId}'`,
      `UPDATE amendment SET kind = 'DELETE', text = NULL WHERE id = '${amendmentId}'`,
    ])
      expect([statement, await after(statement)]).toMatchObject([statement, TEXT_DIFFERS]);
  });

  it("knows the words of an amendment to a paragraph that others have changed, and compares the adopted text", async () => {
    const text = "Invites States to reply within six months and to report every year.";
    const { id, paragraphs } = await propose(text);
    const replace = (phrase: string, words: string) =>
      amend(id, { kind: "REPLACE", paragraphId: paragraphs[0], text: text.replace(phrase, words) });
    const ids = [await replace("six months", "three months"), await replace("every year", "every two years")];
    const ballotIds: string[] = [];
    for (const amendmentId of ids) {
      const ballotId = await openBallot({ ...roundTable, recommendationId: id }, { amendmentId });
      await head("ng").execute("CastVote", { ballotId, choice: "FOR" });
      await roundTable.chair.execute("CloseBallot", { ballotId });
      await roundTable.chair.mutate("declareDecision", { ballotId });
      ballotIds.push(ballotId);
    }
    expect(await after()).toMatchObject(AGREES);
    const [{ subject }] = (await server.sql("SELECT subject FROM ballot WHERE id = $1", [ballotIds[1]])) as [any];
    expect(JSON.parse(subject).text).toBe("Invites States to reply within three months and to report every two years.");
    const changeText = (version: number, words: string) =>
      `UPDATE paragraph_text t SET text = replace(text, ${words}) FROM recommendation_version v
       WHERE v.id = t.version_id AND v.recommendation_id = '${id}' AND v.number = ${version}`;
    const reworded = `replace(subject, 'two years', 'three years')`;
    const rehashed = `subject_hash = encode(sha256(convert_to(${reworded}, 'UTF8')), 'hex')`;
    for (const statement of [
      changeText(3, "'two years', 'three years'"),
      changeText(2, "'three months', 'six months'"),
      `UPDATE ballot SET subject = ${reworded}, ${rehashed} WHERE id = '${ballotIds[1]}'`,
      `UPDATE amendment SET text = replace(text, 'two', 'ten') WHERE id = '${ids[1]}'`,
    ])
      expect([statement, await after(statement)]).toMatchObject([statement, TEXT_DIFFERS]);
  });

  it("compares an amendment with its position at the opening, even if paragraphs around it moved later", async () => {
    const { id, paragraphs } = await propose("One.\n\nTwo.\n\nThree.");
    const input = { kind: "ADD", afterParagraphId: paragraphs[2], paragraphKind: "OPERATIVE", text: "Four." };
    const added = await amend(id, input);
    await openAndObject(id, added);
    await server.sql("UPDATE amendment SET place = '{9}' WHERE id = $1", [added]);
    expect(await after()).toMatchObject(AGREES);
  });

  it("compares the languages that were conformed at the opening, and finds later changes to them", async () => {
    const { id } = await propose("One.\n\nTwo.");
    const secretariat = await conference.as("secretariat");
    const file = (locale: string, isConformed: boolean) =>
      secretariat.mutateAsRead("fileTranslation", {
        recommendationId: id,
        expectedVersion: 1,
        locale,
        text: `${locale}.\n\nDeux.`,
        isConformed,
      });
    await file("FR", true);
    const ballotId = await openBallot({ ...roundTable, recommendationId: id });
    await file("ES", true);
    await roundTable.chair.mutate("closeBallot", { ballotId });
    expect(await after()).toMatchObject(AGREES);
    const text = `FROM recommendation_version v WHERE v.id = t.version_id AND v.recommendation_id = '${id}' AND t.locale =`;
    expect(await after(`UPDATE recommendation_text t SET text = text || '!' ${text} 'ES'`)).toMatchObject(AGREES);
    const where = `WHERE id = '${ballotId}'`;
    for (const statement of [
      `UPDATE recommendation_text t SET text = text || '!' ${text} 'FR'`,
      `UPDATE recommendation_text t SET conformity = 'DRAFT' ${text} 'FR'`,
      `UPDATE ballot SET subject = '[]' ${where}`,
      `UPDATE ballot SET subject = (subject::jsonb - 1)::text ${where}`,
      `UPDATE ballot SET subject_hash = 'ab' ${where}`,
    ])
      expect([statement, await after(statement)]).toMatchObject([statement, TEXT_DIFFERS]);
  });

  it("relies on the database to reject changes to what was voted on", async () => {
    const { id, paragraphs } = await propose("One.");
    const amendmentId = await amend(id, { kind: "REPLACE", paragraphId: paragraphs[0], text: "Uno." });
    const ballotId = await openBallot({ ...roundTable, recommendationId: id }, { amendmentId });
    for (const statement of [
      `UPDATE ballot SET subject = '[]' WHERE id = '${ballotId}'`,
      `UPDATE ballot SET subject_hash = 'ab' WHERE id = '${ballotId}'`,
      `UPDATE amendment SET text = 'Tres.' WHERE id = '${amendmentId}'`,
    ])
      await expect(server.sql(statement)).rejects.toMatchObject({ code: "23000" });
  });
});
