import { beforeAll, describe, expect, it } from "@jest/globals";
import type { Client } from "../support/client.js";
import { buildConference, type TestConference } from "../support/conference.js";
import { overWebSocket } from "../support/raw-requests.js";
import { useServer } from "../support/server.js";

describe("the rows that one operation loads", () => {
  const server = useServer();
  let conference: TestConference;
  let head: Client;
  let secretariat: Client;
  beforeAll(async () => {
    conference = await buildConference(server, { africanDelegations: 190 });
    head = await conference.as("head-zm");
    secretariat = await conference.as("secretariat");
  }, 60_000);

  it.each([
    [
      "the decisions of a conference",
      "conferences(first: 1) { edges { node { roundTables { agendaItems { recommendations { symbol ballots { question decision { outcome } } } } } } } }",
    ],
    [
      "large pages that are nearly empty",
      "conferences(first: 100) { edges { node { roundTables { agendaItems { recommendations { comments(first: 100) { edges { node { body } } } } } } } } }",
    ],
    [
      "many short lists inside each other",
      "viewer { participations { conference { roundTables { agendaItems { recommendations { versions { paragraphs { texts { text } } } } } } } } }",
    ],
  ])("only count if they exist: %s", async (_title, selection) => {
    const overHttp = await head.send(`{ ${selection} }`);
    expect(overHttp.errors).toBeUndefined();
    expect(JSON.stringify(overHttp.data)).toContain('"recommendations":[{');
    const socket = await overWebSocket(server, head.token)({ query: `{ ${selection} }` });
    expect(socket.errors).toBeUndefined();
  });

  const delegations = (inner: string): string =>
    `conferences { edges { node { delegations { delegates { participation { conference { ${inner} } } } } } } }`;
  it.each([
    // Each of them would load 36,000 rows or more.
    ["the same list for each delegation", delegations("delegations { id credentials }")],
    ["a page for each delegation", delegations("participants(first: 100) { edges { node { id displayName } } }")],
    [
      "many fields and lists in each row",
      delegations(
        "delegations { id kind mayVote country { code name } region { name } delegates { id } credentialDecisions { id } votingRightRecords { id } }",
      ),
    ],
    [
      "the same selection under several aliases",
      Array.from({ length: 9 }, (_, index) => `a${index}: ${delegations("roundTables { seats { id } }")}`).join(" "),
    ],
  ])("are limited: %s", async (_title, selection) => {
    const { errors } = await secretariat.send(`{ ${selection} }`);
    expect(errors![0]!.extensions).toMatchObject({ code: "LIMIT_EXCEEDED", limit: 10_000 });
  });

  it("are limited in the same way on a WebSocket", async () => {
    const { errors } = await overWebSocket(server, head.token)({ query: `{ ${delegations("delegations { id }")} }` });
    expect(errors![0]!.extensions).toEqual({ code: "LIMIT_EXCEEDED", limit: 10_000 });
  });

  it("may be as many as a full plenary needs", async () => {
    const result = await (
      await conference.as("facilitator-plenary")
    ).run("Room", { roundTableId: conference.roundTableIds.get("plenary") });
    expect(result.errors).toBeUndefined();
    expect(result.data.roundTable.seats).toHaveLength(192);
  });
});
