import { createHash, randomUUID } from "node:crypto";
import { beforeAll, describe, expect, it } from "@jest/globals";
import type { Client } from "../support/client.js";
import { buildConference, type TestConference } from "../support/conference.js";
import { eventsDuring } from "../support/events.js";
import { eventually } from "../support/eventually.js";
import { asViceChair, openBallot, openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { withRoundTableLocked } from "../support/round-table-lock.js";
import { rulesWith } from "../support/rules.js";
import { useServer } from "../support/server.js";

const RULES = rulesWith({
  code: "CONDUCT",
  changeUntil: "LOCK",
  lockSeconds: 3,
  citations: { majority: "Article 9." },
});

const OUTCOME =
  "ballot { state decision { outcome tally { for against abstain } objectionCount explanation threshold margin } recommendation { state } }";

const server = useServer();
let conference: TestConference;
/** Six delegations are present. */
let roundTable: OpenRoundTable;
let chair: Client;
let secretariat: Client;
beforeAll(async () => {
  conference = await buildConference(server, { furtherDelegates: ["ALTERNATE", "ADVISER"], rules: RULES });
  [roundTable, secretariat] = await Promise.all([openRoundTable(conference), conference.as("secretariat")]);
  chair = roundTable.chair;
});

const head = (code: string): Client => roundTable.heads.get(`head-${code}`)!;

async function proposeText(): Promise<string> {
  const input = { agendaItemId: roundTable.agendaItemId, title: "Text", text: "Text." };
  return (await head("zm").execute("ProposeRecommendation", input)).recommendation.id as string;
}

/** Opens a ballot on a new text. */
async function open(terms: object = {}): Promise<string> {
  return openBallot({ ...roundTable, recommendationId: await proposeText() }, terms);
}

async function readBallot(ballotId: string, fields: string, by: Client = chair): Promise<any> {
  const { data, errors } = await by.send(`query B($b: ID!) { ballot(id: $b) { ${fields} } }`, { b: ballotId });
  expect(errors).toBeUndefined();
  return data.ballot;
}

/** Returns the id of a client's delegation and the delegate id of its head. */
async function delegationOf(client: Client, { id: tableId } = roundTable): Promise<{ id: string; headId: string }> {
  const query =
    "query D($id: ID!) { roundTable(id: $id) { myAdmission { delegation { id delegates { id function } } } } }";
  const { data } = await client.send(query, { id: tableId });
  const { id, delegates } = data.roundTable.myAdmission.delegation;
  return { id, headId: delegates.find((one: any) => one.function === "HEAD").id };
}

const setCredentials = (delegationId: string, credentials: "PENDING" | "ACCEPTED") =>
  server.sql("UPDATE delegation SET credentials = $2 WHERE id = $1", [delegationId, credentials]);

describe("the opening of a ballot", () => {
  /** Proposes a text with two amendments. Returns the first. The chair has not ruled on the second. */
  const proposeAmendments = async (): Promise<object> => {
    const text = { agendaItemId: roundTable.agendaItemId, title: "Text", text: "One.\n\nTwo." };
    const { recommendation } = await head("zm").mutate(
      "proposeRecommendation",
      text,
      "recommendation { id currentVersion { paragraphs { paragraphId } } }",
    );
    const { id: recommendationId, currentVersion } = recommendation;
    const common = { recommendationId, expectedVersion: 1, paragraphId: currentVersion.paragraphs[0].paragraphId };
    const ids: string[] = [];
    for (const change of [{ kind: "REPLACE", text: "Uno." }, { kind: "DELETE" }]) {
      const answer = await head("ke").mutate("proposeAmendment", { ...common, ...change }, "amendment { id }");
      ids.push(answer.amendment.id);
    }
    await chair.mutate("ruleOnAmendment", { amendmentId: ids[0], isInOrder: true });
    return { recommendationId, amendmentId: ids[0] };
  };

  it.each([
    ["an amendment, while the chair has not ruled on another", proposeAmendments, 1],
    [
      "a secret ballot with few voters",
      async () => ({ recommendationId: await proposeText(), mode: "SECRET", majority: "SIMPLE" }),
      1,
    ],
    ["a text, which needs no warning", async () => ({ recommendationId: await proposeText() }), 0],
  ])("returns the same warnings when the request is repeated: %s", async (_what, prepare, count) => {
    const input = { ...(await prepare()), idempotencyKey: `open-${randomUUID()}` };
    const openOnce = () => chair.mutate("openBallot", input, "warnings ballot { id }");
    const first = await openOnce();
    expect(first.warnings).toHaveLength(count);
    expect(await openOnce()).toEqual(first);
    await chair.mutate("cancelBallot", { ballotId: first.ballot.id, reason: "Only the answer matters." });
    expect(await openOnce()).toEqual(first);
  });
});

describe("a ballot by consensus", () => {
  it("adopts the text if no delegation objects, and accepts no votes", async () => {
    const ballotId = await open({ mode: "CONSENSUS" });
    expect(await head("ke").execute("CastVote", { ballotId, choice: "FOR" })).toMatchObject({
      code: "VOTES_NOT_TAKEN",
    });
    expect(await readBallot(ballotId, "majority outlook")).toEqual({ majority: "CONSENSUS", outlook: "OPEN" });
    expect(await chair.mutate("closeBallot", { ballotId }, OUTCOME)).toMatchObject({
      ballot: {
        state: "CLOSED",
        decision: {
          outcome: "ADOPTED",
          tally: { for: 0, against: 0, abstain: 0 },
          objectionCount: 0,
          threshold: 0,
          margin: 0,
          explanation: "Adopted by consensus: Nobody objected. 6 of 6 delegations were present; the quorum is 4.",
        },
        recommendation: { state: "ADOPTED" },
      },
    });
  });

  it("accepts an objection only from a delegate who may vote and is checked in", async () => {
    const ballotId = await open({ mode: "CONSENSUS" });
    const [adviser, alternate] = await Promise.all([conference.as("adviser1-ke"), conference.as("alternate-ke")]);
    expect(await chair.mutate("objectToConsensus", { ballotId })).toMatchObject({ code: "NOT_ENTITLED" });
    expect(await adviser.mutate("objectToConsensus", { ballotId })).toMatchObject({ code: "NOT_ENTITLED" });
    expect(await alternate.mutate("objectToConsensus", { ballotId })).toMatchObject({ code: "NOT_PRESENT" });
    await chair.execute("CloseBallot", { ballotId });
  });

  it("ends with an objection, after which a recorded ballot on the text can open at once", async () => {
    const recommendationId = await proposeText();
    const ballotId = await openBallot({ ...roundTable, recommendationId }, { mode: "CONSENSUS" });
    const object = async () => {
      const objected = await head("ke").mutate(
        "objectToConsensus",
        { ballotId, reason: "Paragraph 2 goes too far." },
        "ballot { state objections { reason delegation { country { code } } } decision { outcome objectionCount } recommendation { state } }",
      );
      expect(objected).toMatchObject({
        ballot: {
          state: "CLOSED",
          objections: [{ reason: "Paragraph 2 goes too far.", delegation: { country: { code: "KE" } } }],
          decision: { outcome: "NO_CONSENSUS", objectionCount: 1 },
          recommendation: { state: "UNDER_CONSIDERATION" },
        },
      });
    };
    const selection = "... on ConsensusObjectedEvent { delegation { country { code } } ballot { state } }";
    expect(await eventsDuring(roundTable, object, selection)).toEqual([
      { __typename: "ConsensusObjectedEvent", delegation: { country: { code: "KE" } }, ballot: { state: "CLOSED" } },
      { __typename: "BallotClosedEvent" },
    ]);
    // The same objection may be sent again. An objection by another delegation comes too late.
    expect(await head("ke").mutate("objectToConsensus", { ballotId })).toMatchObject({
      __typename: "ObjectToConsensusSuccess",
    });
    expect(await head("ng").mutate("objectToConsensus", { ballotId })).toMatchObject({ code: "BALLOT_CLOSED" });
    const recorded = await openBallot({ ...roundTable, recommendationId });
    await head("ng").execute("CastVote", { ballotId: recorded, choice: "FOR" });
    const closed = await chair.mutate("closeBallot", { ballotId: recorded }, OUTCOME);
    expect(closed.ballot.decision.outcome).toBe("ADOPTED");
  });

  it("records exactly one of several objections that arrive at the same moment", async () => {
    const ballotId = await open({ mode: "CONSENSUS" });
    const answers = await Promise.all(
      ["ke", "ng", "gh", "zm"].map((code) => head(code).mutate("objectToConsensus", { ballotId })),
    );
    expect(answers.map((answer) => answer.__typename).sort()).toEqual([
      "BallotClosed",
      "BallotClosed",
      "BallotClosed",
      "ObjectToConsensusSuccess",
    ]);
    expect(await readBallot(ballotId, "objections { delegation { id } } decision { objectionCount }")).toMatchObject({
      objections: [expect.anything()],
      decision: { objectionCount: 1 },
    });
  });

  it("rejects an objection after closesAt, even if the server has not closed the ballot yet", async () => {
    const closesAt = new Date(Date.now() + 3_600_000).toISOString();
    const ballotId = await open({ mode: "CONSENSUS", closesAt });
    let objection: Promise<any>;
    await withRoundTableLocked(server, roundTable.id, async (mutationWaits) => {
      // The objection is first in the queue for the lock, so it is handled before the ballot is closed.
      objection = head("ke").mutate("objectToConsensus", { ballotId });
      await mutationWaits();
      await server.advanceClock(3_601);
    });
    expect(await objection!).toMatchObject({ code: "BALLOT_CLOSED" });
  });

  it("always has the majority CONSENSUS, which no other mode accepts", async () => {
    const recommendationId = await proposeText();
    for (const terms of [
      { mode: "CONSENSUS", majority: "SIMPLE" },
      { mode: "RECORDED", majority: "CONSENSUS" },
    ])
      expect(await chair.execute("OpenBallot", { recommendationId, ...terms })).toMatchObject({
        code: "RULE_SET_FORBIDS",
      });
  });
});

describe("a roll-call vote", () => {
  it("calls delegations in alphabetical order, starting with the one drawn, and accepts a vote only from the one called", async () => {
    const { id: firstCalledId } = await delegationOf(head("ng"));
    const ballotId = await open({ mode: "ROLL_CALL", firstCalledId });
    const { eligibleDelegations } = await readBallot(ballotId, "eligibleDelegations { callOrder }");
    expect(eligibleDelegations.map((entry: any) => entry.callOrder)).toEqual([1, 2, 3, 4, 5, 6]);
    expect(await head("ng").execute("CastVote", { ballotId, choice: "FOR" })).toMatchObject({ code: "NOT_CALLED" });
    expect(await head("ng").mutate("callNextDelegation", { ballotId, lastCall: 0 })).toMatchObject({
      code: "NOT_ENTITLED",
    });
    expect(await chair.mutate("callNextDelegation", { ballotId, lastCall: 7 })).toMatchObject({
      code: "STALE_VERSION",
    });
    let lastCall = 0;
    const callNext = async (): Promise<{ code: string; name: string }> => {
      const fields = "ballot { calledDelegations { number delegation { country { code name } } } }";
      const { ballot } = await chair.mutate("callNextDelegation", { ballotId, lastCall }, fields);
      const { number, delegation } = ballot.calledDelegations.at(-1);
      expect(number).toBe((lastCall += 1));
      return delegation.country;
    };
    const called = [await callNext()];
    expect(await head("ke").execute("CastVote", { ballotId, choice: "FOR" })).toMatchObject({ code: "NOT_CALLED" });
    expect(await head("ng").execute("CastVote", { ballotId, choice: "FOR" })).toMatchObject({
      __typename: "CastVoteSuccess",
    });
    const answers: Record<string, string> = { ZM: "AGAINST", GH: "FOR", KE: "ABSTAIN" };
    while (called.length < 6) {
      const country = await callNext();
      called.push(country);
      const choice = answers[country.code];
      if (choice) await head(country.code.toLowerCase()).execute("CastVote", { ballotId, choice });
    }
    expect(called.map(({ name }) => name.split(",")[0])).toEqual([
      "Nigeria",
      "Uganda",
      "United Republic of Tanzania",
      "Zambia",
      "Ghana",
      "Kenya",
    ]);
    // Delegations that did not vote are called once more, in the same order, but not a third time.
    expect([(await callNext()).code, (await callNext()).code]).toEqual(["UG", "TZ"]);
    expect(await head("tz").execute("CastVote", { ballotId, choice: "FOR" })).toMatchObject({
      __typename: "CastVoteSuccess",
    });
    expect(await chair.mutate("callNextDelegation", { ballotId, lastCall })).toMatchObject({ code: "INVALID_STATE" });
    const { ballot } = await chair.mutate("closeBallot", { ballotId }, "ballot { decision { outcome tally { for } } }");
    expect(ballot.decision).toEqual({ outcome: "ADOPTED", tally: { for: 3 } });
  });

  it("can start with any delegation if none was drawn", async () => {
    const ballotId = await open({ mode: "ROLL_CALL" });
    const { eligibleDelegations } = await readBallot(ballotId, "eligibleDelegations { callOrder }");
    expect(eligibleDelegations.map((entry: any) => entry.callOrder)).toEqual([1, 2, 3, 4, 5, 6]);
    await chair.mutate("cancelBallot", { ballotId, reason: "One is drawn after all." });
  });
});

describe("the countdown of a ballot", () => {
  it("accepts votes but no changes until it ends, by the database's clock, and then closes the ballot", async () => {
    const ballotId = await open({ closesAt: new Date(Date.now() + 100 * 3_600_000).toISOString() });
    await head("zm").execute("CastVote", { ballotId, choice: "FOR" });
    expect(await head("zm").mutate("lockBallot", { ballotId })).toMatchObject({ code: "NOT_ENTITLED" });
    expect(await chair.mutate("lockBallot", { ballotId, seconds: 1 })).toMatchObject({ code: "INVALID_INPUT" });
    expect(await chair.mutate("lockBallot", { ballotId, seconds: 601 })).toMatchObject({ code: "INVALID_INPUT" });
    const locked = await chair.mutate("lockBallot", { ballotId, seconds: 600 }, "ballot { state lockingAt closesAt }");
    const { state, lockingAt, closesAt } = locked.ballot;
    expect(state).toBe("LOCKING");
    expect(Math.round((Date.parse(closesAt) - Date.parse(lockingAt)) / 1_000)).toBe(600);
    expect(await chair.mutate("lockBallot", { ballotId })).toMatchObject({ code: "INVALID_STATE" });
    expect(await head("zm").mutate("changeVote", { ballotId, choice: "AGAINST" })).toMatchObject({
      code: "INVALID_STATE",
    });
    expect(await head("ke").execute("CastVote", { ballotId, choice: "FOR" })).toMatchObject({
      __typename: "CastVoteSuccess",
    });
    await server.advanceClock(601);
    expect(await head("ng").execute("CastVote", { ballotId, choice: "FOR" })).toMatchObject({
      code: "BALLOT_CLOSED",
      closedAt: closesAt,
    });
    await eventually(async () => (await readBallot(ballotId, "state")).state === "CLOSED");
    expect(await readBallot(ballotId, "closedAt decision { tally { for } }")).toEqual({
      closedAt: closesAt,
      decision: { tally: { for: 2 } },
    });
  });

  it("lasts as long as the rules say if the chair gives no duration", async () => {
    const ballotId = await open();
    const { ballot } = await chair.mutate("lockBallot", { ballotId }, "ballot { lockingAt closesAt }");
    expect(Math.round((Date.parse(ballot.closesAt) - Date.parse(ballot.lockingAt)) / 1_000)).toBe(3);
    await server.advanceClock(4);
    await eventually(async () => (await readBallot(ballotId, "state")).state === "CLOSED");
  });

  it("shows whether the result is certain, but only to people who may see the votes", async () => {
    const live = await open({ tallyVisibility: "LIVE" });
    const hidden = await open({ tallyVisibility: "TURNOUT" });
    await Promise.all(
      ["zm", "ke", "ng", "gh"].map(async (code) => {
        for (const ballotId of [live, hidden]) await head(code).execute("CastVote", { ballotId, choice: "FOR" });
      }),
    );
    expect(await readBallot(live, "outlook")).toEqual({ outlook: "OPEN" });
    for (const ballotId of [live, hidden]) await chair.mutate("lockBallot", { ballotId, seconds: 600 });
    expect(await readBallot(live, "outlook", head("zm"))).toEqual({ outlook: "DECIDED" });
    expect(await readBallot(hidden, "outlook", head("zm"))).toEqual({ outlook: "OPEN" });
    for (const ballotId of [live, hidden]) await chair.execute("CloseBallot", { ballotId });
    expect(await readBallot(live, "outlook")).toEqual({ outlook: null });
  });
});

describe("the vote of a delegation", () => {
  it("can be replaced by the delegation's head, but nobody else can replace the head's vote", async () => {
    const ballotId = await open();
    const alternate = await conference.as("alternate-gh");
    await alternate.execute("CheckIn", { roundTableId: roundTable.id });
    await alternate.execute("CastVote", { ballotId, choice: "FOR" });
    expect(await head("gh").mutate("changeVote", { ballotId, choice: "AGAINST" })).toMatchObject({
      __typename: "ChangeVoteSuccess",
    });
    expect(await alternate.mutate("changeVote", { ballotId, choice: "FOR" })).toMatchObject({ code: "NOT_ENTITLED" });
    expect(await readBallot(ballotId, "tally { for against }")).toEqual({ tally: { for: 0, against: 1 } });
    await chair.execute("CloseBallot", { ballotId });
  });

  it("counts in an open ballot once the chair has admitted the delegation late, which the list of eligible delegations records", async () => {
    const { id: delegationId } = await delegationOf(head("tz"));
    await setCredentials(delegationId, "PENDING");
    const ballotId = await open();
    expect(await head("tz").execute("CastVote", { ballotId, choice: "FOR" })).toMatchObject({ code: "NOT_ENTITLED" });
    const admit = (by: Client) =>
      by.mutate(
        "admitToBallot",
        { ballotId, delegationId },
        "ballot { turnout { eligible } eligibleDelegations { admittedAt delegation { id } } }",
      );
    expect(await admit(head("zm"))).toMatchObject({ code: "NOT_ENTITLED" });
    expect(await admit(await conference.as("head-ca"))).toMatchObject({ code: "NOT_FOUND" });
    // The credentials must be accepted first.
    expect(await admit(chair)).toMatchObject({ code: "NOT_ENTITLED" });
    await setCredentials(delegationId, "ACCEPTED");
    for (const { ballot } of await Promise.all([admit(chair), admit(chair)])) {
      expect(ballot.turnout).toEqual({ eligible: 6 });
      const admittedLate = ballot.eligibleDelegations.filter((entry: any) => entry.admittedAt);
      expect(admittedLate.map((entry: any) => entry.delegation.id)).toEqual([delegationId]);
    }
    expect(await head("tz").execute("CastVote", { ballotId, choice: "FOR" })).toMatchObject({
      __typename: "CastVoteSuccess",
    });
    const { ballot } = await chair.mutate(
      "closeBallot",
      { ballotId },
      "ballot { decision { eligibleCount tally { for } } }",
    );
    expect(ballot.decision).toEqual({ eligibleCount: 6, tally: { for: 1 } });
    expect(await admit(chair)).toMatchObject({ code: "BALLOT_CLOSED" });
  });

  it("cannot be changed, cast by an alternate or cast after late admission if the rules forbid it", async () => {
    const strict = { lateAdmission: false, headMayOverride: false, allowVoteChange: false, mayCast: ["HEAD"] };
    const other = await buildConference(server, {
      number: 2,
      africanDelegations: 3,
      furtherDelegates: ["ALTERNATE"],
      rules: rulesWith({ code: "STRICT", ...strict }),
    });
    const small = await openRoundTable(other);
    const [zambia, kenya] = ["head-zm", "head-ke"].map((ref) => small.heads.get(ref)!);
    const { id: delegationId } = await delegationOf(zambia!, small);
    await setCredentials(delegationId, "PENDING");
    const ballotId = await openBallot(small);
    await setCredentials(delegationId, "ACCEPTED");
    expect(await small.chair.mutate("admitToBallot", { ballotId, delegationId })).toMatchObject({
      code: "RULE_SET_FORBIDS",
    });
    const alternate = await other.as("alternate-ke");
    await alternate.execute("CheckIn", { roundTableId: small.id });
    expect(await alternate.execute("CastVote", { ballotId, choice: "FOR" })).toMatchObject({ code: "NOT_ENTITLED" });
    expect(await kenya!.execute("CastVote", { ballotId, choice: "FOR" })).toMatchObject({
      __typename: "CastVoteSuccess",
    });
    expect(await kenya!.mutate("changeVote", { ballotId, choice: "AGAINST" })).toMatchObject({ code: "NOT_ENTITLED" });
  });
});

describe("a vote that is read in because a device failed", () => {
  it("counts when a second person confirms what the first person recorded, and is marked as read in", async () => {
    const ballotId = await open();
    const { headId: delegateId } = await delegationOf(head("ug"));
    const note = { ballotId, delegateId, choice: "FOR", idempotencyKey: `note-${ballotId}` };
    expect(await head("zm").mutate("proposeReadIn", note)).toMatchObject({ code: "NOT_ENTITLED" });
    const fields = "readIn { id choice confirmedAt delegation { country { code } } }";
    const { readIn } = await chair.mutate("proposeReadIn", note, fields);
    expect(readIn).toMatchObject({ choice: "FOR", confirmedAt: null, delegation: { country: { code: "UG" } } });
    expect((await chair.mutate("proposeReadIn", note, "readIn { id }")).readIn.id).toBe(readIn.id);
    expect(await readBallot(ballotId, "turnout { voted } readIns { id }", head("zm"))).toEqual({
      turnout: { voted: 0 },
      readIns: null,
    });
    const confirm = (by: Client) =>
      by.mutate("confirmReadIn", { readInId: readIn.id }, "ballot { turnout { voted } votes { source } }");
    expect(await confirm(chair)).toMatchObject({ code: "SECOND_PERSON_NEEDED" });
    expect(await confirm(head("zm"))).toMatchObject({ code: "NOT_ENTITLED" });
    for (const { ballot } of await Promise.all([confirm(secretariat), confirm(secretariat)]))
      expect(ballot).toEqual({ turnout: { voted: 1 }, votes: [{ source: "READ_IN" }] });
    expect(await head("ug").execute("CastVote", { ballotId, choice: "AGAINST" })).toMatchObject({
      code: "ALREADY_VOTED",
    });
    expect(await chair.mutate("rejectReadIn", { readInId: readIn.id })).toMatchObject({ code: "INVALID_STATE" });
    await chair.execute("CloseBallot", { ballotId });
  });

  it("checks in the delegate who said it, because that person has no working device", async () => {
    const ballotId = await open();
    const roundTableId = roundTable.id;
    await head("ug").mutate("checkOut", { roundTableId });
    const { id } = await delegationOf(head("ug"));
    const query =
      "query($id: ID!) { roundTable(id: $id) { seats { isPresent delegation { id delegates { id function } } } } }";
    const seat = async () => {
      const { data } = await chair.send(query, { id: roundTableId });
      return data.roundTable.seats.find((one: any) => one.delegation.id === id);
    };
    const { isPresent, delegation } = await seat();
    expect(isPresent).toBe(false);
    const alternate = delegation.delegates.find((one: any) => one.function === "ALTERNATE");
    const note = { ballotId, delegateId: alternate.id, choice: "FOR" };
    const { readIn } = await chair.mutate("proposeReadIn", note, "readIn { id }");
    expect((await seat()).isPresent).toBe(true);
    expect(
      await secretariat.mutate("confirmReadIn", { readInId: readIn.id }, "ballot { turnout { voted } }"),
    ).toMatchObject({ ballot: { turnout: { voted: 1 } } });
    await head("ug").mutate("checkIn", { roundTableId });
    await chair.execute("CloseBallot", { ballotId });
  });

  it("is not accepted for the person who presides, who may not vote at all", async () => {
    const delegate = head("tz");
    await asViceChair(roundTable, secretariat, delegate, async () => {
      expect(await delegate.mutate("takeChair", { roundTableId: roundTable.id })).toMatchObject({
        __typename: "TakeChairSuccess",
      });
      const ballotId = await open();
      const note = { ballotId, delegateId: (await delegationOf(delegate)).headId, choice: "FOR" };
      expect(await chair.mutate("proposeReadIn", note)).toMatchObject({ code: "NOT_ENTITLED" });
      expect(await delegate.execute("CastVote", { ballotId, choice: "FOR" })).toMatchObject({ code: "NOT_ENTITLED" });
      await chair.execute("CloseBallot", { ballotId });
    });
  });

  it("can be proposed once at a time, does not count if it is rejected, and gives way to the delegation's own vote", async () => {
    const ballotId = await open();
    const note = { ballotId, delegateId: (await delegationOf(head("ug"))).headId, choice: "AGAINST" };
    const first = await chair.mutate("proposeReadIn", note, "readIn { id }");
    expect(await secretariat.mutate("proposeReadIn", note)).toMatchObject({ code: "INVALID_STATE" });
    await chair.mutate("rejectReadIn", { readInId: first.readIn.id });
    expect(await secretariat.mutate("confirmReadIn", { readInId: first.readIn.id })).toMatchObject({
      code: "INVALID_STATE",
    });
    const second = await secretariat.mutate("proposeReadIn", note, "readIn { id }");
    await head("ug").execute("CastVote", { ballotId, choice: "FOR" });
    expect(await chair.mutate("confirmReadIn", { readInId: second.readIn.id })).toMatchObject({
      code: "ALREADY_VOTED",
    });
    expect(await readBallot(ballotId, "tally { for against }")).toEqual({ tally: { for: 1, against: 0 } });
    await chair.execute("CloseBallot", { ballotId });
  });
});

describe("after the close of a ballot", () => {
  it("records once how a delegation intended to vote, which does not change the result", async () => {
    const ballotId = await open({ tallyVisibility: "TURNOUT" });
    await head("zm").execute("CastVote", { ballotId, choice: "AGAINST" });
    const record = (choice: string) =>
      head("zm").mutate(
        "recordVoteIntention",
        { ballotId, choice, statement: "A slip of the hand." },
        "ballot { intentions { choice } decision { tally { for } } }",
      );
    expect(await record("FOR")).toMatchObject({ code: "INVALID_STATE" });
    await chair.execute("CloseBallot", { ballotId });
    // It is hidden as long as the votes are.
    expect(await record("FOR")).toMatchObject({ ballot: { intentions: null } });
    expect(await record("ABSTAIN")).toMatchObject({ code: "INVALID_STATE" });
    await chair.mutate("declareDecision", { ballotId });
    expect(
      await readBallot(
        ballotId,
        "intentions { choice statement delegation { country { code } } } tally { for against }",
        head("ke"),
      ),
    ).toEqual({
      intentions: [{ choice: "FOR", statement: "A slip of the hand.", delegation: { country: { code: "ZM" } } }],
      tally: { for: 0, against: 1 },
    });
  });

  it("shows the proof of a declared decision with a hash, and the roll with its hash to people who may see the votes", async () => {
    const ballotId = await open({ majority: "TWO_THIRDS", tallyVisibility: "TURNOUT" });
    for (const [code, choice] of [
      ["zm", "FOR"],
      ["ke", "FOR"],
      ["ng", "AGAINST"],
    ] as const)
      await head(code).execute("CastVote", { ballotId, choice });
    await chair.execute("CloseBallot", { ballotId });
    const fields =
      "provenRoll decision { citation proof { formula evaluated quorumRule document hash isIntact silentCount } recount { isConsistent } }";
    expect(await readBallot(ballotId, fields, head("zm"))).toEqual({ provenRoll: null, decision: null });
    await chair.mutate("declareDecision", { ballotId });
    const { provenRoll, decision } = await readBallot(ballotId, fields, head("zm"));
    expect(decision.proof).toMatchObject({
      formula: "3y ≥ 2(y + n) and y > n",
      evaluated: "6 ≥ 6; 2 > 1",
      quorumRule: "more than 1/2 of 6 members: 4",
      isIntact: true,
      silentCount: 3,
    });
    expect(decision.citation).toContain("Majority: Article 9.");
    expect(decision.recount).toEqual({ isConsistent: true });
    const sha256 = (content: string) => createHash("sha256").update(content).digest("hex");
    expect(sha256(decision.proof.document)).toBe(decision.proof.hash);
    expect(JSON.parse(decision.proof.document)).toMatchObject({
      for: 2,
      against: 1,
      outcome: "ADOPTED",
      rollHash: sha256(provenRoll),
    });
    expect(JSON.parse(provenRoll)).toHaveLength(6);
  });

  it("hides the proof of an undeclared decision from people who may not see the votes yet", async () => {
    const ballotId = await open({ tallyVisibility: "LIVE" });
    await head("zm").execute("CastVote", { ballotId, choice: "FOR" });
    await chair.execute("CloseBallot", { ballotId });
    const observer = await conference.as("observer-africa");
    const fields = "tally { for } provenRoll votes { choice } decision { outcome proof { hash } }";
    expect(await readBallot(ballotId, fields, observer)).toEqual({
      tally: { for: 1 },
      provenRoll: null,
      votes: null,
      decision: { outcome: "ADOPTED", proof: null },
    });
    await chair.mutate("declareDecision", { ballotId });
    expect((await readBallot(ballotId, fields, observer)).decision.proof.hash).toMatch(/^[0-9a-f]{64}$/);
  });

  it("calculates the quorum from the delegations accredited at the close, whether present or absent", async () => {
    const quorum = { numerator: 1, denominator: 2, strict: true, basis: "ACCREDITED" };
    const rules = rulesWith({ code: "ACCREDITED", quorum });
    const other = await buildConference(server, { number: 3, africanDelegations: 4, rules });
    const small = await openRoundTable(other);
    const setAll = (credentials: string) =>
      server.sql("UPDATE delegation SET credentials = $2 WHERE conference_id = $1 AND country_code IN ('NG', 'GH')", [
        other.id,
        credentials,
      ]);
    await setAll("PENDING");
    const ballotId = await openBallot(small);
    await setAll("ACCEPTED");
    for (const ref of ["head-zm", "head-ke"])
      await small.heads.get(ref)!.mutate("checkOut", { roundTableId: small.id });
    const { ballot } = await small.chair.mutate(
      "closeBallot",
      { ballotId },
      "ballot { decision { outcome quorumBase quorum presentCountAtClose recount { isConsistent } } }",
    );
    expect(ballot.decision).toEqual({
      outcome: "NO_QUORUM",
      quorumBase: 4,
      quorum: 3,
      presentCountAtClose: 0, // those who are still there were not eligible in this ballot
      recount: { isConsistent: true },
    });
  });
});

describe("a ballot of another round table", () => {
  it("cannot be found by the chair of this one", async () => {
    const ballotId = await open();
    const [outsider, { headId: delegateId }] = await Promise.all([
      conference.as("facilitator-americas"),
      delegationOf(head("zm")),
    ]);
    for (const [name, input] of [
      ["lockBallot", { ballotId }],
      ["objectToConsensus", { ballotId }],
      ["callNextDelegation", { ballotId, lastCall: 0 }],
      ["recordVoteIntention", { ballotId, choice: "FOR" }],
      ["proposeAnnulment", { ballotId, reason: "x" }],
      ["confirmAnnulment", { ballotId }],
      ["proposeReadIn", { ballotId, delegateId, choice: "FOR" }],
    ] as const)
      expect(await outsider.mutate(name, input)).toMatchObject({ code: "NOT_FOUND" });
    await chair.execute("CloseBallot", { ballotId });
  });
});
