import { beforeAll, describe, expect, it } from "@jest/globals";
import { openBreakout, postIdea } from "../support/breakout.js";
import type { Client } from "../support/client.js";
import { buildConference, type TestConference } from "../support/conference.js";
import { delegationIdOf } from "../support/drafting.js";
import { download } from "../support/files.js";
import { openBallot, type OpenRoundTable, openRoundTable } from "../support/open-round-table.js";
import { ask, expectSuccess, openPresentation } from "../support/presentation.js";
import { recountAfter } from "../support/recount.js";
import { useServer } from "../support/server.js";
import { proposeText } from "../support/texts.js";
import { verifiedTrail } from "../support/verified-trail.js";

const server = useServer();
let conference: TestConference;
let africa: OpenRoundTable;
let [secretariat, zambia, kenya]: Client[] = [];
let presentationId: string;

beforeAll(async () => {
  conference = await buildConference(server, { africanDelegations: 3 });
  africa = await openRoundTable(conference);
  secretariat = await conference.as("secretariat");
  [zambia, kenya] = [africa.heads.get("head-zm")!, africa.heads.get("head-ke")!];
  presentationId = await openPresentation(africa.chair, africa.agendaItemId);
});

const idOf = async (client: Client): Promise<string> =>
  (await client.send("{ viewer { participations { id } } }")).data.viewer.participations[0].id;
const comment = async (client: Client, body: string): Promise<string> => {
  const input = { recommendationId: africa.recommendationId, body };
  return (await expectSuccess(client.mutate("postComment", input, "comment { id }"))).comment.id;
};
const read = async (client: Client, fields: string): Promise<any> =>
  (await client.send(`{ conference(id: "${conference.id}") { ${fields} } }`)).data.conference;
const erasable = async (filter: string, client = secretariat!): Promise<unknown> =>
  (await read(client, `erasableTexts(${filter}) { kind excerpt }`)).erasableTexts;

describe("the download of one's own data", () => {
  it("has the person's words, also withdrawn and unnamed ones, and neither those of others nor hashes", async () => {
    const commentId = await comment(kenya!, "Own words");
    await expectSuccess(kenya!.mutate("editComment", { commentId, body: "Edited words" }));
    await expectSuccess(kenya!.mutate("withdrawComment", { commentId }));
    await ask(kenya!, presentationId, "Unnamed words", false);
    await comment(zambia!, "Foreign words");

    const response = await download(kenya!, "/personal-data.json");
    expect(response.headers.get("cache-control")).toBe("no-store");
    const text = await response.text();
    expect(JSON.parse(text)).toMatchObject({
      format: "rotunda-personal-data/1",
      participation: [{ id: await idOf(kenya!) }],
      delegations: [{ delegation: "KE", function: "HEAD" }],
      attendance: [{ is_check_in: true }],
      comments: [{ body: "Own words", edits: ["Edited words"], withdrawn_at: expect.any(String) }],
      questions: [{ text: "Unnamed words", is_named: false }],
    });
    expect(text).not.toMatch(/Foreign words|hash|\\\\x/);
  });

  it("needs a sign-in", async () => {
    expect((await fetch(new URL("/personal-data.json", kenya!.url))).status).toBe(401);
  });
});

