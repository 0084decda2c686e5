import { beforeAll, describe, expect, it } from "@jest/globals";
import type { Client } from "../support/client.js";
import { buildConference, type TestConference } from "../support/conference.js";
import { openBallot, type OpenRoundTable, openRoundTable } from "../support/open-round-table.js";
import { rulesWith } from "../support/rules.js";
import { castSecretVotes } from "../support/secret-ballots.js";
import { useServer } from "../support/server.js";

const server = useServer();

const MAJORITIES = [
  { name: "THREE_FIFTHS", numerator: 3, denominator: 5, base: "CAST", strict: false, citation: "Article 12." },
  { name: "HALF_OF_PRESENT", numerator: 1, denominator: 2, base: "PRESENT", strict: true, citation: "Article 13." },
  { name: "OF_ALL_VOTES", numerator: 1, denominator: 2, base: "CAST_WITH_ABSTENTIONS", strict: true, citation: "14." },
];

const DECISION = `state round majority majorityRule { name numerator denominator base isStrict } allowsAnotherRound
  decision {
    outcome tally { for against abstain } threshold margin presentCountAtClose quorum quorumMeasure quorumCount citation
    explanation proof { isIntact } recount { isConsistent findings { check expected found } }
  }`;

/** A round table whose rule set allows all standard majorities and those above. */
async function openWith(
  africanDelegations: number,
  present: number,
  changes: { readonly [rule: string]: unknown } = {},
): Promise<{ readonly conference: TestConference; readonly roundTable: OpenRoundTable }> {
  const rules = rulesWith({ code: "DECIDING", majorities: MAJORITIES, ...changes }) as any;
  for (const body of Object.values<any>(rules.bodies)) body.majorities.push(...MAJORITIES.map(({ name }) => name));
  const conference = await buildConference(server, { series: `D${(count += 1)}`, africanDelegations, rules });
  const heads = conference.africanHeads.slice(0, present);
  return { conference, roundTable: await openRoundTable(conference, "africa", heads) };
}
let count = 0;

async function vote(roundTable: OpenRoundTable, ballotId: string, counts: readonly number[]): Promise<Client[]> {
  const choices = ["FOR", "AGAINST", "ABSTAIN"].flatMap((choice, i) => Array<string>(counts[i] ?? 0).fill(choice));
  const voters = [...roundTable.heads.values()].slice(0, choices.length);
  const results = await Promise.all(
    voters.map((head, index) => head.execute("CastVote", { ballotId, choice: choices[index] })),
  );
  expect(results.map(({ __typename }) => __typename)).toEqual(voters.map(() => "CastVoteSuccess"));
  return voters;
}

const leave = (roundTable: OpenRoundTable, heads: readonly Client[]) =>
  Promise.all(heads.map((head) => head.mutate("checkOut", { roundTableId: roundTable.id })));

async function decide({ chair }: OpenRoundTable, ballotId: string): Promise<any> {
  await chair.mutate("closeBallot", { ballotId });
  await chair.mutate("declareDecision", { ballotId });
  const { data, errors } = await chair.send(`query B($id: ID!) { ballot(id: $id) { ${DECISION} } }`, { id: ballotId });
  expect(errors).toBeUndefined();
  expect(data.ballot.decision).toMatchObject({
    proof: { isIntact: true },
    recount: { isConsistent: true, findings: [] },
  });
  return data.ballot;
}

