import { afterEach, beforeEach, describe, expect, it, jest } from "@jest/globals";
import { Client, type ExecutionResult, gql, subscriptionExchange } from "urql";
import { createCache } from "../../clients/web/src/live/cache.js";
import { RoundTableEventsDocument } from "../../clients/web/src/api/generated/events.js";

const QUORUM = {
  __typename: "QuorumState",
  baseCount: 20,
  requiredCount: 11,
  withoutVoteCount: 0,
  margin: 1,
  isMet: true,
};
const ROUND_TABLE = gql`
  query Room($id: ID!) {
    roundTable(id: $id) {
      id
      presentCount
      quorum {
        presentCount
        margin
        isMet
      }
      presidingOfficer {
        id
        displayName
      }
    }
  }
`;
const BALLOT = gql`
  query Ballot($id: ID!) {
    ballot(id: $id) {
      id
      state
      outlook
      turnout {
        voted
        eligible
        present
      }
      tally {
        for
        against
        abstain
      }
      eligibleDelegations {
        id
        delegation {
          id
        }
        hasVoted
        vote {
          choice
        }
      }
    }
  }
`;
const EXTEND = gql`
  mutation Extend {
    extendBallot(input: { ballotId: "b1", seconds: 60 }) {
      ... on ExtendBallotSuccess {
        ballot {
          id
          state
          turnout {
            voted
            eligible
            present
          }
        }
      }
    }
  }
`;
const delegation = (id: string) => ({ __typename: "Delegation", id });
const voter = (id: string, choice: string | null) => ({
  __typename: "EligibleDelegation",
  id: `b1.${id}`,
  delegation: delegation(id),
  callOrder: null,
  hasVoted: choice !== null,
  wasPresentAtOpen: true,
  admittedAt: null,
  vote: choice === null ? null : { __typename: "Vote", choice },
});
const turnout = (voted: number) => ({ __typename: "Turnout", voted, eligible: 15, present: 12 });
const tally = (yes: number) => ({ __typename: "Tally", for: yes, against: 0, abstain: 0 });

/** A client with the cache of the web app, test data for queries and a method to receive events. */
function createTestClient({ roundTableDelay = 0 } = {}) {
  let feed: ((result: ExecutionResult) => void) | undefined;
  const client = new Client({
    url: "http://127.0.0.1/",
    exchanges: [
      createCache(),
      subscriptionExchange({
        enableAllOperations: true,
        forwardSubscription: ({ query }) => ({
          subscribe: (sink) => {
            if (/^subscription /m.test(query!)) feed = (result) => sink.next(result);
            else
              setTimeout(
                () => (sink.next({ data: responseTo(query!) }), sink.complete()),
                query?.includes("roundTable(") ? roundTableDelay : 0,
              );
            return { unsubscribe: () => undefined };
          },
        }),
      }),
    ],
  });
  const roundTable = {
    roundTable: {
      __typename: "RoundTable",
      id: "t1",
      presentCount: 12,
      quorum: { ...QUORUM, presentCount: 12 },
      presidingOfficer: { __typename: "Participation", id: "p1", displayName: "The chair" },
    },
  };
  const ballot = {
    ballot: {
      __typename: "Ballot",
      id: "b1",
      state: "OPEN",
      outlook: "OPEN",
      turnout: turnout(2),
      tally: tally(2),
      eligibleDelegations: [voter("d1", "FOR"), voter("d2", "FOR"), voter("d3", null), voter("d4", null)],
    },
  };
  const responseTo = (query: string): object => {
    if (query.startsWith("mutation")) return { extendBallot: { __typename: "ExtendBallotSuccess", ...ballot } };
    return query.includes("roundTable(") ? roundTable : ballot;
  };
  client
    .subscription(RoundTableEventsDocument, { roundTableId: "t1", withOutlook: true, withVoters: true })
    .subscribe(() => undefined);
  const loadRoundTable = () => client.query(ROUND_TABLE, { id: "t1" }, { requestPolicy: "network-only" }).toPromise();
  const loadBallot = () => client.query(BALLOT, { id: "b1" }, { requestPolicy: "network-only" }).toPromise();
  return {
    loadRoundTable,
    loadBallot,
    extendBallot: () => client.mutation(EXTEND, {}).toPromise(),
    load: () => loadRoundTable().then(loadBallot),
    receive: (event: object) => feed!({ data: { roundTableEvents: event } } as ExecutionResult),
    roundTable: () => client.readQuery<any>(ROUND_TABLE, { id: "t1" })?.data.roundTable,
    ballot: () => client.readQuery<any>(BALLOT, { id: "b1" })?.data.ballot,
  };
}
const cast = (voted: number, yes: number | null, of: object | null) => ({
  __typename: "VoteCastEvent",
  ballot: { __typename: "Ballot", id: "b1", outlook: "OPEN" },
  turnout: turnout(voted),
  tally: yes === null ? null : tally(yes),
  eligibleDelegation: of,
});

