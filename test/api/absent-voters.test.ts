import { beforeAll, beforeEach, describe, expect, it } from "@jest/globals";
import type { Client } from "../support/client.js";
import { buildConference, type TestConference } from "../support/conference.js";
import { type DelegationIds, delegationsOf } from "../support/delegations.js";
import { eventsDuring } from "../support/events.js";
import { nextCall, openBallot, openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { withRoundTableLocked } from "../support/round-table-lock.js";
import { useServer } from "../support/server.js";

/** In the order in which the tests call them: by their English names, starting with Ghana. */
const COUNTRIES = ["gh", "ke", "ng", "ug", "tz", "zm"] as const;
type Country = (typeof COUNTRIES)[number];
const CALLS = "ballot { calledDelegations { number delegation { country { code } } } }";

const server = useServer();
let conference: TestConference;
let roundTable: OpenRoundTable;
let chair: Client;
let delegations: Map<string, DelegationIds>;
let ballotId: string;
beforeAll(async () => {
  conference = await buildConference(server, { furtherDelegates: ["ALTERNATE"] });
  roundTable = await openRoundTable(conference);
  chair = roundTable.chair;
  delegations = await delegationsOf(chair, conference);
});
beforeEach(async () => {
  if (ballotId) await chair.mutate("cancelBallot", { ballotId, reason: "The next test begins." });
  for (const country of COUNTRIES) await checkIn(country);
  const input = { agendaItemId: roundTable.agendaItemId, title: "Text", text: "Text." };
  const { recommendation } = await head("zm").execute("ProposeRecommendation", input);
  const terms = { mode: "ROLL_CALL", firstCalledId: delegations.get("gh")!.id };
  ballotId = await openBallot({ ...roundTable, recommendationId: recommendation.id }, terms);
});

const head = (country: Country): Client => roundTable.heads.get(`head-${country}`)!;
const checkIn = (country: Country) => head(country).mutate("checkIn", { roundTableId: roundTable.id });
const checkOut = (country: Country) => head(country).mutate("checkOut", { roundTableId: roundTable.id });
const vote = (country: Country, choice = "FOR") => head(country).execute("CastVote", { ballotId, choice });

/** Calls the next delegation. Returns the country that was called last, or the code of the error. */
async function callNext(more: object = {}): Promise<string> {
  const answer = await chair.mutate("callNextDelegation", { ...(await nextCall(chair, ballotId)), ...more }, CALLS);
  return answer.code ?? answer.ballot.calledDelegations.at(-1)?.delegation.country.code.toLowerCase() ?? "nobody";
}

/** Calls the next delegation, which votes. Returns its country. */
async function callAndVote(): Promise<string> {
  const country = await callNext();
  expect(await vote(country as Country)).toMatchObject({ __typename: "CastVoteSuccess" });
  return country;
}

/** Returns the delegations that are marked as absent in the ballot, in the order of the calls. */
async function markedAbsent(): Promise<string[]> {
  const query =
    "query B($id: ID!) { ballot(id: $id) { eligibleDelegations { absentAt delegation { country { code } } } } }";
  const { data } = await (await conference.as("observer-africa")).send(query, { id: ballotId });
  return data.ballot.eligibleDelegations
    .filter((one: any) => one.absentAt)
    .map((one: any) => one.delegation.country.code.toLowerCase());
}

describe("an absent delegation in a roll-call vote", () => {
  it("is marked and passed over, and is called after the first round if it checks in", async () => {
    for (const country of ["ke", "ng"] as const) await checkOut(country);
    expect(await callAndVote()).toBe("gh");
    const selection = `... on DelegationsPassedOverEvent { eligibleDelegations { absentAt delegation { country { code } } } }
      ... on DelegationCalledEvent { number delegation { country { code } } }`;
    const absent = (code: string) => ({ absentAt: expect.any(String), delegation: { country: { code } } });
    expect(await eventsDuring(roundTable, () => callNext(), selection, head("zm"))).toEqual([
      { __typename: "DelegationsPassedOverEvent", eligibleDelegations: [absent("KE"), absent("NG")] },
      { __typename: "DelegationCalledEvent", number: 2, delegation: { country: { code: "UG" } } },
    ]);
    expect(await markedAbsent()).toEqual(["ke", "ng"]);
    await checkIn("ng");
    expect(await vote("ng")).toMatchObject({ code: "NOT_CALLED" });
    expect(await vote("ug")).toMatchObject({ __typename: "CastVoteSuccess" });
    expect([await callAndVote(), await callAndVote(), await callAndVote()]).toEqual(["tz", "zm", "ng"]);
    expect(await chair.mutate("callNextDelegation", await nextCall(chair, ballotId))).toMatchObject({
      code: "INVALID_STATE",
      message: expect.stringContaining("Absent without a vote: 1."),
    });
    // Until the close, the chair can still call the last one when it arrives.
    await checkIn("ke");
    expect(await callAndVote()).toBe("ke");
    const fields = "ballot { decision { outcome tally { for } recount { isConsistent findings { check found } } } }";
    const { ballot } = await chair.mutate("closeBallot", { ballotId }, fields);
    expect(ballot.decision).toEqual({
      outcome: "ADOPTED",
      tally: { for: 6 },
      recount: { isConsistent: true, findings: [] },
    });
    expect(await markedAbsent()).toEqual(["ke", "ng"]);
  });

  it("is marked at the end of the order as well, where nobody is called any more", async () => {
    for (const country of ["tz", "zm"] as const) await checkOut(country);
    for (let count = 0; count < 4; count += 1) await callAndVote();
    expect(await markedAbsent()).toEqual([]);
    expect(await eventsDuring(roundTable, () => callNext())).toEqual([{ __typename: "DelegationsPassedOverEvent" }]);
    expect(await markedAbsent()).toEqual(["tz", "zm"]);
    expect(await callNext()).toBe("INVALID_STATE");
  });

  it("is one of which no delegate is checked in; if all are absent, all are marked", async () => {
    const alternate = await conference.as("alternate-gh");
    await alternate.mutate("checkIn", { roundTableId: roundTable.id });
    for (const country of COUNTRIES) await checkOut(country);
    expect(await callNext()).toBe("gh");
    expect(await alternate.execute("CastVote", { ballotId, choice: "FOR" })).toMatchObject({
      __typename: "CastVoteSuccess",
    });
    await alternate.mutate("checkOut", { roundTableId: roundTable.id });
    expect(await callNext()).toBe("gh");
    expect(await markedAbsent()).toEqual(["ke", "ng", "ug", "tz", "zm"]);
    expect(await callNext()).toBe("INVALID_STATE");
  });

  it("can be called by the chair, but must check in before it votes", async () => {
    await checkOut("ug");
    expect(await callNext()).toBe("gh");
    expect(await callNext({ delegationId: delegations.get("ug")!.id })).toBe("ug");
    expect(await vote("ug")).toMatchObject({ code: "NOT_PRESENT" });
    await checkIn("ug");
    expect(await vote("ug")).toMatchObject({ __typename: "CastVoteSuccess" });
    expect(await markedAbsent()).toEqual([]);
    expect(await callNext({ delegationId: delegations.get("ca")!.id })).toBe("NOT_ENTITLED");
    // The order continues where it was.
    expect(await callNext()).toBe("ke");
  });
});

describe("a delegation that leaves while it is being called", () => {
  it("has no vote until it returns, and is called again after the first round", async () => {
    expect(await callNext()).toBe("gh");
    await checkOut("gh");
    expect(await vote("gh")).toMatchObject({ code: "NOT_PRESENT" });
    for (let count = 0; count < 4; count += 1) await callAndVote();
    expect(await callAndVote()).toBe("zm");
    expect(await callNext()).toBe("INVALID_STATE");
    await checkIn("gh");
    expect(await callAndVote()).toBe("gh");
  });

  it("can still vote if it returns before the next call", async () => {
    expect(await callNext()).toBe("gh");
    await checkOut("gh");
    await checkIn("gh");
    expect(await vote("gh")).toMatchObject({ __typename: "CastVoteSuccess" });
  });
});

describe("the call of the next delegation", () => {
  it("calls only one delegation when the request is repeated, and gives the same answer", async () => {
    await checkOut("gh");
    const request = { lastCall: 0, idempotencyKey: `call-${ballotId}` };
    expect([await callNext(request), await callNext(request)]).toEqual(["ke", "ke"]);
    expect(await callNext({ lastCall: 0 })).toBe("STALE_VERSION");
    expect(await callNext({ ...request, lastCall: 1 })).toBe("IDEMPOTENCY_CONFLICT");
    expect(await callNext({ lastCall: 1 })).toBe("ng");
  });

  it.each([
    ["first", "gh", []],
    ["second", "ke", ["gh"]],
  ])("uses the presence at that moment: a check-in that arrives %s", async (place, called, absent) => {
    await checkOut("gh");
    const answers: Promise<unknown>[] = [];
    await withRoundTableLocked(server, roundTable.id, async (mutationWaits) => {
      const steps: (() => Promise<unknown>)[] = [() => checkIn("gh"), () => callNext()];
      if (place === "second") steps.reverse();
      for (const [index, step] of steps.entries()) {
        answers.push(step());
        await mutationWaits(index + 1);
      }
    });
    expect(await Promise.all(answers)).toContain(called);
    expect(await markedAbsent()).toEqual(absent);
  });
});

describe("the turn in a roll-call vote", () => {
  it("is also needed to change a vote, and the chair can give it again", async () => {
    await callAndVote();
    const change = (country: Country, choice: string) => head(country).mutate("changeVote", { ballotId, choice });
    expect(await change("gh", "AGAINST")).toMatchObject({ __typename: "ChangeVoteSuccess" });
    expect(await callNext()).toBe("ke");
    expect(await change("gh", "FOR")).toMatchObject({ code: "NOT_CALLED" });
    expect(await callNext({ delegationId: delegations.get("gh")!.id })).toBe("gh");
    expect(await change("gh", "ABSTAIN")).toMatchObject({ __typename: "ChangeVoteSuccess" });
  });

  it.each([
    ["the chair has called the next delegation", () => callNext()],
    ["the delegation has left", () => checkOut("gh")],
    ["all delegations were called", async () => void (await callNext(), await callNext(), await callNext())],
  ])("is not needed to confirm a vote that was said aloud during it, after %s", async (_what, happen) => {
    expect(await callNext()).toBe("gh");
    const { delegateId } = delegations.get("gh")!.delegates.get("head")!;
    const spoken = { ballotId, delegateId, choice: "FOR" };
    const { readIn } = await chair.mutate("proposeReadIn", spoken, "readIn { id }");
    await happen();
    const secretariat = await conference.as("secretariat");
    const fields = "ballot { tally { for } votes { source } }";
    expect(await secretariat.mutate("confirmReadIn", { readInId: readIn.id }, fields)).toMatchObject({
      ballot: { tally: { for: 1 }, votes: [{ source: "READ_IN" }] },
    });
  });

  it("does not come again while a vote that was said aloud waits for its confirmation, but does if it is rejected", async () => {
    expect(await callNext()).toBe("gh");
    const { delegateId } = delegations.get("gh")!.delegates.get("head")!;
    const { readIn } = await chair.mutate("proposeReadIn", { ballotId, delegateId, choice: "FOR" }, "readIn { id }");
    for (let count = 0; count < 5; count += 1) await callAndVote();
    expect(await callNext()).toBe("INVALID_STATE");
    await chair.mutate("rejectReadIn", { readInId: readIn.id });
    expect(await callNext()).toBe("gh");
    expect(await chair.mutate("proposeReadIn", { ballotId, delegateId, choice: "FOR" })).toMatchObject({
      __typename: "ProposeReadInSuccess",
    });
  });
});