describe("a delegation that leaves after it has taken part", () => {
  it("still counts for the quorum: nine of ten vote, and four leave", async () => {
    const { roundTable } = await openWith(10, 9);
    const ballotId = await openBallot(roundTable);
    const voters = await vote(roundTable, ballotId, [5, 4]);
    await leave(roundTable, voters.slice(0, 4));
    const { decision } = await decide(roundTable, ballotId);
    expect(decision).toMatchObject({ outcome: "ADOPTED", presentCountAtClose: 9, quorum: 6, threshold: 5 });
  });

  it("still counts if the ballot is secret, and nobody can see who took part", async () => {
    const { roundTable } = await openWith(10, 9);
    const ballotId = await openBallot(roundTable, { mode: "SECRET" });
    await castSecretVotes(roundTable, ballotId, ["FOR", "FOR", "FOR", "FOR", "FOR", "AGAINST"]);
    await leave(roundTable, [...roundTable.heads.values()].slice(0, 6));
    const { decision } = await decide(roundTable, ballotId);
    expect(decision).toMatchObject({ outcome: "ADOPTED", presentCountAtClose: 9, threshold: null });
    const { data } = await roundTable.chair.send(
      "query R($id: ID!) { ballot(id: $id) { eligibleDelegations { wasPresentAtClose hasVoted } } }",
      { id: ballotId },
    );
    const eligible = data.ballot.eligibleDelegations as { wasPresentAtClose: boolean; hasVoted: boolean | null }[];
    expect(eligible.filter(({ wasPresentAtClose }) => wasPresentAtClose)).toHaveLength(3);
    expect(eligible.every(({ hasVoted }) => hasVoted === null)).toBe(true);
  });

  it("does not count if it did not vote, so the quorum can still be lost", async () => {
    const { roundTable } = await openWith(10, 9);
    const ballotId = await openBallot(roundTable);
    await vote(roundTable, ballotId, [3, 1]);
    await leave(roundTable, [...roundTable.heads.values()].slice(4));
    const { decision } = await decide(roundTable, ballotId);
    expect(decision).toMatchObject({ outcome: "NO_QUORUM", presentCountAtClose: 4, quorum: 6 });
  });

  it("counts if it objected to a consensus", async () => {
    const { roundTable } = await openWith(4, 3);
    const ballotId = await openBallot(roundTable, { mode: "CONSENSUS" });
    const [first] = [...roundTable.heads.values()];
    await first!.mutate("objectToConsensus", { ballotId });
    await leave(roundTable, [first!]);
    const { decision } = await decide(roundTable, ballotId);
    expect(decision).toMatchObject({ outcome: "NO_CONSENSUS", presentCountAtClose: 3, quorum: 3 });
  });
});

describe("a majority that the rule set defines", () => {
  let roundTable: OpenRoundTable;
  beforeAll(async () => {
    ({ roundTable } = await openWith(12, 10));
  });
  const propose = async (): Promise<OpenRoundTable> => {
    const input = { agendaItemId: roundTable.agendaItemId, title: "Text", text: "Text." };
    const [head] = [...roundTable.heads.values()];
    const { recommendation } = await head!.execute("ProposeRecommendation", input);
    return { ...roundTable, recommendationId: recommendation.id };
  };

  it.each([
    ["THREE_FIFTHS", [6, 4, 0], { outcome: "ADOPTED", threshold: 6, margin: 0 }],
    ["THREE_FIFTHS", [5, 4, 1], { outcome: "NOT_ADOPTED", threshold: 6, margin: -1 }],
    ["HALF_OF_PRESENT", [5, 1, 0], { outcome: "NOT_ADOPTED", threshold: 6 }],
    ["OF_ALL_VOTES", [4, 1, 2], { outcome: "ADOPTED", threshold: 4 }],
    ["OF_ALL_VOTES", [4, 1, 3], { outcome: "NOT_ADOPTED", threshold: 5 }],
  ])("%s decides %j", async (majorityName, counts, expected) => {
    const table = await propose();
    const ballotId = await openBallot(table, { majorityName });
    await vote(table, ballotId, counts);
    const ballot = await decide(table, ballotId);
    const rule = MAJORITIES.find(({ name }) => name === majorityName)!;
    expect(ballot).toMatchObject({
      majority: "OTHER",
      majorityRule: { name: rule.name, numerator: rule.numerator, base: rule.base, isStrict: rule.strict },
      decision: expected,
    });
    expect(ballot.decision.citation).toContain(`Majority: ${rule.citation}`);
  });

  it.each([
    [{ majorityName: "FOUR_FIFTHS" }, "RULE_SET_FORBIDS", "They allow: CONSENSUS, SIMPLE"],
    [{ majority: "OTHER" }, "INVALID_INPUT", "needs majorityName"],
    [{ majority: "SIMPLE", majorityName: "THREE_FIFTHS" }, "INVALID_INPUT", "different majorities"],
    [{ majority: "OTHER", majorityName: "SIMPLE" }, "INVALID_INPUT", "different majorities"],
  ])("is refused if the request is %j", async (terms, code, words) => {
    const input = { recommendationId: (await propose()).recommendationId, ...terms };
    expect(await roundTable.chair.mutate("openBallot", input)).toMatchObject({
      code,
      message: expect.stringContaining(words),
    });
  });

  it("is also chosen by the name of a standard majority", async () => {
    const table = await propose();
    const ballotId = await openBallot(table, { majorityName: "TWO_THIRDS" });
    await vote(table, ballotId, [5, 3]);
    expect(await decide(table, ballotId)).toMatchObject({
      majority: "TWO_THIRDS",
      majorityRule: { name: "TWO_THIRDS", numerator: 2, denominator: 3, base: "CAST", isStrict: false },
      decision: { outcome: "NOT_ADOPTED", threshold: 6, margin: -1 },
    });
  });
});

