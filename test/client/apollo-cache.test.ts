import { afterEach, expect, it, jest } from "@jest/globals";
import { possibleTypes, typePolicies } from "../../clients/sdk/schema-types.js";

// Apollo Client warns only in development, and reads this when it is loaded.
Object.assign(globalThis, { __DEV__: true });
const { gql, InMemoryCache } = await import("@apollo/client");

afterEach(() => void jest.restoreAllMocks());

it("with the SDK's settings, an event updates the fields that it selects in Apollo's cache and keeps the others", () => {
  const cache = new InMemoryCache({ possibleTypes, typePolicies });
  const ballot = (tally: object) => ({ __typename: "Ballot", id: "1", tally: { __typename: "Tally", ...tally } });
  const query = gql('{ ballot(id: "1") { id tally { for against } } }');
  cache.writeQuery({ query, data: { ballot: ballot({ for: 1, against: 5 }) } });
  cache.write({
    dataId: "ROOT_SUBSCRIPTION",
    query: gql("subscription { roundTableEvents { ... on BallotEvent { ballot { id tally { for } } } } }"),
    result: { roundTableEvents: { __typename: "VoteCastEvent", ballot: ballot({ for: 2 }) } },
  });
  expect(cache.readQuery({ query })).toEqual({ ballot: ballot({ for: 2, against: 5 }) });
});

it("with the SDK's settings, an event replaces the one before it without a warning", () => {
  const warn = jest.spyOn(console, "warn");
  const cache = new InMemoryCache({ possibleTypes, typePolicies });
  const query = gql("subscription { roundTableEvents { ... on VoteEvent { seq } } }");
  for (const event of [{ __typename: "VoteCastEvent", seq: 1 }, { __typename: "BallotClosedEvent" }])
    cache.write({ dataId: "ROOT_SUBSCRIPTION", query, result: { roundTableEvents: event } });
  expect(cache.extract()["ROOT_SUBSCRIPTION"]?.["roundTableEvents"]).toEqual({ __typename: "BallotClosedEvent" });
  expect(warn).not.toHaveBeenCalled();
});

it("with the SDK's settings, a list that shrinks replaces the one before it without a warning", () => {
  const warn = jest.spyOn(console, "warn");
  const cache = new InMemoryCache({ possibleTypes, typePolicies });
  const live = gql(`subscription { liveMyRoundTable(conferenceId: "1") {
    myVotes { ballotId choice } roundTable { id openBallots { id } } } }`);
  const list = gql("{ roundTables { id } }");
  const write = (id: string, ballotIds: string[]): void => {
    const myVotes = ballotIds.map((ballotId) => ({ __typename: "MyVote", ballotId, choice: "FOR" }));
    const roundTable = {
      __typename: "RoundTable",
      id,
      openBallots: ballotIds.map((id) => ({ __typename: "Ballot", id })),
    };
    const result = { liveMyRoundTable: { __typename: "MyRoundTable", myVotes, roundTable } };
    cache.write({ dataId: "ROOT_SUBSCRIPTION", query: live, result });
    cache.writeQuery({ query: list, data: { roundTables: ballotIds.map((id) => ({ __typename: "RoundTable", id })) } });
    expect(cache.extract()["ROOT_SUBSCRIPTION"]).toMatchObject({
      'liveMyRoundTable({"conferenceId":"1"})': { myVotes, roundTable: { __ref: `RoundTable:${id}` } },
    });
  };
  write("region", ["a", "b"]);
  write("region", ["b"]);
  write("plenary", []);
  expect(warn).not.toHaveBeenCalled();
});