describe("erasing texts", () => {
  it("finds texts by words of any wording and by author, but shows no withdrawn words and no unnamed author", async () => {
    const nigeria = africa.heads.get("head-ng")!;
    const commentId = await comment(nigeria, "Okapi sightings");
    await expectSuccess(nigeria.mutate("editComment", { commentId, body: "Nothing here" }));
    await ask(nigeria, presentationId, "Which okapis?", false);
    const ideaId = await postIdea(nigeria, await openBreakout(africa.chair, africa.agendaItemId), "An OKAPI");
    await expectSuccess(nigeria.mutate("withdrawIdea", { ideaId }));
    await proposeText(nigeria, africa.agendaItemId, "Okapi draft");

    const [draft, idea] = [
      { kind: "DRAFT", excerpt: "Okapi draft" },
      { kind: "IDEA", excerpt: null },
    ];
    const edited = { kind: "COMMENT", excerpt: "Nothing here" };
    expect(await erasable('text: "okapi"')).toEqual([
      draft,
      idea,
      { kind: "QUESTION", excerpt: "Which okapis?" },
      edited,
    ]);
    expect(await erasable(`authorId: "${await idOf(nigeria)}"`)).toEqual([draft, idea, edited]);
    expect(await erasable('text: "okapi"', africa.chair)).toBeNull();
  });

  it("does not list a delegation's draft as a text of the chair who typed it or sent it to a drafting group", async () => {
    const { chair, agendaItemId } = africa;
    const delegationIds = [await delegationIdOf(zambia!), await delegationIdOf(kenya!)];
    const { id: recommendationId } = await proposeText(zambia!, agendaItemId, "Of Zambia");
    await expectSuccess(chair.mutate("formDraftingGroup", { recommendationId, delegationIds }));
    await expectSuccess(chair.mutate("returnFromDraftingGroup", { recommendationId }));
    const texts = { "For Kenya": { onBehalfOfId: delegationIds[1] }, "Of the chair": { isChairsText: true } };
    for (const [title, origin] of Object.entries(texts))
      await expectSuccess(
        chair.mutate("proposeRecommendation", { agendaItemId, title, text: "Urges all.", ...origin }),
      );
    expect(await erasable(`authorId: "${await idOf(chair)}"`)).toEqual([{ kind: "DRAFT", excerpt: "Of the chair" }]);
  });

  it("is only for the secretariat of the conference, and tells others nothing about the text", async () => {
    const textId = await comment(zambia!, "Stays");
    for (const id of [textId, conference.id])
      expect(await africa.chair.mutate("eraseText", { textId: id })).toMatchObject({ code: "NOT_ENTITLED" });
    const stranger = await (await buildConference(server, { africanDelegations: 2 })).as("secretariat");
    expect(await stranger.mutate("eraseText", { textId })).toMatchObject({ code: "NOT_FOUND" });
    expect(await erasable('text: "Stays"')).toEqual([{ kind: "COMMENT", excerpt: "Stays" }]);
  });

  it("records an erasure once, also if it is sent twice at the same time", async () => {
    const textId = await comment(zambia!, "Pangolin");
    const erase = () =>
      expectSuccess(secretariat!.mutate("eraseText", { textId }, "record { kind subjectId recordedAt }"));
    const [first, second] = await Promise.all([erase(), erase()]);
    expect(first).toEqual(second);
    expect(first.record).toMatchObject({ kind: "COMMENT_ERASED", subjectId: textId });
    expect(await erasable('text: "Pangolin"')).toEqual([]);
  });
});