describe("a quorum", () => {
  it.each([
    ["CAST", [5, 1, 3], { outcome: "NO_QUORUM", quorum: 7, quorumCount: 6 }],
    ["CAST", [5, 2, 0], { outcome: "ADOPTED", quorum: 7, quorumCount: 7 }],
    ["CAST_WITH_ABSTENTIONS", [5, 1, 1], { outcome: "ADOPTED", quorum: 7, quorumCount: 7 }],
  ])("can be a number of votes: %s with %j", async (measure, counts, expected) => {
    const { roundTable } = await openWith(12, 10, { quorum: { number: 7, measure } });
    const ballotId = await openBallot(roundTable);
    await vote(roundTable, ballotId, counts);
    const { decision } = await decide(roundTable, ballotId);
    expect(decision).toMatchObject({ ...expected, quorumMeasure: measure, presentCountAtClose: 10 });
  });
});

describe("another round on the same question", () => {
  const rounds = { maximum: 2, after: ["TIE", "MISSED_MAJORITY"] };

  it("is possible after a tie, with its own list of voters and the same majority", async () => {
    const { conference, roundTable } = await openWith(6, 4, { rounds });
    const { chair } = roundTable;
    const first = await openBallot(roundTable, { majority: "TWO_THIRDS" });
    await vote(roundTable, first, [2, 2]);
    await chair.mutate("closeBallot", { ballotId: first });
    const read = async (id: string): Promise<any> =>
      (
        await chair.send(
          "query B($id: ID!) { ballot(id: $id) { allowsAnotherRound round previousRound { id } recommendation { state } eligibleDelegations { wasPresentAtOpen } } }",
          { id },
        )
      ).data.ballot;
    expect((await read(first)).allowsAnotherRound).toBe(false);
    await chair.mutate("declareDecision", { ballotId: first });
    expect(await read(first)).toMatchObject({ allowsAnotherRound: true, recommendation: { state: "NOT_ADOPTED" } });
    await (await conference.as(conference.africanHeads[4]!)).execute("CheckIn", { roundTableId: roundTable.id });
    const input = { recommendationId: roundTable.recommendationId };
    expect(await chair.mutate("openBallot", { ...input, majority: "SIMPLE" })).toMatchObject({
      code: "RULE_SET_FORBIDS",
      message: "Another round on the same question must have the same majority, TWO_THIRDS.",
    });
    const second = await openBallot(roundTable);
    const opened = await read(second);
    expect(opened).toMatchObject({ round: 2, previousRound: { id: first }, allowsAnotherRound: false });
    expect(opened.eligibleDelegations.filter((one: any) => one.wasPresentAtOpen)).toHaveLength(5);
    expect((await read(first)).allowsAnotherRound).toBe(false);
    await vote(roundTable, second, [3, 1]);
    expect(await decide(roundTable, second)).toMatchObject({
      majority: "TWO_THIRDS",
      decision: { outcome: "ADOPTED", threshold: 3 },
    });
    // The tie of the first round does not open the adopted text again.
    expect(await chair.mutate("openBallot", input)).toMatchObject({ code: "INVALID_STATE" });
  });

  it("is not possible after more votes against, after the last round, or without the rule", async () => {
    const { roundTable } = await openWith(6, 5, { rounds });
    const again = { recommendationId: roundTable.recommendationId };
    const first = await openBallot(roundTable, { majority: "TWO_THIRDS" });
    await vote(roundTable, first, [3, 2]);
    expect(await decide(roundTable, first)).toMatchObject({ allowsAnotherRound: true });
    const second = await openBallot(roundTable);
    await vote(roundTable, second, [3, 2]);
    expect(await decide(roundTable, second)).toMatchObject({ round: 2, allowsAnotherRound: false });
    expect(await roundTable.chair.mutate("openBallot", again)).toMatchObject({ code: "INVALID_STATE" });

    for (const [changes, counts] of [
      [{ rounds }, [2, 3]],
      [{ rounds: { maximum: 3, after: ["TIE"] } }, [3, 2]],
      [{}, [2, 2]],
    ] as const) {
      const { roundTable: other } = await openWith(6, 5, changes);
      const ballotId = await openBallot(other, { majority: "TWO_THIRDS" });
      await vote(other, ballotId, counts);
      expect(await decide(other, ballotId)).toMatchObject({ allowsAnotherRound: false });
      const input = { recommendationId: other.recommendationId };
      expect(await other.chair.mutate("openBallot", input)).toMatchObject({ code: "INVALID_STATE" });
    }
  });

  it("is the same round again if it was cancelled or had no quorum", async () => {
    const { roundTable } = await openWith(6, 4, { rounds });
    const first = await openBallot(roundTable);
    await vote(roundTable, first, [2, 2]);
    await decide(roundTable, first);
    const second = await openBallot(roundTable);
    await roundTable.chair.mutate("cancelBallot", { ballotId: second, reason: "Wrong text on the screen." });
    const third = await openBallot(roundTable);
    await leave(roundTable, [...roundTable.heads.values()]);
    expect(await decide(roundTable, third)).toMatchObject({ round: 2, decision: { outcome: "NO_QUORUM" } });
    for (const head of roundTable.heads.values()) await head.execute("CheckIn", { roundTableId: roundTable.id });
    const fourth = await openBallot(roundTable);
    await vote(roundTable, fourth, [3, 1]);
    expect(await decide(roundTable, fourth)).toMatchObject({ round: 2, decision: { outcome: "ADOPTED" } });
  });

  it("is possible on an amendment", async () => {
    const { roundTable } = await openWith(6, 4, { rounds });
    const [head] = [...roundTable.heads.values()];
    const { recommendationId, chair } = roundTable;
    const { data } = await chair.send(
      "query T($id: ID!) { recommendation(id: $id) { currentVersion { number paragraphs { paragraphId } } } }",
      { id: recommendationId },
    );
    const [{ paragraphId }] = data.recommendation.currentVersion.paragraphs;
    const proposal = {
      recommendationId,
      kind: "REPLACE",
      paragraphId,
      text: "Grant all officers access.",
      expectedVersion: 1,
    };
    const { amendment } = await head!.mutate("proposeAmendment", proposal, "amendment { id }");
    await chair.mutate("ruleOnAmendment", { amendmentId: amendment.id, isInOrder: true });
    const first = await openBallot(roundTable, { amendmentId: amendment.id });
    await vote(roundTable, first, [2, 2]);
    expect(await decide(roundTable, first)).toMatchObject({ allowsAnotherRound: true });
    const second = await openBallot(roundTable, { amendmentId: amendment.id });
    await vote(roundTable, second, [3, 1]);
    expect(await decide(roundTable, second)).toMatchObject({ round: 2, decision: { outcome: "ADOPTED" } });
  });
});

it("applies no decision to a text whose state cannot lead to it", async () => {
  const { roundTable } = await openWith(6, 4);
  const ballotId = await openBallot(roundTable);
  await vote(roundTable, ballotId, [4]);
  await server.sql("UPDATE recommendation SET state = 'WITHDRAWN' WHERE id = $1", [roundTable.recommendationId]);
  await expect(decide(roundTable, ballotId)).rejects.toThrow("INTERNAL");
});
