import { beforeAll, describe, expect, it } from "@jest/globals";
import { useServer } from "../support/server.js";
import type { Client } from "../support/client.js";
import { buildConference, type TestConference } from "../support/conference.js";
import { delegationsOf } from "../support/delegations.js";
import { LOG_STATEMENTS } from "../support/log-statements.mjs";
import { propose } from "../support/plenary.js";
import { followRoundTable, openBallot, openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";

/**
 * Queries a round table and its ballot next to each other. Inside of the round table's nested lists, the eligible delegations would
 * exceed the row limit.
 */
const ROUND_TABLE_AND_BALLOT = `query R($id: ID!, $ballotId: ID!) {
  roundTable(id: $id) { id liveCursor title state presentCount seats { id isPresent delegation { id country { code name(locale: EN) } } }
    agendaItems { id title recommendations { id title ballots { id state turnout { voted eligible present } tally { for against abstain } } } } }
  ballot(id: $ballotId) { id state votes { choice delegation { id } } recommendation { id title }
    eligibleDelegations { hasVoted wasPresentAtOpen ballot { id } vote { choice castAt delegation { id } } delegation { id country { code name(locale: EN) } } } } }`;

describe("a ballot with 194 eligible delegations", () => {
  const server = useServer({ NODE_OPTIONS: LOG_STATEMENTS });

  /** Returns the logged SQL statements that read the tables of eligible delegations. */
  const statements = (): string[] =>
    server.logged.filter((line) => /^{"statement":.*\b(ballot_eligibility|vote|delegation)\b/.test(line));

  it("is returned together with the round table in a constant number of statements, within the limits of a query", async () => {
    const conference = await buildConference(server, { africanDelegations: 194 });
    const roundTable = await openRoundTable(conference, "africa", []);
    const delegations = await delegationsOf(roundTable.chair, conference);
    const members = conference.africanHeads.map((ref) => delegations.get(ref.slice("head-".length))!.id);
    const entries = members.map((delegationId) => ({ delegationId, isPresent: true }));
    await roundTable.chair.mutate("callAttendance", { roundTableId: roundTable.id, entries });
    const ballotId = await openBallot(roundTable, { tallyVisibility: "TURNOUT" });
    // The first hundred vote.
    const voted = members.slice(0, 100);
    await server.sql(
      `INSERT INTO vote (ballot_id, delegation_id, choice, delegate_id)
       SELECT $1, delegation_id, 'FOR', id FROM delegate WHERE delegation_id = ANY($2)`,
      [ballotId, voted],
    );
    const eligibleFor = async (client: Client): Promise<any[]> => {
      const { data, errors } = await client.send(ROUND_TABLE_AND_BALLOT, { id: roundTable.id, ballotId });
      expect(errors).toBeUndefined();
      expect(data.roundTable.seats).toHaveLength(194);
      return data.ballot.eligibleDelegations;
    };

    // While the ballot is open, the chair sees who has voted, but not how.
    const eligible = await eligibleFor(roundTable.chair);
    expect(new Set(eligible.map((one) => `${one.ballot.id} ${one.delegation.id}`))).toEqual(
      new Set(members.map((id) => `${ballotId} ${id}`)),
    );
    expect(eligible).toHaveLength(194);
    expect(
      eligible
        .filter((one) => one.hasVoted)
        .map((one) => one.delegation.id)
        .sort(),
    ).toEqual([...voted].sort());
    expect(eligible.filter((one) => one.hasVoted === false)).toHaveLength(94);
    expect(eligible.every((one) => one.vote === null)).toBe(true);
    expect(eligible.find((one) => one.delegation.country.code === "KE").delegation.country.name).toBe("Kenya");

    // After the decision has been declared, an observer sees the votes.
    await roundTable.chair.execute("CloseBallot", { ballotId });
    await roundTable.chair.mutate("declareDecision", { ballotId });
    const observer = await conference.as("observer-africa");
    const before = statements().length;
    const declared = await eligibleFor(observer);
    const used = statements().length - before;
    expect(declared.filter((one) => one.vote?.delegation.id === one.delegation.id)).toHaveLength(100);
    expect(used).toBeGreaterThan(2);
    expect(used).toBeLessThan(12);
  });
});

describe("events about a voter", () => {
  const server = useServer();
  let conference: TestConference;
  let roundTable: OpenRoundTable;
  beforeAll(async () => {
    conference = await buildConference(server);
    roundTable = await openRoundTable(conference);
  });

  it("contain the current state of the delegation after each vote and each change, so that a client can update its cache", async () => {
    const recommendationId = await propose(roundTable, "head-ke", { title: "Votes", text: "Text." });
    const ballotId = await openBallot({ ...roundTable, recommendationId }, { tallyVisibility: "LIVE" });
    const voter = "eligibleDelegation { hasVoted ballot { id } vote { choice } delegation { country { code } } }";
    const watch = await followRoundTable(
      roundTable.chair,
      roundTable.id,
      `__typename ... on VoteCastEvent { ${voter} } ... on VoteChangedEvent { ${voter} }`,
    );
    // The selection is executed when the event is delivered, so the test waits for it before the next change.
    const head = roundTable.heads.get("head-ke")!;
    await head.execute("CastVote", { ballotId, choice: "FOR" });
    await watch.until(1);
    await head.mutate("changeVote", { ballotId, choice: "AGAINST" });
    await watch.until(2);
    const expected = (choice: string): object => ({
      hasVoted: true,
      ballot: { id: ballotId },
      vote: { choice },
      delegation: { country: { code: "KE" } },
    });
    expect(watch.messages.map((message) => message.data.roundTableEvents)).toEqual([
      { __typename: "VoteCastEvent", eligibleDelegation: expected("FOR") },
      { __typename: "VoteChangedEvent", eligibleDelegation: expected("AGAINST") },
    ]);
  });

  it("contain a delegation that is admitted late, for everyone who is admitted to the round table", async () => {
    const setCredentials = (credentials: string): Promise<{ id: string }[]> =>
      server.sql(
        "UPDATE delegation SET credentials = $1 WHERE conference_id = $2 AND country_code = 'TZ' RETURNING id",
        [credentials, conference.id],
      );
    const [delegation] = await setCredentials("PENDING");
    const recommendationId = await propose(roundTable, "head-ke", { title: "Late", text: "Text." });
    const ballotId = await openBallot({ ...roundTable, recommendationId }, { tallyVisibility: "HIDDEN" });
    await setCredentials("ACCEPTED");
    const selection =
      "__typename ... on AdmittedToBallotEvent { eligibleDelegation { hasVoted admittedAt ballot { id } delegation { country { code } } } }";
    const watches = await Promise.all(
      [roundTable.chair, roundTable.heads.get("head-ke")!].map((client) =>
        followRoundTable(client, roundTable.id, selection),
      ),
    );
    await roundTable.chair.mutate("admitToBallot", { ballotId, delegationId: delegation!.id });
    for (const [place, watch] of watches.entries()) {
      await watch.until(1);
      expect(watch.messages[0].data.roundTableEvents).toEqual({
        __typename: "AdmittedToBallotEvent",
        eligibleDelegation: {
          hasVoted: place === 0 ? false : null,
          admittedAt: expect.stringMatching(/^\d{4}-/),
          ballot: { id: ballotId },
          delegation: { country: { code: "TZ" } },
        },
      });
    }
  });
});

describe("a decision", () => {
  const server = useServer();

  it("counts the delegations that were absent at the close, but not one that left after its vote", async () => {
    const roundTable = await openRoundTable(await buildConference(server));
    const { id: roundTableId, chair, heads } = roundTable;
    const ballotId = await openBallot(roundTable);
    await heads.get("head-ke")!.execute("CastVote", { ballotId, choice: "FOR" });
    for (const ref of ["head-ke", "head-zm"]) await heads.get(ref)!.mutate("checkOut", { roundTableId });
    await chair.mutate("closeBallot", { ballotId });
    await heads.get("head-zm")!.mutate("checkIn", { roundTableId });
    const query = "query($id: ID!) { ballot(id: $id) { decision { eligibleCount absentCount } } }";
    expect((await chair.send(query, { id: ballotId })).data.ballot.decision).toEqual({
      eligibleCount: 6,
      absentCount: 1,
    });
  });
});
