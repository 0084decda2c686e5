import { beforeAll, describe, expect, it } from "@jest/globals";
import { buildConference, type TestConference } from "../support/conference.js";
import { eventually } from "../support/eventually.js";
import { propose } from "../support/plenary.js";
import { followRoundTable, openBallot, openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import {
  ballotsWithKeys,
  castSecretVote,
  castSecretVotes,
  type Choice,
  openSecretBallot,
  optionsOf,
  readBallot,
} from "../support/secret-ballots.js";
import { useServer } from "../support/server.js";

const server = useServer();
let conference: TestConference;
let roundTable: OpenRoundTable;

beforeAll(async () => {
  conference = await buildConference(server, { africanDelegations: 14 });
  roundTable = await openRoundTable(conference);
});

const choices = (yes: number, no: number, abstain = 0): Choice[] => [
  ...Array<Choice>(yes).fill("FOR"),
  ...Array<Choice>(no).fill("AGAINST"),
  ...Array<Choice>(abstain).fill("ABSTAIN"),
];
const head = (place: number) => [...roundTable.heads.values()][place]!;
const close = (ballotId: string) => roundTable.chair.mutate("closeBallot", { ballotId }, "ballot { id }");

/** Closes and declares a ballot. Returns what a delegate sees of it. */
async function declare(ballotId: string): Promise<any> {
  await close(ballotId);
  await roundTable.chair.mutate("declareDecision", { ballotId });
  return readBallot(head(0), ballotId);
}

describe("a secret ballot", () => {
  it("shows its counts from ten votes on if they reveal no single choice, with the delegations that voted and a proof", async () => {
    const { ballotId } = await openSecretBallot(roundTable);
    await castSecretVotes(roundTable, ballotId, choices(7, 3, 1));
    const shown = await declare(ballotId);
    expect(shown.tally).toEqual({ for: 7, against: 3, abstain: 1 });
    expect(shown.decision).toMatchObject({
      outcome: "ADOPTED",
      tally: { for: 7, against: 3, abstain: 1 },
      paperCount: 11,
      threshold: 6,
      margin: 1,
      proof: { isIntact: true, evaluated: "14 > 10; 7 > 3", silentCount: 3 },
      recount: { isConsistent: true, findings: [] },
    });
    const roll = JSON.parse(shown.provenRoll);
    expect(roll.filter((line: { voted: boolean }) => line.voted)).toHaveLength(11);
    expect(new Set(roll.map((line: { choice: null }) => line.choice))).toEqual(new Set([null]));
    expect(roll).toEqual(roll.toSorted((a: any, b: any) => (a.delegation < b.delegation ? -1 : 1)));
    expect(shown.votes).toBeNull();
  });

  it.each([
    ["nine votes", choices(5, 4)],
    ["unanimity", choices(12, 0)],
    ["all but one", choices(11, 1)],
    ["all but two", choices(11, 2)],
    ["one voter", choices(1, 0)],
  ])("shows and stores only the outcome of %s", async (_title, given) => {
    const { ballotId } = await openSecretBallot(roundTable);
    await castSecretVotes(roundTable, ballotId, given);
    const shown = await declare(ballotId);
    expect(shown.tally).toBeNull();
    expect(shown.decision).toMatchObject({
      outcome: "ADOPTED",
      tally: null,
      threshold: null,
      margin: null,
      paperCount: given.length,
      recount: { isConsistent: true },
    });
    const [row] = await server.sql("SELECT * FROM decision WHERE ballot_id = $1", [ballotId]);
    expect(row).toMatchObject({
      votes_for: null,
      votes_against: null,
      abstentions: null,
      threshold: null,
      margin: null,
    });
    // The events must not contain the withheld counts either.
    const events = await server.sql(
      "SELECT body FROM live_event WHERE body->>'ballotId' = $1 AND kind = 'BALLOT_CLOSED'",
      [ballotId],
    );
    expect(events.map((event: any) => event.body.tally)).toEqual([null, null]);
  });

  it("states before the vote when counts are shown, and warns the chair if only few delegations may vote", async () => {
    const { ballotId } = await openSecretBallot(roundTable);
    const { disclosure } = await readBallot(head(0), ballotId);
    expect(disclosure).toMatchObject({ minimumPapers: 10, minimumDissent: 3, repeatDifference: 4 });
    expect(disclosure.notice).toMatch(/10 papers.*at least 3.*4 voters or fewer/);
    await roundTable.chair.mutate("cancelBallot", { ballotId, reason: "another way" });
    const americas = await openRoundTable(conference, "americas", ["head-ca", "head-us"]);
    const opened = await americas.chair.mutate(
      "openBallot",
      { recommendationId: americas.recommendationId, mode: "SECRET" },
      "warnings ballot { id }",
    );
    expect(opened.warnings).toEqual([expect.stringMatching(/Only 2 delegations may vote/)]);
    await americas.chair.mutate("cancelBallot", { ballotId: opened.ballot.id, reason: "another way" });
  });

  it("shows only the outcome if nearly the same delegations vote again after an annulment, and warns the chair", async () => {
    const { ballotId, recommendationId } = await openSecretBallot(roundTable);
    await castSecretVotes(roundTable, ballotId, choices(7, 5));
    expect((await declare(ballotId)).tally).toEqual({ for: 7, against: 5, abstain: 0 });
    const secretary = await conference.as("secretariat");
    await roundTable.chair.mutate("proposeAnnulment", { ballotId, reason: "The wrong text was on the screen." });
    expect(await secretary.mutate("confirmAnnulment", { ballotId })).toMatchObject({
      __typename: "ConfirmAnnulmentSuccess",
    });
    const again = await roundTable.chair.mutate(
      "openBallot",
      { recommendationId, mode: "SECRET" },
      "warnings ballot { id }",
    );
    expect(again.warnings).toEqual([expect.stringMatching(/differs by 2 from those who voted/)]);
    await castSecretVotes(roundTable, again.ballot.id, choices(6, 5));
    const shown = await declare(again.ballot.id);
    expect(shown).toMatchObject({ tally: null, decision: { outcome: "ADOPTED", paperCount: 11, tally: null } });
  });

  it("shows only the outcome if nearly the same text is voted on again in another recommendation", async () => {
    const voteOn = async (text: string, given: Choice[]) => {
      const recommendationId = await propose(roundTable, [...roundTable.heads.keys()][0]!, { title: "Other", text });
      const ballotId = await openBallot({ ...roundTable, recommendationId }, { mode: "SECRET" });
      await castSecretVotes(roundTable, ballotId, given);
      return (await declare(ballotId)).tally;
    };
    expect(await voteOn("Open an office in each region.", choices(7, 5))).toEqual({ for: 7, against: 5, abstain: 0 });
    expect(await voteOn("Open an  off\u200bice in each region. Thank the host.", choices(7, 6))).toBeNull();
    expect(await voteOn("Close all meetings to the press.", choices(7, 6))).toEqual({ for: 7, against: 6, abstain: 0 });
  });

  describe("on an amendment", () => {
    /** Proposes a text of one paragraph. Returns a function that opens a secret ballot on another wording of it. */
    const proposeText = async (place: OpenRoundTable, text: string) => {
      const [proposer, other] = [...place.heads.values()];
      const { recommendation } = await proposer!.mutate(
        "proposeRecommendation",
        { agendaItemId: place.agendaItemId, title: "Answers", text },
        "recommendation { id currentVersion { paragraphs { paragraphId } } }",
      );
      const [{ paragraphId }] = recommendation.currentVersion.paragraphs;
      const recommendationId = recommendation.id as string;
      return async (wording: string): Promise<string> => {
        const change = { recommendationId, expectedVersion: 1, kind: "REPLACE", paragraphId, text: wording };
        const { amendment } = await other!.mutate("proposeAmendment", change, "amendment { id }");
        await place.chair.mutate("ruleOnAmendment", { amendmentId: amendment.id, isInOrder: true });
        const ballotId = await openBallot(
          { ...place, recommendationId },
          { mode: "SECRET", amendmentId: amendment.id },
        );
        await castSecretVotes(place, ballotId, choices(5, 7));
        return ballotId;
      };
    };

    it("shows only the outcome if an earlier amendment changed the same words", async () => {
      const voteOn = await proposeText(roundTable, "Answer each request within six months.");
      const tallyOf = async (wording: string) => (await declare(await voteOn(wording))).tally;
      expect(await tallyOf("Answer each request within six weeks.")).toEqual({ for: 5, against: 7, abstain: 0 });
      expect(await tallyOf("Answer  each request within six wee\u00adks.")).toBeNull();
      expect(await tallyOf("Answer each urgent request within six months.")).toEqual({
        for: 5,
        against: 7,
        abstain: 0,
      });
    });

    it("shows the counts only once if two round tables close ballots on the same question at the same moment", async () => {
      const ballots = await Promise.all(
        [roundTable, await openRoundTable(conference, "plenary")].map(async (place) => {
          const voteOn = await proposeText(place, "Share the costs of travel.");
          return { place, ballotId: await voteOn("Share the costs of travel and interpretation.") };
        }),
      );
      await Promise.all(ballots.map(({ place, ballotId }) => place.chair.mutate("closeBallot", { ballotId })));
      const counted = await server.sql(
        "SELECT FROM decision WHERE ballot_id = ANY($1::uuid[]) AND votes_for IS NOT NULL",
        [ballots.map(({ ballotId }) => ballotId)],
      );
      expect(counted).toHaveLength(1);
    });
  });

  it("shows its turnout in steps of five while it is open, and neither votes nor counts", async () => {
    const { ballotId } = await openSecretBallot(roundTable, { tallyVisibility: "LIVE" });
    const selection =
      "__typename ... on TurnoutChangedEvent { turnout { voted } ballot { tally { for } } } ... on BallotClosedEvent { ballot { id } }";
    const watch = await followRoundTable(roundTable.chair, roundTable.id, selection);
    const tallies = head(0).watch("BallotTally", { ballotId });
    await tallies.until(1); // the current state arrives at once
    const seen: number[] = [];
    const options = await optionsOf(head(0), ballotId);
    for (let place = 0; place < 14; place += 1) {
      await castSecretVote(head(place), ballotId, options[place % 2 ? "FOR" : "AGAINST"]);
      const shown = await readBallot(roundTable.chair, ballotId);
      expect(shown).toMatchObject({ tally: null, votes: null, decision: null, provenRoll: null, outlook: "OPEN" });
      seen.push(shown.turnout.voted);
    }
    expect(seen).toEqual([0, 0, 0, 0, 5, 5, 5, 5, 5, 10, 10, 10, 10, 14]);
    const rows = await server.sql("SELECT kind, body FROM live_event WHERE topic_id = $1 ORDER BY seq", [ballotId]);
    expect(rows.map((row: any) => [row.kind, row.body.turnout.voted])).toEqual([
      ["BALLOT_OPENED", 0],
      ["TURNOUT_CHANGED", 5],
      ["TURNOUT_CHANGED", 10],
      ["TURNOUT_CHANGED", 14],
    ]);
    expect(Object.keys(rows[1].body).sort()).toEqual(["ballotId", "turnout"]);
    await watch.until(3); // an event that is sent after the close shows the closed ballot
    await close(ballotId);
    const updates = () => tallies.messages.map(({ data }) => data.ballotTally.ballot);
    await watch.until(4);
    await eventually(() => updates().at(-1).state === "CLOSED");
    const turnout = (voted: number) => ({
      __typename: "TurnoutChangedEvent",
      turnout: { voted },
      ballot: { tally: null },
    });
    expect(watch.messages.map(({ data }) => data.roundTableEvents)).toEqual([
      ...[5, 10, 14].map(turnout),
      { __typename: "BallotClosedEvent", ballot: { id: ballotId } },
    ]);
    expect(updates().length).toBeGreaterThan(2);
    expect(updates().flatMap(({ tally }) => tally ?? [])).toEqual([]);
    expect(updates().filter(({ turnout }) => turnout.voted % 5 > 0 && turnout.voted !== 14)).toEqual([]);
    watch.stop();
    tallies.stop();
  });

  it("accepts one vote per delegation when all vote at the same time, and closes on schedule", async () => {
    const { ballotId } = await openSecretBallot(roundTable);
    const options = await optionsOf(head(0), ballotId);
    const results = await Promise.all(
      Array.from({ length: 42 }, (_, index) =>
        castSecretVote(
          head(index % 14),
          ballotId,
          options[index % 3 ? "FOR" : "AGAINST"],
          `key-${Math.floor(index / 14) % 2}`,
        ),
      ),
    );
    const receipts = new Map<number, Set<string>>();
    for (const [index, { receipt }] of results.entries())
      if (receipt) receipts.set(index % 14, (receipts.get(index % 14) ?? new Set()).add(receipt));
    expect([...receipts.values()].map(({ size }) => size)).toEqual(Array(14).fill(1));
    for (const result of results.filter((one) => !one.receipt)) expect(result.code).toBe("ALREADY_VOTED");
    const [{ papers }] = await server.sql("SELECT count(*)::int AS papers FROM sealed_paper WHERE ballot_id = $1", [
      ballotId,
    ]);
    expect(papers).toBe(14);
    await roundTable.chair.mutate("lockBallot", { ballotId, seconds: 3 });
    await server.advanceClock(3);
    await eventually(async () => (await readBallot(roundTable.chair, ballotId)).state === "CLOSED");
    expect((await readBallot(roundTable.chair, ballotId)).decision).toMatchObject({
      paperCount: 14,
      recount: { isConsistent: true },
    });
    expect(ballotsWithKeys(server)).not.toContain(ballotId);
  });

  it("accepts the vote of a delegation that is admitted late", async () => {
    const officer = await conference.as("secretariat");
    const { data } = await officer.send(
      "query D($id: ID!) { roundTable(id: $id) { seats { delegation { id country { code } } } } }",
      { id: roundTable.id },
    );
    const late = data.roundTable.seats.at(-1).delegation;
    await officer.mutate("suspendVotingRights", { delegationId: late.id, reason: "Contributions." });
    const { ballotId } = await openSecretBallot(roundTable);
    await officer.mutate("restoreVotingRights", { delegationId: late.id, reason: "Paid." });
    const client = await conference.as(`head-${late.country.code.toLowerCase()}`);
    const options = await optionsOf(client, ballotId);
    expect(await castSecretVote(client, ballotId, options.FOR)).toMatchObject({ code: "NOT_ENTITLED" });
    await roundTable.chair.mutate("admitToBallot", { ballotId, delegationId: late.id });
    expect(await castSecretVote(client, ballotId, options.FOR)).toMatchObject({ __typename: "CastSecretVoteSuccess" });
    await close(ballotId);
    expect((await readBallot(roundTable.chair, ballotId)).decision).toMatchObject({
      paperCount: 1,
      recount: { isConsistent: true },
    });
  });

  it("has options, a box, a disclosure rule and a receipt, which ballots of other modes do not have", async () => {
    const { recommendationId, ballotId } = await openSecretBallot(roundTable);
    await roundTable.chair.mutate("cancelBallot", { ballotId, reason: "another way" });
    const recorded = await openBallot({ ...roundTable, recommendationId }, { mode: "RECORDED" });
    expect(await readBallot(head(0), recorded)).toMatchObject({
      options: null,
      box: null,
      disclosure: null,
      receipt: null,
      hasVoted: false,
    });
  });
});
