import { beforeAll, describe, expect, it } from "@jest/globals";
import { openBreakout, postIdea } from "../support/breakout.js";
import type { Client } from "../support/client.js";
import { buildConference, type TestConference } from "../support/conference.js";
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
