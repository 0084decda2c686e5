// Covers: platform/http/ domain/feed/
import { once } from "node:events";
import { type IncomingMessage, request } from "node:http";
import { beforeAll, describe, expect, it } from "@jest/globals";
import { Client as Urql, fetchExchange } from "@urql/core";
import type { Client, Watch } from "../support/client.js";
import { buildConference, type TestConference } from "../support/conference.js";
import { eventually } from "../support/eventually.js";
import { keepAccess } from "../support/keep-access.js";
import { metricOf } from "../support/metrics.js";
import { openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { bearer, post, RawSocket } from "../support/raw-requests.js";
import { useServer } from "../support/server.js";

const EVENTS = `subscription E($id: ID!, $after: String) {
  roundTableEvents(roundTableId: $id, after: $after) { __typename ... on CommentPostedEvent { comment { body } } } }`;
const STREAM = { accept: "text/event-stream" };
const codesOf = (watch: Watch): string[] => watch.messages.flatMap(({ errors }) => errors?.[0].extensions.code ?? []);

describe("a subscription over server-sent events", () => {
  const server = useServer({ MAX_SOCKETS: "24" }, { checkSockets: 100, stalledAfter: 500 });
  let conference: TestConference;
  let roundTable: OpenRoundTable;
  beforeAll(async () => {
    conference = await buildConference(server);
    roundTable = await openRoundTable(conference);
  });

  const fromNow = async (client: Client) => {
    const { id } = roundTable;
    const { data } = await client.send("query($id: ID!) { roundTable(id: $id) { liveCursor } }", { id });
    return { id, after: data.roundTable.liveCursor as string };
  };
  const comment = (body: string) =>
    roundTable.chair.execute("PostComment", { recommendationId: roundTable.recommendationId, body });
  const metric = (name: string) => metricOf(server, name);
  const allClosed = () => eventually(async () => (await metric("ws_connections")) === 0);
  const openRaw = async (client: Client, query: string, variables: object): Promise<IncomingMessage> => {
    const headers = { ...STREAM, ...bearer(client.token), "content-type": "application/json" };
    const sent = request(server.url, { method: "POST", headers, agent: false }).end(
      JSON.stringify({ query, variables }),
    );
    return ((await once(sent, "response"))[0] as IncomingMessage).on("error", () => undefined);
  };

  it("sends the same messages as a WebSocket, from one execution, and resumes from a cursor", async () => {
    const head = await conference.as("head-ke");
    const variables = await fromNow(head);
    const [socket, stream] = [head.subscribe(EVENTS, variables), head.stream(EVENTS, variables)];
    await eventually(async () => (await metric("subscriptions_active")) === 2);
    const executions = (await metric("live_executions_total"))!;
    const bodies = ["one", "two\n\nevent: complete\ndata: \u2028x", "ثلاثة"];
    for (const body of bodies) await comment(body);
    await Promise.all([socket.until(3), stream.until(3)]);
    expect(stream.messages).toEqual(socket.messages);
    expect(await metric("live_executions_total")).toBe(executions + 3);
    const resumed = head.stream(EVENTS, { ...variables, after: stream.messages[0].extensions.live.cursor });
    await resumed.until(2);
    expect(resumed.messages).toEqual(socket.messages.slice(1));
    for (const watch of [socket, stream, resumed]) watch.stop();
    await allClosed();
    expect(await metric("subscriptions_active")).toBe(0);
  });

  it("serves urql, whose queries still get JSON, and queries of the client of graphql-sse", async () => {
    const { chair } = roundTable;
    const fetchOptions = { headers: bearer(chair.token) };
    const urql = new Urql({ url: server.url, exchanges: [fetchExchange], fetchSubscriptions: true, fetchOptions });
    const received: unknown[] = [];
    const { unsubscribe } = urql
      .subscription(EVENTS, await fromNow(chair))
      .subscribe(({ data }) => received.push(data));
    await comment("for urql");
    await eventually(() => received.length > 0);
    unsubscribe();
    expect(received[0]).toMatchObject({ roundTableEvents: { comment: { body: "for urql" } } });
    const query = JSON.stringify({ query: "query subscription { __typename }" });
    const { text } = await post(server, query, { accept: "application/json, text/event-stream" });
    expect(JSON.parse(text)).toEqual({ data: { __typename: "Query" } });
    const streamed = chair.stream("{ __typename }");
    expect([await streamed.ended, streamed.messages]).toEqual([null, [{ data: { __typename: "Query" } }]]);
  });

  it("can be started with GET, and sends comments while nothing happens", async () => {
    const variables = JSON.stringify({ id: roundTable.id });
    const url = `${server.url}?${new URLSearchParams({ query: EVENTS, variables }).toString()}`;
    const response = await fetch(url, { headers: { ...STREAM, ...bearer(roundTable.chair.token) } });
    let text = "";
    for await (const chunk of response.body!) if ((text += Buffer.from(chunk).toString()).length >= 9) break;
    expect(text).toMatch(/^(:\n\n){3}/);
  });

  it.each([
    ["NOT_FOUND", EVENTS, { id: "00000000-0000-4000-8000-000000000000" }],
    ["BAD_USER_INPUT", EVENTS, { after: "wrong" }],
    ["BAD_USER_INPUT", EVENTS, { after: 5 }],
    ["GRAPHQL_VALIDATION_FAILED", "subscription { nothing }", {}],
    ["LIMIT_EXCEEDED", EVENTS.replace("__typename", "seq ".repeat(1_000)), {}],
  ])("is refused with %s", async (code, query, variables) => {
    const watch = roundTable.chair.stream(query, { id: roundTable.id, ...variables });
    expect([await watch.ended, codesOf(watch)]).toEqual([null, [code]]);
  });

  it.each([undefined, "wrong"])("gets status 401 with the token %s", async (token) => {
    const body = JSON.stringify({ query: EVENTS, variables: { id: roundTable.id } });
    const { status, text } = await post(server, body, { ...STREAM, ...bearer(token) });
    expect([status, JSON.parse(text).errors[0].extensions.code]).toEqual([401, "UNAUTHENTICATED"]);
  });

  it("may not be larger than on a WebSocket, although the secretariat may send larger requests", async () => {
    const { token } = await conference.as("secretariat");
    const body = JSON.stringify({ query: EVENTS, variables: { id: "unknown", padding: "x".repeat(70_000) } });
    const { status, text } = await post(server, body, { ...STREAM, ...bearer(token) });
    expect([status, text]).toEqual([413, expect.stringContaining('"limit":65536')]);
    const either = { accept: "application/json, text/event-stream" };
    expect((await post(server, body, { ...either, ...bearer(token) })).status).toBe(400);
  });

  it("ends with the admission, before the event that ends it", async () => {
    const [secretariat, rapporteur] = [await conference.as("secretariat"), await conference.as("rapporteur-africa")];
    await keepAccess(server, rapporteur);
    const watch = rapporteur.stream(EVENTS, await fromNow(rapporteur));
    await comment("before");
    await watch.until(1);
    const { id } = roundTable;
    const { data } = await secretariat.send("query($id: ID!) { roundTable(id: $id) { appointments { id role } } }", {
      id,
    });
    const appointmentId = data.roundTable.appointments.find(({ role }: any) => role === "RAPPORTEUR").id;
    await secretariat.mutate("endAppointment", { appointmentId });
    await comment("afterwards");
    expect([await watch.ended, watch.messages.length, codesOf(watch)]).toEqual([null, 2, ["REVOKED"]]);
  });

  it("ends with the session, also if another node has ended it", async () => {
    const head = await conference.as("head-ng");
    const watch = head.stream(EVENTS, await fromNow(head));
    await comment("before");
    await watch.until(1);
    const { sid } = JSON.parse(Buffer.from(head.token!.split(".")[1]!, "base64url").toString());
    await server.sql("UPDATE sign_in_session SET ended_at = now(), end_reason = 'CODE_REVOKED' WHERE id = $1", [sid]);
    expect([await watch.ended, codesOf(watch)]).toEqual([null, ["UNAUTHENTICATED"]]);
  });

  it("counts toward MAX_SOCKETS together with WebSockets", async () => {
    await allClosed();
    const people = await Promise.all(
      ["head-ke", "head-zm", "secretariat", "facilitator-africa", "facilitator-plenary"].map((ref) =>
        conference.as(ref),
      ),
    );
    const streams: IncomingMessage[] = [];
    for (let index = 0; index < 23; index += 1)
      streams.push(await openRaw(people[index % 4]!, EVENTS, { id: roundTable.id }));
    const sockets = [await RawSocket.open(server, { token: people[0]!.token })];
    expect(await metric("ws_connections")).toBe(24);
    // The person with the most streams gives way, down to as many as a person may have sockets.
    for (let index = 0; index < 3; index += 1) {
      sockets.push(await RawSocket.open(server, { token: people[4]!.token }));
      expect(await metric("ws_connections")).toBe(24);
    }
    await expect(RawSocket.open(server, { token: people[4]!.token })).rejects.toThrow("503");
    expect((await openRaw(people[3]!, EVENTS, { id: roundTable.id })).statusCode).toBe(503);
    for (const stream of streams) stream.destroy();
    for (const socket of sockets) await socket.close();
  });

  it("is closed if the client stops reading, which then resumes without a gap", async () => {
    const head = await conference.as("head-ke");
    const variables = await fromNow(head);
    // 8 MB are more than the operating system buffers.
    const bodies = Array.from({ length: 9 }, (_, index) => `${"b".repeat(5_000)}${index}: body`).join(" ");
    const query = EVENTS.replace("{ body }", `{ body ${bodies} }`);
    const stalled = (await openRaw(head, query, variables)).pause();
    const closedBefore = await metric("ws_closed_slow_total");
    for (let index = 0; index < 100; index += 1) await comment(`${index} ${"x".repeat(4_000)}`);
    await eventually(async () => (await metric("ws_closed_slow_total")) !== closedBefore);
    let text = "";
    await new Promise((resolve) =>
      stalled
        .on("data", (chunk) => (text += chunk))
        .on("close", resolve)
        .resume(),
    );
    const first = [...text.matchAll(/^data: (.+)\n\n/gm)].map(([, json]) => JSON.parse(json!));
    expect(first.length).toBeLessThan(100);
    const rest = head.stream(EVENTS, { ...variables, after: first.at(-1).extensions.live.cursor });
    await rest.until(100 - first.length);
    rest.stop();
    const numbers = [...first, ...rest.messages].map(({ data }) => parseInt(data.roundTableEvents.comment.body));
    expect(numbers).toEqual([...Array(100).keys()]);
  });
});
