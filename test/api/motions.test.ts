import { beforeAll, describe, expect, it } from "@jest/globals";
import type { Client } from "../support/client.js";
import { buildConference, type TestConference } from "../support/conference.js";
import { eventsDuring } from "../support/events.js";
import { docxParagraphs } from "../support/file-contents.js";
import { download, downloadRows } from "../support/files.js";
import { openMotion, proposeStructuredText, STRUCTURED_PARAGRAPHS, voteAndDeclare } from "../support/motions.js";
import { openBallot, openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { expectSuccess } from "../support/presentation.js";
import { recountAfter } from "../support/recount.js";
import { castSecretVotes } from "../support/secret-ballots.js";
import { useServer } from "../support/server.js";
import { recommendationOf } from "../support/texts.js";
import { verifiedTrail } from "../support/verified-trail.js";

const server = useServer();
let conference: TestConference;
let roundTable: OpenRoundTable;
let chair: Client;
let secretariat: Client;
let zambia: Client;
let kenya: Client;
beforeAll(async () => {
  conference = await buildConference(server, { africanDelegations: 4 });
  roundTable = await openRoundTable(conference);
  [chair, secretariat] = [roundTable.chair, await conference.as("secretariat")];
  [zambia, kenya] = [roundTable.heads.get("head-zm")!, roundTable.heads.get("head-ke")!];
});

const ALL = STRUCTURED_PARAGRAPHS.map(({ text }) => text);
const [YES, TIE] = [["FOR"], ["FOR", "AGAINST"]];
const propose = (paragraphs?: readonly object[]) => proposeStructuredText(roundTable, paragraphs);

async function read(id: string, client = chair) {
  const fields = "state motions { result } currentVersion { number paragraphs { text } }";
  const { state, motions, currentVersion } = await recommendationOf(client, id, fields);
  const texts = currentVersion.paragraphs.map((one: any) => one.text);
  return { state, results: motions.map((one: any) => one.result), version: currentVersion.number, texts };
}

async function decide(id: string, paragraphIds: readonly string[] | null, choices: string[]): Promise<string> {
  const { ballotId } = await openMotion(roundTable, id, paragraphIds);
  await voteAndDeclare(roundTable, ballotId, choices);
  return ballotId;
}

/** Returns the first refusal, or the answer to the confirmation. */
async function annul(ballotId: string): Promise<any> {
  const proposal = await chair.mutate("proposeAnnulment", { ballotId, reason: "Misheard" });
  return proposal.code ? proposal : secretariat.mutate("confirmAnnulment", { ballotId });
}

async function amend(recommendationId: string, paragraphId: string): Promise<string> {
  const input = { recommendationId, expectedVersion: 1, kind: "REPLACE", paragraphId, text: "Other words." };
  return (await expectSuccess(kenya.mutate("proposeAmendment", input, "amendment { id }"))).amendment.id;
}

async function record(): Promise<string[]> {
  const query = `{ roundTable(id: "${roundTable.id}") { summaryRecord(locale: EN) { sections { sentences { text } } } } }`;
  const { sections } = (await chair.send(query)).data.roundTable.summaryRecord;
  return sections.flatMap(({ sentences }: any) => sentences.map((one: any) => one.text));
}

describe("the record of a motion", () => {
  async function sheetOf(ballotId: string): Promise<string> {
    const response = await download(chair, `/files/ballot-result/${ballotId}/en.docx`);
    return (await docxParagraphs(new Uint8Array(await response.arrayBuffer()))).join("|");
  }

  async function delegationOf(code: string): Promise<string> {
    const sql = "SELECT id FROM delegation WHERE conference_id = $1 AND country_code = $2";
    return (await server.sql(sql, [conference.id, code]))[0].id;
  }

  it("has its own symbol and its mover", async () => {
    const [{ id }, movedById] = [await propose(), await delegationOf("KE")];
    const first = await openMotion(roundTable, id);
    await expectSuccess(chair.mutate("cancelBallot", { ballotId: first.ballotId, reason: "Too early" }));
    const input = { recommendationId: id, kind: "NO_ACTION", idempotencyKey: "moved" };
    const unseated = await chair.mutate("openMotion", { ...input, movedById: await delegationOf("CA") });
    expect(unseated.reason).toBe("VALUE_UNKNOWN");
    const { ballotId } = await openMotion(roundTable, id, null, { ...input, movedById });
    expect((await chair.mutate("openMotion", input)).code).toBe("IDEMPOTENCY_CONFLICT");
    await voteAndDeclare(roundTable, ballotId, TIE);
    const { symbol, motions } = await recommendationOf(zambia, id, "symbol motions { symbol movedBy { id } }");
    expect(motions).toEqual([
      { symbol: `${symbol}/MOTION.1`, movedBy: null },
      { symbol: `${symbol}/MOTION.2`, movedBy: { id: movedById } },
    ]);
    expect(await record()).toContainEqual(expect.stringMatching(/^Motion \S+MOTION\.2: .* moved by Kenya\.$/));
    expect(await sheetOf(ballotId)).toMatch(/MOTION\.2.*Moved by\|Kenya/s);
    const [row] = await downloadRows(chair, "ballot-result", ballotId);
    expect(row).toMatchObject({ symbol, motion_symbol: `${symbol}/MOTION.2`, country_code: "KE" });
    const events = "SELECT kind FROM live_event WHERE topic_id = $1 AND body->>'movedById' = $2";
    expect(await server.sql(events, [roundTable.id, movedById])).toEqual([{ kind: "MOTION_OPENED" }]);
    await expect(server.sql("UPDATE ballot SET moved_by_id = NULL WHERE id = $1", [ballotId])).rejects.toThrow();
  });

  it("lists as absent who did not vote and was away at the close, whoever comes back later", async () => {
    const { ballotId } = await openMotion(roundTable, (await propose()).id);
    await expectSuccess(zambia.mutate("castVote", { ballotId, choice: "AGAINST" }));
    for (const head of [zambia, kenya]) await expectSuccess(head.mutate("checkOut", { roundTableId: roundTable.id }));
    await voteAndDeclare(roundTable, ballotId, []);
    for (const head of [zambia, kenya]) await expectSuccess(head.mutate("checkIn", { roundTableId: roundTable.id }));
    expect(await sheetOf(ballotId)).toMatch(/No \(1\)\|Zambia\|Not voted \(2\)\|[^|]+\|Absent \(1\)\|Kenya/);
    const rows = await downloadRows(chair, "ballot-result", ballotId);
    expect(rows.filter((row: any) => row.is_absent === "true")).toMatchObject([
      { country_code: "KE", choice: "NOT_VOTED" },
    ]);
  });
});

describe("a motion to take no action", () => {
  it("sets the text aside when it is declared carried, until it is annulled", async () => {
    const { id } = await propose();
    const { ballotId } = await openMotion(roundTable, id, null, { tallyVisibility: "HIDDEN" });
    await expectSuccess(zambia.mutate("castVote", { ballotId, choice: "FOR" }));
    await expectSuccess(chair.mutate("closeBallot", { ballotId }));
    expect(await read(id, zambia)).toMatchObject({ state: "UNDER_CONSIDERATION", results: [null] });
    await expectSuccess(chair.mutate("declareDecision", { ballotId }));
    expect(await read(id, zambia)).toEqual({ state: "DEFERRED", results: ["CARRIED"], version: 1, texts: ALL });
    expect((await chair.mutate("openBallot", { recommendationId: id })).reason).toBe("RECOMMENDATION_STATE");
    expect(await record()).toContainEqual(
      expect.stringMatching(
        /^Motion \S+: Shall no action be taken on .* Carried: no action is taken on the text: 1 for/,
      ),
    );
    expect((await downloadRows(chair, "ballot-result", ballotId))[0]).toMatchObject({
      record: "MOTION",
      outcome: "CARRIED",
    });
    await expectSuccess(annul(ballotId));
    expect(await read(id)).toMatchObject({ state: "UNDER_CONSIDERATION", results: ["ANNULLED"] });
  });

  it("is no round of the ballot on the text, and rests once the text is decided", async () => {
    const { id } = await propose();
    await expectSuccess(annul(await decide(id, null, YES)));
    const defeated = await decide(id, null, TIE);
    const fields = "ballot { id round supersedes { id } previousRound { id } }";
    const { ballot } = await chair.mutate("openBallot", { recommendationId: id }, fields);
    expect(ballot).toMatchObject({ round: 1, supersedes: null, previousRound: null });
    await voteAndDeclare(roundTable, ballot.id, YES);
    expect(await read(id)).toMatchObject({ state: "ADOPTED", results: ["ANNULLED", "DEFEATED"] });
    expect((await annul(defeated)).reason).toBe("RECOMMENDATION_STATE");
  });

  it("can be decided by a secret ballot", async () => {
    const { id } = await propose();
    const { ballotId } = await openMotion(roundTable, id, null, { mode: "SECRET" });
    const cast = () => castSecretVotes(roundTable, ballotId, ["FOR", "FOR", "FOR", "AGAINST"]);
    const selection = "... on BallotEvent { actor { id } ballot { motion { kind } } }";
    expect(await eventsDuring(roundTable, cast, selection)).toEqual([
      { __typename: "TurnoutChangedEvent", actor: null, ballot: { motion: { kind: "NO_ACTION" } } },
    ]);
    await voteAndDeclare(roundTable, ballotId, []);
    expect(await read(id)).toMatchObject({ state: "DEFERRED", results: ["CARRIED"] });
  });
});

describe("a separate vote", () => {
  it("removes paragraphs with their sub-paragraphs after a tie, and its annulment brings them back", async () => {
    const { id, paragraphIds } = await propose();
    const chosen = [paragraphIds[3]!, paragraphIds[2]!, paragraphIds[0]!];
    const division = "separated { number } remaining { number text } hasOperativeParagraph";
    const preview = await recommendationOf(
      chair,
      id,
      `division(paragraphIds: ${JSON.stringify(chosen)}) { ${division} }`,
    );
    expect(preview.division.separated.map((one: any) => one.number)).toEqual([null, "1", "1 (a)", "1 (b)"]);
    expect(preview.division.remaining.map((one: any) => one.number)).toEqual([null, "1", null, "I/1"]);
    const ballotId = await decide(id, chosen, TIE);
    const texts = [ALL[1], ...ALL.slice(5)];
    expect(await read(id)).toEqual({ state: "UNDER_CONSIDERATION", results: ["NOT_RETAINED"], version: 2, texts });
    const { motions } = await recommendationOf(chair, id, `motions { division { ${division} } ballot { question } }`);
    expect(motions[0].division).toEqual(preview.division);
    expect(motions[0].ballot.question).toMatch(/^Shall preambular paragraph 1 and paragraph 1 of \S+ be retained\?$/);
    const later = await decide(id, [paragraphIds[6]!], TIE);
    expect(await annul(ballotId)).toMatchObject({ reason: "LATER_DECISIONS", objects: [{ __typename: "Motion" }] });
    await expectSuccess(annul(later));
    await expectSuccess(annul(ballotId));
    expect(await read(id)).toMatchObject({ version: 5, texts: ALL });
  });

  it("cannot be annulled after the sponsors have accepted an amendment", async () => {
    const { id, paragraphIds } = await propose();
    const ballotId = await decide(id, [paragraphIds[2]!], TIE);
    const change = {
      recommendationId: id,
      expectedVersion: 2,
      kind: "REPLACE",
      paragraphId: paragraphIds[5],
      text: "Decides to act.",
    };
    const { amendment } = await expectSuccess(kenya.mutate("proposeAmendment", change, "amendment { id }"));
    await expectSuccess(chair.mutate("ruleOnAmendment", { amendmentId: amendment.id, isInOrder: true }));
    await expectSuccess(roundTable.heads.get("head-zm")!.mutate("acceptAmendment", { amendmentId: amendment.id }));
    expect(await annul(ballotId)).toMatchObject({ reason: "LATER_DECISIONS" });
  });

  it("changes nothing if the paragraphs are retained, or without a consensus or a quorum", async () => {
    const { id, paragraphIds } = await propose();
    const chosen = [paragraphIds[2]!];
    await decide(id, chosen, YES);
    const consensus = await openMotion(roundTable, id, chosen, { mode: "CONSENSUS" });
    await expectSuccess(kenya.mutate("objectToConsensus", { ballotId: consensus.ballotId }));
    await expectSuccess(chair.mutate("declareDecision", { ballotId: consensus.ballotId }));
    const { ballotId } = await openMotion(roundTable, id, chosen);
    const others = [...roundTable.heads.values()].slice(1);
    for (const head of others) await expectSuccess(head.mutate("checkOut", { roundTableId: roundTable.id }));
    await voteAndDeclare(roundTable, ballotId, ["AGAINST"]);
    for (const head of others) await expectSuccess(head.mutate("checkIn", { roundTableId: roundTable.id }));
    const results = ["RETAINED", "NO_CONSENSUS", "NO_QUORUM"];
    expect(await read(id)).toEqual({ state: "UNDER_CONSIDERATION", results, version: 1, texts: ALL });
  });

  it("leaves a text without operative paragraphs not adopted", async () => {
    const { id, paragraphIds } = await propose();
    const ballotId = await decide(id, [paragraphIds[2]!, paragraphIds[5]!], ["AGAINST"]);
    expect(await read(id)).toEqual({ state: "NOT_ADOPTED", results: ["NOT_RETAINED"], version: 1, texts: ALL });
    expect(await record()).toContainEqual(expect.stringMatching(/^No operative paragraph of \S+ remained/));
    await expectSuccess(annul(ballotId));
    expect((await read(id)).state).toBe("UNDER_CONSIDERATION");
  });

  it("waits for amendments to its paragraphs, and keeps the others", async () => {
    const { id, paragraphIds } = await propose();
    const amendmentId = await amend(id, paragraphIds[3]!);
    const input = { recommendationId: id, kind: "SEPARATE_VOTE", paragraphIds: [paragraphIds[2]] };
    expect(await chair.mutate("openMotion", input)).toMatchObject({
      reason: "AMENDMENTS_PENDING",
      objects: [{ id: amendmentId }],
    });
    await decide(id, [paragraphIds[0]!], TIE);
    await voteAndDeclare(roundTable, await openBallot({ ...roundTable, recommendationId: id }, { amendmentId }), YES);
    expect((await read(id)).texts).toEqual(ALL.with(3, "Other words." as never).slice(1));
  });

  it("is opened only by the chair, on known paragraphs, and once for a retry", async () => {
    const { id, paragraphIds } = await propose();
    const [first] = paragraphIds;
    const input = { recommendationId: id, kind: "SEPARATE_VOTE", paragraphIds: [first], idempotencyKey: "once" };
    const send = (change: object, client = chair) =>
      client.mutate("openMotion", { ...input, ...change }, "motion { id }");
    expect((await send({}, zambia)).reason).toBe("CHAIR_ONLY");
    expect((await send({ paragraphIds: [] })).reason).toBe("VALUE_MISSING");
    expect((await send({ paragraphIds: [first, first] })).reason).toBe("VALUE_REPEATED");
    expect((await send({ paragraphIds: Array(51).fill(first) })).reason).toBe("VALUE_OUT_OF_RANGE");
    expect((await send({ paragraphIds: [first, "2"] })).message).toMatch(/^Entry 2 .* not a paragraph/);
    expect((await send({ kind: "NO_ACTION" })).reason).toBe("VALUES_CONFLICT");
    const opened = await expectSuccess(send({}));
    expect(await send({})).toEqual(opened);
    expect((await send({ paragraphIds: [paragraphIds[2]] })).code).toBe("IDEMPOTENCY_CONFLICT");
    const { motions } = await recommendationOf(chair, id, "motions { ballot { id } }");
    await expectSuccess(chair.mutate("cancelBallot", { ballotId: motions[0].ballot.id, reason: "Wrong paragraph" }));
  });
});

it("the ballot on a motion is in every list and feed of ballots, so that any client can vote", async () => {
  const { id } = await propose();
  const cursor = (await chair.send(`{ roundTable(id: "${roundTable.id}") { liveCursor } }`)).data.roundTable.liveCursor;
  const own = zambia.subscribe(
    `subscription { myBallotEvents(roundTableId: "${roundTable.id}", after: "${cursor}") { ballot { id } } }`,
  );
  let ballotId = "";
  const work = async () => {
    ({ ballotId } = await openMotion(roundTable, id, null, { tallyVisibility: "HIDDEN" }));
    await voteAndDeclare(roundTable, ballotId, YES);
  };
  const events = await eventsDuring(roundTable, work, "... on BallotEvent { ballot { id } }");
  expect([...new Set(events.filter(({ ballot }) => ballot?.id === ballotId).map((one) => one.__typename))]).toEqual([
    "BallotOpenedEvent",
    "VoteCastEvent",
    "BallotClosedEvent",
    "DecisionDeclaredEvent",
  ]);
  const last = "ballots(last: 1) { nodes { id } }";
  const { data } = await secretariat.send(`{ recommendation(id: "${id}") { ballots { id } }
    roundTable(id: "${roundTable.id}") { ${last} } conference(id: "${conference.id}") { ${last} } }`);
  await own.until(1);
  expect([
    data.recommendation.ballots,
    data.roundTable.ballots.nodes,
    data.conference.ballots.nodes,
    [own.messages[0].data.myBallotEvents.ballot],
  ]).toEqual(Array(4).fill([{ id: ballotId }]));
});

describe("the ballot on a text", () => {
  it("is not opened without an operative paragraph outside of headings and annexes", async () => {
    const { id } = await propose([0, 1, 6, 7].map((index) => STRUCTURED_PARAGRAPHS[index]!));
    expect((await chair.mutate("openBallot", { recommendationId: id })).reason).toBe("NO_OPERATIVE_PARAGRAPH");
  });

  it("says what Yes does if the question is in the chair's own words", async () => {
    const ballotId = await openBallot(
      { ...roundTable, recommendationId: (await propose()).id },
      { question: "Shall we move on?" },
    );
    await voteAndDeclare(roundTable, ballotId, YES);
    const asked = (await record()).filter((sentence) => sentence.startsWith("The chair asked"));
    expect(asked).toEqual([expect.stringContaining("“Shall we move on?” Yes adopts the whole text. Decision on")]);
  });

  it("ends the right to withdraw it, but amendments, motions and cancelled ballots do not", async () => {
    const { id: recommendationId, paragraphIds } = await propose();
    const open = (terms = {}) => openBallot({ ...roundTable, recommendationId }, terms);
    const withdraw = () => zambia.mutate("withdrawRecommendation", { recommendationId });
    const onAmendment = await open({ amendmentId: await amend(recommendationId, paragraphIds[5]!) });
    expect((await withdraw()).reason).toBe("BALLOT_OPEN");
    await voteAndDeclare(roundTable, onAmendment, TIE);
    await decide(recommendationId, null, TIE);
    const onText = await open();
    expect((await withdraw()).reason).toBe("TEXT_PUT_TO_VOTE");
    await expectSuccess(chair.mutate("cancelBallot", { ballotId: onText, reason: "Too early" }));
    await expectSuccess(withdraw());
    await expectSuccess(kenya.mutate("takeUpRecommendation", { recommendationId }));
    const revision = { recommendationId, expectedVersion: 1, text: "Decides otherwise." };
    expect((await kenya.mutate("reviseRecommendation", revision)).reason).toBe("TEXT_PUT_TO_VOTE");
  });
});

it("the recount and the audit trail agree with motions, and the recount finds a changed one", async () => {
  const [aside, divided] = [await propose(), await propose()];
  const carried = await decide(aside.id, null, YES);
  const lost = await decide(divided.id, [divided.paragraphIds[2]!], TIE);
  expect((await verifiedTrail(server, conference.id)).findings).toEqual([]);
  const found = async (...statements: string[]) =>
    new Set((await recountAfter(server, conference.id, statements)).findings.map(({ ballotId }) => ballotId));
  expect(await found()).toEqual(new Set());
  expect(
    await found(
      `UPDATE recommendation SET state = 'ADOPTED' WHERE id = '${aside.id}'`,
      `UPDATE ballot SET motion_paragraph_ids = motion_paragraph_ids[1:2] WHERE id = '${lost}'`,
    ),
  ).toEqual(new Set([carried, lost]));
  expect(await found(`UPDATE ballot SET motion_id = NULL, motion_kind = NULL WHERE id = '${carried}'`)).toEqual(
    new Set([carried]),
  );
});
