import { afterEach, beforeAll, describe, expect, it } from "@jest/globals";
import type { Client, Watch } from "../support/client.js";
import { openBallot, openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { castSecretVote, optionsOf } from "../support/secret-ballots.js";
import { useServer } from "../support/server.js";
import { signInViewers, type Viewers } from "../support/viewers.js";

const OWN_EVENTS = `subscription Own($id: ID!, $after: String) { myBallotEvents(roundTableId: $id, after: $after) {
  __typename ballot { myVote { choice } } ... on VoteEvent { tally { for } } } }`;

describe("the own delegation in a ballot", () => {
  const server = useServer();
  let viewers: Viewers;
  let roundTable: OpenRoundTable;
  let ballotId: string;
  beforeAll(async () => {
    viewers = await signInViewers(server, { africanDelegations: 3 });
    roundTable = await openRoundTable(viewers.conference);
  });
  afterEach(() => roundTable.chair.mutate("cancelBallot", { ballotId, reason: "The test is over." }));

  const cursor = async (): Promise<string> =>
    (await roundTable.chair.send(`{ roundTable(id: "${roundTable.id}") { liveCursor } }`)).data.roundTable.liveCursor;
  const follow = async (client: Client, after?: string): Promise<Watch> =>
    client.subscribe(OWN_EVENTS, { id: roundTable.id, after: after ?? (await cursor()) });
  const eventsOf = ({ messages }: Watch): any[] => messages.map(({ data }) => data.myBallotEvents);
  const vote = (country: string, choice: string, mutation = "castVote", fields?: string): Promise<any> =>
    roundTable.heads.get(`head-${country}`)!.mutate(mutation, { ballotId, choice }, fields);

  it("has events for its own votes only, which show a colleague no hidden tally", async () => {
    const start = await cursor();
    const watch = await follow(viewers.as.alternate);
    ballotId = await openBallot(roundTable, { tallyVisibility: "HIDDEN" });
    await vote("ke", "FOR");
    await vote("zm", "AGAINST");
    await watch.until(1);
    await vote("ng", "FOR");
    await vote("zm", "ABSTAIN", "changeVote");
    await watch.until(2);
    expect(eventsOf(watch)).toEqual([
      { __typename: "VoteCastEvent", ballot: { myVote: { choice: "AGAINST" } }, tally: null },
      { __typename: "VoteChangedEvent", ballot: { myVote: { choice: "ABSTAIN" } }, tally: null },
    ]);
    watch.stop();
    // Without subscribers, the server reads the events from the database.
    const resumed = await follow(viewers.as.adviser, start);
    await resumed.until(2);
    expect(eventsOf(resumed).map(({ __typename }) => __typename)).toEqual(["VoteCastEvent", "VoteChangedEvent"]);
    resumed.stop();
  });

  it("tells only the delegation whether its head cast the vote", async () => {
    ballotId = await openBallot(roundTable);
    const isByHead = async (client: Client): Promise<boolean | null> =>
      (await client.send(`{ ballot(id: "${ballotId}") { isMyVoteByHead } }`)).data.ballot.isMyVoteByHead;
    const { alternate } = viewers.as;
    expect(await isByHead(alternate)).toBeNull();
    await alternate.mutate("checkIn", { roundTableId: roundTable.id });
    const cast = await alternate.mutate("castVote", { ballotId, choice: "FOR" }, "ballot { isMyVoteByHead }");
    expect(cast.ballot.isMyVoteByHead).toBe(false);
    await vote("zm", "AGAINST", "changeVote");
    const readers = [alternate, roundTable.chair, roundTable.heads.get("head-ke")!];
    expect(await Promise.all(readers.map(isByHead))).toEqual([true, null, null]);
    await alternate.mutate("checkOut", { roundTableId: roundTable.id });
  });

  it("has no event for a secret vote, and one for an objection", async () => {
    const watch = await follow(viewers.as.alternate);
    ballotId = await openBallot(roundTable, { mode: "SECRET" });
    const { delegate } = viewers.as;
    const cast = await castSecretVote(delegate, ballotId, (await optionsOf(delegate, ballotId)).FOR);
    expect(cast.__typename).toBe("CastSecretVoteSuccess");
    await roundTable.chair.mutate("cancelBallot", { ballotId, reason: "By consensus instead." });
    ballotId = await openBallot(roundTable, { mode: "CONSENSUS" });
    await delegate.mutate("objectToConsensus", { ballotId });
    await watch.until(1);
    expect(eventsOf(watch)).toMatchObject([{ __typename: "ConsensusObjectedEvent" }]);
    watch.stop();
  });

  it.each(["facilitator", "observer", "delegate of another region"] as const)(
    "does not exist for the %s",
    async (who) => {
      const watch = await follow(viewers.as[who]);
      await watch.ended;
      expect(watch.messages).toMatchObject([{ errors: [{ extensions: { code: "NOT_FOUND" } }] }]);
    },
  );

  it("is eligible, and finds in the response to a vote what a query returns", async () => {
    ballotId = await openBallot(roundTable);
    const myVote = "myVote { id choice castAt source delegation { id } }";
    const query = async (client: Client, fields: string): Promise<object> =>
      (await client.send(`{ ballot(id: "${ballotId}") { ${fields} } }`)).data.ballot;
    expect(await query(viewers.as.adviser, "isEligible")).toEqual({ isEligible: true });
    expect(await query(viewers.as.facilitator, "isEligible")).toEqual({ isEligible: false });
    for (const [choice, mutation] of [
      ["FOR", "castVote"],
      ["AGAINST", "changeVote"],
    ] as const) {
      const { ballot } = await vote("zm", choice, mutation, `ballot { ${myVote} }`);
      expect(ballot.myVote.choice).toBe(choice);
      expect(ballot).toEqual(await query(viewers.as.alternate, myVote));
    }
  });

  it("has no more events for a person who has left it and stays vice-chair", async () => {
    const { secretariat, adviser } = viewers.as;
    const own = `{ viewer { participations { id delegation { delegates { id participation { id } } } } } }`;
    const [{ id: participationId, delegation }] = (await adviser.send(own)).data.viewer.participations;
    const delegateId = delegation.delegates.find((one: any) => one.participation.id === participationId).id;
    await secretariat.mutate("appoint", { roundTableId: roundTable.id, participationId, role: "VICE_CHAIR" });
    ballotId = await openBallot(roundTable, { tallyVisibility: "HIDDEN" });
    const watch = await follow(adviser);
    await vote("zm", "FOR");
    await watch.until(1);
    const withdrawn = await secretariat.mutate("withdrawDelegate", { delegateId });
    expect(withdrawn).toEqual({ __typename: "WithdrawDelegateSuccess" });
    await vote("zm", "AGAINST", "changeVote");
    expect(await watch.ended).toMatchObject([{ extensions: { code: "REVOKED" } }]);
    expect(watch.messages).toHaveLength(1);
  });
});
