import { randomUUID } from "node:crypto";
import { connect } from "node:net";
import { beforeAll, describe, expect, it } from "@jest/globals";
import { buildConference } from "../support/conference.js";
import { eventually } from "../support/eventually.js";
import { openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { bearer, overWebSocket, post, RawSocket } from "../support/raw-requests.js";
import { linesWith, type LogLine, waitForLine } from "../support/request-log.js";
import { withLock } from "../support/round-table-lock.js";
import { useServer } from "../support/server.js";

const server = useServer();
let roundTable: OpenRoundTable;
let token: string;

beforeAll(async () => {
  roundTable = await openRoundTable(await buildConference(server, { africanDelegations: 1 }));
  token = roundTable.chair.token!;
});

const get = (path: string, init: RequestInit = {}): Promise<Response> => fetch(new URL(path, server.url), init);
const lineOf = ({ headers }: { headers: Headers }): Promise<LogLine> =>
  waitForLine(server, { msg: "request", requestId: headers.get("x-request-id") });
const send = async (query: string, headers = bearer(token)): Promise<LogLine> =>
  lineOf(await post(server, JSON.stringify({ query }), headers));
const newName = (): string => `Test${randomUUID().replaceAll("-", "")}`;
const unknownCheckIn = `{ checkIn(input: { roundTableId: "${randomUUID()}" }) { __typename } }`;

/** Returns the values of all series of a metric, by the text of their labels. */
async function series(name: string): Promise<Map<string, number>> {
  const text = await (await get("/metrics")).text();
  const found = text.matchAll(new RegExp(`^${name}{(.*)} (\\S+)$`, "gm"));
  return new Map([...found].map(([, labels, value]) => [labels!, Number(value)]));
}

describe("the request log", () => {
  it("has one line for a request, with the id of the response and nothing about the client", async () => {
    const line = await send("query Time { serverTime }", { ...bearer(token), "x-request-id": "of-the-proxy" });
    expect(line).toEqual({
      level: 30,
      msg: "request",
      time: expect.any(Number),
      pid: expect.any(Number),
      hostname: expect.any(String),
      requestId: expect.stringMatching(/^[\da-f-]{36}$/),
      durationMs: expect.any(Number),
      outcome: "ok",
      transport: "http",
      method: "POST",
      route: "/graphql",
      status: 200,
      operationType: "query",
      operationName: "Time",
    });
    expect(linesWith(server, { requestId: line["requestId"] })).toHaveLength(1);
  });

  it("tells domain errors, GraphQL errors and HTTP errors apart", async () => {
    const lines = [
      await send(`mutation ${unknownCheckIn}`),
      await send("{ viewer { __typename } }", {}),
      await send("{ nothing }"),
      await send("{ serverTime }", bearer("expired")),
      await lineOf(await post(server, "{")),
      await lineOf(await get("/slides/1/en")),
    ];
    expect(lines.map(({ status, outcome, code, operationName }) => [status, outcome, code, operationName])).toEqual([
      [200, "domain_error", "NOT_FOUND", "checkIn"],
      [200, "graphql_error", "UNAUTHENTICATED", "viewer"],
      [400, "graphql_error", "GRAPHQL_VALIDATION_FAILED", undefined],
      [401, "graphql_error", "UNAUTHENTICATED", undefined],
      [400, "http_error", undefined, undefined],
      [401, "http_error", "UNAUTHENTICATED", undefined],
    ]);
  });

  it("leads from the id of a request to the line of its unexpected error", async () => {
    await server.sql("ALTER TABLE comment ADD CONSTRAINT planted CHECK (false) NOT VALID");
    const { errorId, code } = await send(
      `mutation { postComment(input: { recommendationId: "${roundTable.recommendationId}", body: "x" }) { __typename } }`,
    ).finally(() => server.sql("ALTER TABLE comment DROP CONSTRAINT planted"));
    expect(code).toBe("INTERNAL_SERVER_ERROR");
    expect(linesWith(server, { errorId, level: 50 })[0]!["err"].message).toContain("planted");
    await server.sql("ALTER TABLE calendar_feed RENAME TO planted");
    const response = await get(`/calendar/${"x".repeat(32)}.ics`).finally(() =>
      server.sql("ALTER TABLE planted RENAME TO calendar_feed"),
    );
    const line = await lineOf(response);
    expect(line).toMatchObject({ status: 500, outcome: "http_error", errorId: expect.any(String) });
    expect(linesWith(server, { errorId: line["errorId"], level: 50 })).toHaveLength(1);
  });

  it("shows the form of a path, but no path, no query string and at most 64 characters of a name", async () => {
    const secret = "s3cret".padEnd(32, "x");
    const paths = [`/calendar/${secret}.ics`, `/calendar/${secret}`];
    const routes = [];
    for (const path of [...paths, `/graphql?query={${secret}}`]) routes.push((await lineOf(await get(path)))["route"]);
    expect(routes).toEqual(["/calendar/{secret}.ics", undefined, "/graphql"]);
    expect((await send(`query ${"N".repeat(5_000)} { serverTime }`))["operationName"]).toBe("N".repeat(64));
    expect(server.logged.join()).not.toContain("s3cret");
    expect(await (await get("/metrics")).text()).not.toMatch(/s3cret|NNN/);
  });

  it("has health checks and metrics only at the level debug", async () => {
    for (const route of ["/healthz", "/readyz", "/metrics"])
      expect(await lineOf(await get(route))).toMatchObject({ route, level: 20 });
  });

  it("has one line for each operation over WebSocket", async () => {
    const socket = await RawSocket.open(server, { token });
    const events = (id: string): string => `{ roundTableEvents(roundTableId: "${id}") { __typename } }`;
    const cases = [
      ["query", "{ serverTime }", "ok", undefined],
      ["mutation", unknownCheckIn, "domain_error", "NOT_FOUND"],
      ["subscription", events(roundTable.id), "ok", undefined],
      ["subscription", events(randomUUID()), "graphql_error", "NOT_FOUND"],
    ].map((one) => [newName(), ...one]);
    for (const [operationName, operationType, selection, outcome, code] of cases) {
      socket.subscribe(operationName!, { query: `${operationType} ${operationName} ${selection}` });
      await waitForLine(server, { transport: "websocket", operationName, operationType, outcome, code });
    }
    socket.subscribe("invalid", { query: "{" });
    await waitForLine(server, { transport: "websocket", code: "GRAPHQL_PARSE_FAILED" });
    await socket.close();
    await waitForLine(server, { route: "/graphql", status: 101 });
    await expect(RawSocket.open(server, { origin: "https://other.example" })).rejects.toThrow("403");
    await waitForLine(server, { route: "/graphql", status: 403 });
    for (const [operationName] of cases) expect(linesWith(server, { operationName })).toHaveLength(1);
  });

  it("shows that a client has left, also with requests that wait behind each other", async () => {
    const socket = await RawSocket.open(server, { token });
    const logged = server.logged.length;
    const count = (fields: LogLine): number => linesWith({ logged: server.logged.slice(logged) }, fields).length;
    // Whether the server rejects this operation before or after it is cancelled, there is a line.
    socket.subscribe("cancelled", { query: "{" });
    socket.send({ id: "cancelled", type: "complete" });
    await eventually(() => count({ transport: "websocket" }) === 1);
    const query = "{ conferences { __typename } }";
    const headers = `Host: x\r\nAuthorization: Bearer ${token}\r\nContent-Type: application/json`;
    await withLock(server, "LOCK TABLE conference", [], async () => {
      const request = `GET /graphql?query=${encodeURIComponent(query)} HTTP/1.1\r\n${headers}\r\n\r\n`;
      connect(Number(new URL(server.url).port), "127.0.0.1")
        .end(request.repeat(2))
        .resume();
      // Four operations of a person run, and the others wait in the queue.
      for (const id of "123456") socket.subscribe(id, { query });
      await socket.close();
      await eventually(() => count({ outcome: "client_gone", status: 499, route: "/graphql" }) === 2);
      await eventually(() => count({ transport: "websocket" }) === 7);
    });
    expect(linesWith(server, { transport: "websocket" }).at(-1)).toMatchObject({ outcome: "client_gone" });
  });

  it.each([
    'castSecretVote(input: { ballotId: "", optionId: "" })',
    'answerPoll(input: { pollId: "", choices: [0] })',
    'askQuestion(input: { presentationId: "", text: "Why?", isNamed: false })',
    'supportQuestion(input: { questionId: "" })',
    'withdrawQuestion(input: { questionId: "" })',
    'withdrawQuestionSupport(input: { questionId: "" })',
    'requestBilateralMeeting(input: { delegationId: "" })',
    'answerBilateralRequest(input: { delegationId: "", isAccepted: true })',
    'withdrawBilateralRequest(input: { delegationId: "" })',
  ])("hides the name and the domain error of %s", async (field) => {
    const query = `mutation KenyaAgainst { ...F } fragment F on Mutation { alias: ${field} { __typename } }`;
    await overWebSocket(server, token)({ query });
    const line = await send(query);
    expect([line["operationName"], line["outcome"], line["code"]]).toEqual([
      "(confidential)",
      "domain_error",
      undefined,
    ]);
    await send(query.replace("__typename", "invalid"));
    expect(server.logged.join()).not.toContain("Kenya");
  });
});

it("logs and counts failed sign-ins with the address, but not expired access tokens", async () => {
  const before = await series("rotunda_failed_sign_ins_total");
  const from = { "x-forwarded-for": "192.0.2.34" };
  const wrongToken = "rotunda_wr0ng";
  await send('mutation { signIn(input: { accessCode: "wr0ng" }) { __typename } }', from);
  await send("{ serverTime }", { ...from, ...bearer("expired") });
  await send("{ serverTime }", { ...from, ...bearer(wrongToken) });
  await get("/slides/1/en", { headers: { ...from, ...bearer(wrongToken) } });
  await RawSocket.open(server, { token: wrongToken, headers: from });
  const lines = linesWith(server, { msg: "sign-in failed", clientAddress: "192.0.2.34" });
  expect(lines.map((line) => line["signInMethod"])).toEqual(["access_code", "api_token", "api_token", "api_token"]);
  expect(server.logged.join()).not.toContain("wr0ng");
  const after = await series("rotunda_failed_sign_ins_total");
  expect([...after].map(([labels, value]) => value - before.get(labels)!)).toEqual([1, 0, 0, 3]);
});

it("measures HTTP requests and operations, with labels that clients cannot choose", async () => {
  const read = async (): Promise<number[]> => {
    const requests = await series("http_server_request_duration_seconds_count");
    const operations = await series("rotunda_graphql_operations_total");
    return [
      requests.get('http_request_method="POST",http_route="/graphql",http_response_status_code="200"') ?? 0,
      requests.get('http_request_method="_OTHER",http_route="",http_response_status_code="404"') ?? 0,
      operations.get('type="mutation",outcome="domain_error",code="NOT_FOUND"') ?? 0,
    ];
  };
  const before = await read();
  await send(`mutation ${unknownCheckIn}`);
  await overWebSocket(server, token)({ query: `mutation ${unknownCheckIn}` });
  for (const method of ["PURGE", "MKCOL", "LOCK"]) await lineOf(await get(`/${newName()}`, { method }));
  expect((await read()).map((value, index) => value - before[index]!)).toEqual([1, 3, 2]);
  // Only the request for the metrics is active.
  const active = async (): Promise<number[]> => [...(await series("http_server_active_requests")).values()];
  await eventually(async () => (await active()).filter((value) => value !== 0).join() === "1");
});