describe("the cache of the web app", () => {
  // Fails if Graphcache warns that it had to guess which fragment applies. Its other warnings are expected: in
  // development builds it also warns about fields of fragments that are missing from the data.
  const warned = jest.spyOn(console, "warn").mockImplementation(() => undefined);
  beforeEach(() => void warned.mockClear());
  afterEach(() => expect(warned.mock.calls.map(String).filter((one) => one.includes("Heuristic"))).toEqual([]));

  it("stores turnout, tally and voter from a vote", async () => {
    const { load, receive, ballot } = createTestClient();
    await load();
    receive(cast(3, 3, voter("d3", "FOR")));
    expect(ballot()).toMatchObject({ turnout: { voted: 3 }, tally: { for: 3 } });
    expect(ballot().eligibleDelegations.map(({ hasVoted, vote }: any) => [hasVoted, vote?.choice])).toEqual([
      [true, "FOR"],
      [true, "FOR"],
      [true, "FOR"],
      [false, undefined],
    ]);
  });

  it("ignores the turnout and tally of an older event", async () => {
    const { load, receive, ballot } = createTestClient();
    await load();
    receive(cast(4, 4, voter("d4", "FOR")));
    receive(cast(3, 3, voter("d3", "FOR")));
    expect(ballot()).toMatchObject({ turnout: { voted: 4 }, tally: { for: 4 } });
    expect(ballot().eligibleDelegations.every(({ hasVoted }: any) => hasVoted)).toBe(true);
  });

  it("stores a changed vote, which does not change the turnout", async () => {
    const { load, receive, ballot } = createTestClient();
    await load();
    receive({ ...cast(2, 1, voter("d2", "AGAINST")), __typename: "VoteChangedEvent" });
    expect(ballot()).toMatchObject({ turnout: { voted: 2 }, tally: { for: 1 } });
    expect(ballot().eligibleDelegations[1].vote.choice).toBe("AGAINST");
  });

  it("keeps its tally when an event has none", async () => {
    const { load, receive, ballot } = createTestClient();
    await load();
    receive(cast(3, null, null));
    expect(ballot()).toMatchObject({ turnout: { voted: 3 }, tally: { for: 2 } });
  });

  it("stores the voters of votes whose events were dropped", async () => {
    const { load, receive, ballot } = createTestClient();
    await load();
    receive({ ...cast(4, 2, voter("d4", "AGAINST")), voters: [voter("d3", "ABSTAIN"), voter("d4", "AGAINST")] });
    expect(
      ballot()
        .eligibleDelegations.slice(2)
        .map(({ vote }: any) => vote.choice),
    ).toEqual(["ABSTAIN", "AGAINST"]);
  });

  it.each(["first", "repeated"])("keeps votes that arrive before the older response of a %s query", async (query) => {
    const { load, loadBallot, receive, ballot } = createTestClient();
    if (query === "repeated") await load();
    await Promise.resolve(); // urql subscribes in a microtask
    const loading = loadBallot();
    receive({ ...cast(4, 4, voter("d4", "FOR")), voters: [voter("d3", "FOR"), voter("d4", "FOR")] });
    await loading;
    expect(ballot()).toMatchObject({ turnout: { voted: 4 }, tally: { for: 4 } });
    expect(ballot().eligibleDelegations.map(({ hasVoted }: any) => hasVoted)).toEqual([true, true, true, true]);
  });

  it("keeps a change of the round table that arrives before an older response", async () => {
    const { load, loadRoundTable, receive, roundTable } = createTestClient();
    await load();
    const loading = loadRoundTable();
    receive({ __typename: "QuorumLostEvent", quorum: { ...QUORUM, presentCount: 10, margin: -1, isMet: false } });
    await loading;
    expect(roundTable()).toMatchObject({ presentCount: 10, quorum: { isMet: false } });
  });

  it("keeps events that arrive before the older response of a mutation", async () => {
    const { load, extendBallot, receive, ballot } = createTestClient();
    await load();
    const sending = extendBallot();
    receive(cast(3, 3, voter("d3", "FOR")));
    receive({ __typename: "BallotAnnulledEvent", ballot: { __typename: "Ballot", id: "b1", state: "ANNULLED" } });
    await sending;
    expect(ballot()).toMatchObject({ state: "ANNULLED", turnout: { voted: 3 } });
    await extendBallot();
    expect(ballot().state).toBe("OPEN"); // This response is newer than the events.
  });

  it("prefers the response of a query that was sent after an event, also while an earlier query runs", async () => {
    const { load, loadRoundTable, loadBallot, receive, ballot } = createTestClient({ roundTableDelay: 20 });
    await load();
    const slow = loadRoundTable();
    receive({ __typename: "BallotAnnulledEvent", ballot: { __typename: "Ballot", id: "b1", state: "ANNULLED" } });
    await loadBallot();
    await slow;
    expect(ballot().state).toBe("OPEN");
  });

  it("stores presence, quorum and the presiding officer", async () => {
    const { load, receive, roundTable } = createTestClient();
    await load();
    const quorum = { ...QUORUM, presentCount: 10, margin: -1, isMet: false };
    receive({ __typename: "QuorumLostEvent", quorum });
    expect(roundTable()).toMatchObject({ presentCount: 10, quorum: { presentCount: 10, isMet: false } });
    receive({
      __typename: "DelegateCheckedInEvent",
      seat: { __typename: "Seat", id: "s1", isPresent: true },
      presentCount: 11,
      quorum: { ...quorum, presentCount: 11, margin: 0, isMet: true },
    });
    expect(roundTable()).toMatchObject({ presentCount: 11, quorum: { presentCount: 11, isMet: true } });
    const officer = { __typename: "Participation", id: "p2", displayName: "The vice-chair" };
    receive({ __typename: "ChairTakenEvent", presidingOfficer: officer });
    expect(roundTable().presidingOfficer).toMatchObject({ id: "p2", displayName: "The vice-chair" });
  });

  it("keeps the names that one country has at two conferences", async () => {
    const country = (name: string) => ({ __typename: "Country", code: "SZ", name });
    const viewer = {
      __typename: "Viewer",
      id: "v1",
      participations: ["Swaziland", "Eswatini"].map((name) => ({
        __typename: "Participation",
        id: name,
        delegation: { ...delegation(`d ${name}`), country: country(name) },
      })),
    };
    const client = new Client({
      url: "http://127.0.0.1/",
      exchanges: [
        createCache(),
        subscriptionExchange({
          enableAllOperations: true,
          forwardSubscription: () => ({
            subscribe: (sink) => {
              setTimeout(() => (sink.next({ data: { viewer } }), sink.complete()), 0);
              return { unsubscribe: () => undefined };
            },
          }),
        }),
      ],
    });
    const query = gql`
      query Names {
        viewer {
          id
          participations {
            id
            delegation {
              id
              country {
                code
                name(locale: EN)
              }
            }
          }
        }
      }
    `;
    await client.query(query, {}).toPromise();
    const { participations } = client.readQuery<any>(query, {})!.data.viewer;
    expect(participations.map((one: any) => one.delegation.country.name)).toEqual(["Swaziland", "Eswatini"]);
  });
});
