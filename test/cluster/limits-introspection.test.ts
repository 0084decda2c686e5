// Covers: platform/graphql/ platform/http/
import { readFileSync } from "node:fs";
import { afterAll, beforeAll, describe, expect, it } from "@jest/globals";
import { getIntrospectionQuery } from "graphql";
import { buildConference } from "../support/conference.js";
import { bearer, errorCodes, type ExecuteOperation, overHttp, overWebSocket, post } from "../support/raw-requests.js";
import { problemsIn } from "../support/response-check.js";
import { openServer, type OpenServer, useServer } from "../support/server.js";

const shared = useServer();

const INTROSPECTION_QUERIES = [
  getIntrospectionQuery(),
  "{ __schema { queryType { name } } }",
  '{ __type(name: "Ballot") { name } }',
  '{ a: __type(name: "Ballot") { ...T } } fragment T on __Type { kind }',
  '{ ...Q } fragment Q on Query { __type(name: "Ballot") { name } }',
];

const MISTAKES = [
  "{ viewr { id } }",
  "{ viewer { displayNam } }",
  '{ ballot(i: "x") { id } }',
  "query ($x: VoteChoise) { __typename }",
  "{ viewer { ... on Balot { id } } }",
  'mutation { castVote(input: { ballotId: "x", choice: FORR }) { __typename } }',
  'mutation { castVote(input: { ballotId: "x", choice: FOR, mode: SECRET, clientMutationID: "x" }) { __typename } }',
  "{ viewer @skipp(if: true) { id } }",
  'mutation { castVote(input: { ballotId: "x", choice: FOR }) { ballot { id } } }',
  "subscription { roundTableEvents(roundTable: 1) { seq } }",
  // Without a required field, a required argument and a selection, and with a value of another type.
  'mutation { castVote(input: { ballotId: "x" }) { __typename } }',
  "{ ballot { id } }",
  "{ viewer }",
  "query ($x: String) { ballot(id: $x) { id } }",
  // So long that its message is cut.
  `mutation ($${"x".repeat(430)}: String) { castVote(input: $${"x".repeat(430)}) { __typename } }`,
];

const VARIABLE_MISTAKES = [
  { input: { ballotId: "x", choice: "FORR" } },
  { input: { ballotId: "x", choise: "FOR" } },
  { input: {} },
  {},
];

describe("a server in production", () => {
  let server: OpenServer;
  let transports: [string, ExecuteOperation][];
  beforeAll(async () => {
    // In production a server creates no keys, so this one uses those of the shared server.
    server = await openServer({ NODE_ENV: "production", KEY_DIR: shared.keyDir });
    transports = [
      ["HTTP", overHttp(server)],
      ["WebSocket", overWebSocket(server)],
    ];
  }, 60_000);
  afterAll(() => server.close());

  it("does not serve the schema as a file", async () => {
    expect((await fetch(new URL("/schema.graphql", server.url))).status).toBe(404);
  });

  it("rejects introspection in every form", async () => {
    for (const query of INTROSPECTION_QUERIES) {
      for (const [name, execute] of transports) {
        const reply = await execute({ query });
        expect([name, query, reply.data]).toEqual([name, query, undefined]);
        expect(errorCodes(reply)).toContain("GRAPHQL_VALIDATION_FAILED");
        expect(reply.text).toContain("introspection has been disabled");
      }
    }
  });

  it("still returns __typename", async () => {
    for (const [, execute] of transports)
      expect((await execute({ query: "{ __typename }" })).data).toEqual({ __typename: "Query" });
  });

  it("names nothing in its errors that the client has not sent", async () => {
    const castVote = "mutation ($input: CastVoteInput!) { castVote(input: $input) { __typename } }";
    const payloads = [
      ...MISTAKES.map((query) => ({ query })),
      ...VARIABLE_MISTAKES.map((variables) => ({ query: castVote, variables })),
    ];
    for (const payload of payloads) {
      for (const [name, execute] of transports) {
        const reply = await execute(payload);
        const messages = (reply.errors ?? []).map(({ message }) => message);
        const sent = new Set(JSON.stringify(payload).match(/\w+/g));
        const names = messages
          .flatMap((text) => text.match(/"[^"]*"/g) ?? [])
          .flatMap((text) => text.match(/\w+/g) ?? []);
        expect([name, payload, names.filter((word) => !sent.has(word))]).toEqual([name, payload, []]);
        expect(messages.join()).not.toMatch(/^$|Did you mean/);
        expect(errorCodes(reply)).not.toContain("INTERNAL_SERVER_ERROR");
      }
    }
  });

  it("reveals the input of a failed request neither to the client nor in the log", async () => {
    const conference = await buildConference(server, { africanDelegations: 1 });
    const chair = await conference.as("facilitator-africa");
    const { data } = await chair.run("Room", { roundTableId: conference.roundTableIds.get("africa") });
    const recommendationId = data.roundTable.agendaItems[0].recommendations[0].id as string;
    const query = "mutation ($input: PostCommentInput!) { postComment(input: $input) { __typename } }";
    const variables = { input: { recommendationId, body: "CANARY-888" } };
    const before = server.logged.length;
    await server.sql("ALTER TABLE comment RENAME COLUMN body TO text_of_it");
    const { status, text } = await post(server, JSON.stringify({ query, variables }), bearer(chair.token));
    await server.sql("ALTER TABLE comment RENAME COLUMN text_of_it TO body");
    expect(problemsIn(status, text, { secrets: ["CANARY-888", "text_of_it"], internalAllowed: true })).toEqual([]);
    const { errors } = JSON.parse(text) as { errors: [{ extensions: { code: string; errorId: string } }] };
    expect(errors[0].extensions.code).toBe("INTERNAL_SERVER_ERROR");
    const logged = server.logged.slice(before).join("\n");
    expect(logged).toContain(errors[0].extensions.errorId);
    expect(logged).toContain("INSERT INTO");
    expect(logged).not.toContain("CANARY-888");
  });
});

describe("a server outside of production", () => {
  /** The published schema also has what only servers with demo data offer. */
  const demo = useServer({ DEMO: "on" });

  it("serves the schema as a file that clients can cache", async () => {
    const url = new URL("/schema.graphql", demo.url);
    const published = readFileSync(new URL("../../schema/schema.graphql", import.meta.url), "utf8");
    const response = await fetch(url);
    expect(response.headers.get("content-type")).toBe("text/plain; charset=utf-8");
    expect(published.endsWith(await response.text())).toBe(true);
    const again = await fetch(url, { headers: { "if-none-match": response.headers.get("etag")! } });
    expect([again.status, await again.text()]).toEqual([304, ""]);
    expect((await fetch(url, { method: "POST" })).status).toBe(404);
  });

  it("allows introspection and suggests names, so the tests above check for the right texts", async () => {
    for (const execute of [overHttp(shared), overWebSocket(shared)]) {
      expect((await execute({ query: "{ viewr { id } }" })).text).toContain('Did you mean \\"viewer\\"?');
      expect((await execute({ query: '{ __type(name: "Ballot") { name } }' })).data).toEqual({
        __type: { name: "Ballot" },
      });
    }
  });
});