describe("people", () => {
  it("corrects a name, and records that once", async () => {
    const input = { participationId: await idOf(kenya!), name: " Wanjiru Kamau " };
    expect(await kenya!.mutate("correctName", input)).toMatchObject({ code: "NOT_ENTITLED" });
    for (let time = 0; time < 2; time += 1) await expectSuccess(secretariat!.mutate("correctName", input));
    const { data } = await kenya!.send("{ viewer { participations { displayName } } }");
    expect(data.viewer.participations).toEqual([{ displayName: "Wanjiru Kamau" }]);
    const { personalDataRecords } = await read(
      secretariat!,
      "personalDataRecords(first: 9) { nodes { kind subjectId } }",
    );
    expect(personalDataRecords.nodes.filter(({ subjectId }: any) => subjectId === input.participationId)).toEqual([
      { kind: "NAME_CORRECTED", subjectId: input.participationId },
    ]);
  });

  it("refuses that the secretariat anonymises itself", async () => {
    const result = await secretariat!.mutate("anonymisePerson", { participationId: await idOf(secretariat!) });
    expect(result).toMatchObject({ code: "NOT_ENTITLED" });
  });

  it("keeps an anonymised speaker when the presentation is changed, but gives the person no office", async () => {
    const participationId = await idOf(await conference.as("rapporteur-africa"));
    const save = async (speakers: object[]) => {
      const [{ version }] = await server.sql("SELECT version FROM presentation WHERE id = $1", [presentationId]);
      const input = { agendaItemId: africa.agendaItemId, form: "PANEL", speakers, expectedVersion: version };
      return africa.chair.mutate("setPresentation", input);
    };
    await expectSuccess(save([{ participationId, office: "Director" }]));
    await expectSuccess(secretariat!.mutate("anonymisePerson", { participationId }));
    await expectSuccess(save([{ participationId }]));
    expect(await save([{ participationId, office: "Director" }])).toMatchObject({ reason: "PERSON_ANONYMISED" });
    await expectSuccess(save([]));
    expect(await save([{ participationId }])).toMatchObject({ reason: "PERSON_ANONYMISED" });
  });

  it("changes only the names in the summary record of a closed round table", async () => {
    const other = await buildConference(server, { africanDelegations: 2 });
    const [{ id: roundTableId, chair, heads }, desk] = [await openRoundTable(other), await other.as("secretariat")];
    const viceChair = heads.get("head-zm")!;
    const participationId = await idOf(viceChair);
    await expectSuccess(desk.mutate("appoint", { roundTableId, participationId, role: "VICE_CHAIR" }));
    await expectSuccess(viceChair.mutate("takeChair", { roundTableId }));
    const screen = await expectSuccess(viceChair.mutate("openHallScreen", { roundTableId }, "accessCode"));
    await expectSuccess(chair.mutate("closeRoundTable", { roundTableId }));
    const record = async (): Promise<string> =>
      JSON.stringify(
        await desk.send(`{ roundTable(id: "${roundTableId}") { summaryRecord { sections { sentences { text } } } } }`),
      );
    const name = (await viceChair.send("{ viewer { displayName } }")).data.viewer.displayName;
    const before = await record();
    expect(before).toContain(name);
    await expectSuccess(desk.mutate("anonymisePerson", { participationId }));
    expect(await record()).toBe(before.replaceAll(name, "[anonymised]"));
    expect((await download(viceChair, "/personal-data.json")).status).toBe(401);
    await expect(server.signIn(screen.accessCode)).rejects.toThrow();
  });

  it("anonymises a voter and the chair: their access ends, and the vote stays and can be proved", async () => {
    const ballotId = await openBallot(africa);
    for (const head of africa.heads.values()) await head.execute("CastVote", { ballotId, choice: "FOR" });
    const participationId = await idOf(zambia!);
    for (const id of [participationId, participationId, await idOf(africa.chair)]) {
      const result = await secretariat!.mutate(
        "anonymisePerson",
        { participationId: id },
        "participation { displayName }",
      );
      expect(result.participation).toEqual({ displayName: "[anonymised]" });
    }
    await expectSuccess(secretariat!.mutate("closeBallot", { ballotId }));

    expect((await download(zambia!, "/personal-data.json")).status).toBe(401);
    await expect(conference.as("head-zm")).rejects.toThrow();
    const attempts = {
      correctName: { participationId, name: "Back" },
      issueAccessCode: { participationId },
      appoint: { participationId, roundTableId: africa.id, role: "RAPPORTEUR" },
    };
    for (const [name, input] of Object.entries(attempts))
      expect(await secretariat!.mutate(name, input)).toMatchObject({ reason: "PERSON_ANONYMISED" });
    const { participants } = await read(secretariat!, "participants(first: 100) { nodes { id } }");
    expect(participants.nodes).not.toContainEqual({ id: participationId });
    expect(await server.sql("SELECT votes_for FROM decision WHERE ballot_id = $1", [ballotId])).toEqual([
      { votes_for: 3 },
    ]);
    expect(await secretariat!.mutate("eraseText", { textId: africa.recommendationId })).toMatchObject({
      code: "INVALID_STATE",
    });
    expect((await recountAfter(server, conference.id)).findings).toEqual([]);
    expect((await verifiedTrail(server, conference.id)).findings).toEqual([]);
  });
});

it("finds no idea by its hidden author for a member of the secretariat who has a seat there", async () => {
  conference = await buildConference(server, { africanDelegations: 2 });
  const { chair, agendaItemId, heads } = await openRoundTable(conference);
  const [author, seated] = heads.values();
  const impartial = await conference.as("secretariat");
  await expectSuccess(impartial.mutate("changeStaff", { participationId: await idOf(seated), isSecretariat: true }));
  await postIdea(author, await openBreakout(chair, agendaItemId, { hidesNames: true }), "Smugglers");
  const byAuthor = `authorId: "${await idOf(author)}"`;
  const idea = { kind: "IDEA", excerpt: "Smugglers" };
  expect([await erasable(byAuthor, impartial), await erasable(byAuthor, seated)]).toEqual([[idea], []]);
  expect(await erasable('text: "Smugglers"', seated)).toEqual([idea]);
});
