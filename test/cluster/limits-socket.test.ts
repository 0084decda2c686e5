// Covers: platform/graphql/ platform/http/
import { afterEach, beforeAll, describe, expect, it } from "@jest/globals";
import { once } from "node:events";
import { get } from "node:http";
import { connect, type Socket } from "node:net";
import { buildConference, type TestConference } from "../support/conference.js";
import { errorCodes, RawSocket } from "../support/raw-requests.js";
import { eventually } from "../support/eventually.js";
import { faultsLogged } from "../support/faults.js";
import { metricOf } from "../support/metrics.js";
import { useServer } from "../support/server.js";

const QUERY = { query: "{ __typename }" };
const server = useServer();

/** The server reads all of these pings before it has written the first pong. */
function pingInOnePacket({ ws }: RawSocket, pings: number): void {
  const { _socket: connection } = ws as unknown as { _socket: Socket };
  connection.cork();
  for (let count = 0; count < pings; count += 1) ws.ping();
  connection.uncork();
}

describe("a WebSocket", () => {
  let conference: TestConference;
  let token: string;
  let events: { query: string };
  beforeAll(async () => {
    conference = await buildConference(server, { africanDelegations: 5 });
    token = await tokenOf("head-zm");
    events = {
      query: `subscription { roundTableEvents(roundTableId: "${conference.roundTableIds.get("africa")}") { seq } }`,
    };
  });
  afterEach(() => {
    expect(faultsLogged(server)).toEqual([]);
  });

  /** Signs in again. WebSockets are counted per person, so each test that counts them uses other people. */
  const tokenOf = async (ref: string): Promise<string> => (await conference.as(ref)).token!;

  it("accepts messages of up to 64 KB and is closed with 1009 after a larger one", async () => {
    const socket = await RawSocket.open(server);
    const ofSize = (bytes: number): string =>
      JSON.stringify({ id: "1", type: "subscribe", payload: QUERY }).padEnd(bytes, " ");
    socket.send(ofSize(65_536));
    expect(await socket.until((frame) => frame.id === "1")).toMatchObject({ type: "next" });
    socket.send(ofSize(65_537));
    expect(await socket.closed).toMatchObject({ code: 1009 });
  });

  it("is also closed with 1009 if the larger message arrives in fragments", async () => {
    const socket = await RawSocket.open(server);
    for (let piece = 0; piece < 7; piece += 1) socket.ws.send("x".repeat(10_000), { fin: false });
    expect(await socket.closed).toMatchObject({ code: 1009 });
  });

  it("runs at most 20 operations at the same time", async () => {
    const socket = await RawSocket.open(server, { token });
    for (let id = 1; id <= 20; id += 1) socket.subscribe(String(id), events);
    expect(errorCodes(await socket.execute("21", events))).toEqual(["LIMIT_EXCEEDED"]);
    expect(errorCodes(await socket.execute("22", QUERY))).toEqual(["LIMIT_EXCEEDED"]);
    expect(socket.frames.filter((frame) => frame.type === "error")).toHaveLength(2);
    socket.send({ id: "7", type: "complete" });
    expect((await socket.execute("23", QUERY)).data).toEqual({ __typename: "Query" });
    await socket.close();
  });

  it("is closed with 4429 when the same person opens a sixth one; WebSockets of other people do not count", async () => {
    const own = await tokenOf("head-ke");
    const sockets: RawSocket[] = [];
    for (let count = 0; count < 5; count += 1) sockets.push(await RawSocket.open(server, { token: own }));
    const others = [await RawSocket.open(server, { token: await tokenOf("head-ng") }), await RawSocket.open(server)];
    const result = async (some: readonly RawSocket[], id: string): Promise<void> => {
      for (const socket of some) expect((await socket.execute(id, QUERY)).data).toEqual({ __typename: "Query" });
    };
    await result(sockets, "five");
    sockets.push(await RawSocket.open(server, { token: own }));
    expect(await sockets.shift()!.closed).toEqual({
      code: 4429,
      reason: "You opened another socket; this was the oldest.",
    });
    await result([...sockets, ...others], "six");
    for (const socket of [...sockets, ...others]) await socket.close();
  });

  it("is closed with 4429 when a sixth one opens, even if older ones do not react to their close frames", async () => {
    const own = await tokenOf("head-gh");
    const sockets: RawSocket[] = [];
    for (let count = 0; count < 3; count += 1) {
      const socket = await RawSocket.open(server, { token: own });
      socket.ws.pause(); // never replies to the close frame
      sockets.push(socket);
    }
    for (let count = 0; count < 6; count += 1) sockets.push(await RawSocket.open(server, { token: own }));
    expect(await sockets[3]!.closed).toMatchObject({ code: 4429 });
    for (const socket of sockets) socket.ws.terminate();
  });

  it("counts for the same person, whichever session its token belongs to", async () => {
    const tokens = [await tokenOf("head-tz"), await tokenOf("head-tz")];
    const sockets: RawSocket[] = [];
    for (let count = 0; count < 6; count += 1) sockets.push(await RawSocket.open(server, { token: tokens[count % 2] }));
    expect(await sockets[0]!.closed).toMatchObject({ code: 4429 });
    for (const socket of sockets.slice(1)) await socket.close();
  });

  it("accepts 150 messages at once and is closed with 4429 after more", async () => {
    const socket = await RawSocket.open(server); // sends the first message
    for (let count = 2; count <= 150; count += 1) socket.send({ type: "ping", payload: { count } });
    await socket.until((frame) => (frame.payload as { count?: number } | undefined)?.count === 150);
    expect(socket.isOpen).toBe(true);
    for (let count = 0; count < 50; count += 1) socket.send({ type: "ping" });
    expect(await socket.closed).toEqual({ code: 4429, reason: "Too many messages on this socket." });
  });

  it("counts pings of the WebSocket protocol as messages", async () => {
    const socket = await RawSocket.open(server);
    pingInOnePacket(socket, 140);
    expect((await socket.execute("1", QUERY)).data).toEqual({ __typename: "Query" });
    pingInOnePacket(socket, 50);
    expect(await socket.closed).toMatchObject({ code: 4429 });

    const flooding = await RawSocket.open(server, { init: false });
    pingInOnePacket(flooding, 300);
    expect(await flooding.closed).toMatchObject({ code: 4429 });
  });

  it("is closed with 4400 after a binary frame or a message that the protocol does not allow", async () => {
    const frames = [
      Buffer.from(JSON.stringify({ type: "ping" })),
      "no json",
      "[]",
      "null",
      '{"type":"nothing"}',
      '{"type":"connection_ack"}',
      '{"type":"next","id":"1","payload":{}}',
      '{"type":"error","id":"1","payload":[]}',
      '{"type":"subscribe","id":"1"}',
      '{"type":"subscribe","id":"1","payload":{"query":5}}',
      '{"type":"subscribe","payload":{"query":"{__typename}"}}',
      '{"type":"subscribe","id":"1","payload":{"query":"{__typename}","variables":"x"}}',
    ];
    for (const frame of frames) {
      const socket = await RawSocket.open(server);
      socket.send(frame);
      expect([String(frame), (await socket.closed).code]).toEqual([String(frame), 4400]);
    }
  });

  it("is closed with 1007 after bytes that are not UTF-8", async () => {
    const socket = await RawSocket.open(server);
    socket.ws.send(Buffer.from([0x7b, 0xff, 0xfe]), { binary: false });
    expect(await socket.closed).toMatchObject({ code: 1007 });
  });

  it("supports no other protocol than graphql-transport-ws", async () => {
    const socket = await RawSocket.open(server, { protocols: [], init: false });
    expect(await socket.closed).toMatchObject({ code: 4406 });
    await expect(RawSocket.open(server, { protocols: ["graphql-ws"], init: false })).rejects.toThrow("subprotocol");
  });

  it("is rejected with 404 at any other path than /graphql", async () => {
    await expect(RawSocket.open({ url: server.url.replace("/graphql", "/other") })).rejects.toThrow("404");
  });

  it("is never compressed", async () => {
    const socket = await RawSocket.open(server, { perMessageDeflate: true });
    expect(socket.ws.extensions).toBe("");
    await socket.close();
  });

  it("is closed without a reason if the reason is too long for a close frame", async () => {
    const socket = await RawSocket.open(server, { token });
    const id = "x".repeat(1_000);
    socket.subscribe(id, events);
    socket.subscribe(id, events);
    expect(await socket.closed).toEqual({ code: 4409, reason: "" });
  });

  it("is closed with 4401 and not acknowledged if its token is invalid", async () => {
    const socket = await RawSocket.open(server, { token: "some.token.or-other" });
    expect(await socket.closed).toMatchObject({ code: 4401, reason: expect.stringContaining("does not work") });
    expect(socket.texts).toEqual([]);
  });
});

describe("a server with ALLOWED_ORIGINS and MAX_SOCKETS", () => {
  const small = useServer({ ALLOWED_ORIGINS: "https://board.example, https://other.example", MAX_SOCKETS: "3" });
  const allClosed = (): Promise<void> => eventually(async () => (await metricOf(small, "ws_connections")) === 0);

  it("rejects foreign origins with 403, and accepts its own, the configured ones and clients without an origin", async () => {
    const own = new URL(small.url).origin;
    for (const origin of [own, "https://board.example", "https://other.example", undefined]) {
      const socket = await RawSocket.open(small, origin === undefined ? {} : { origin });
      expect([origin, (await socket.execute("1", QUERY)).data]).toEqual([origin, { __typename: "Query" }]);
      await socket.close();
      await allClosed();
    }
    const foreign = [
      "https://evil.example",
      "null",
      "http://127.0.0.1:1",
      "https://board.example.evil.example",
      "http://board.example",
      "https://BOARD.example/",
      `${own}.evil.example`,
    ];
    for (const origin of foreign) await expect(RawSocket.open(small, { origin })).rejects.toThrow("403");
  });

  it("closes the oldest WebSocket that is not signed in if there are more than MAX_SOCKETS", async () => {
    const { token } = await small.administrator();
    const silent = await RawSocket.open(small, { init: false });
    const signedIn = await RawSocket.open(small, { token });
    const anonymous = await RawSocket.open(small);
    const newest = await RawSocket.open(small, { token });
    expect(await silent.closed).toMatchObject({ code: 1013, reason: expect.stringContaining("no room") });
    const next = await RawSocket.open(small);
    expect(await anonymous.closed).toMatchObject({ code: 1013 });
    for (const socket of [signedIn, newest, next])
      expect((await socket.execute("1", QUERY)).data).toEqual({ __typename: "Query" });
    for (const socket of [signedIn, newest, next]) await socket.close();
    await allClosed();
  });

  it("rejects a WebSocket with 503 if the people of all others are signed in, until one of them is closed", async () => {
    const { token } = await small.administrator();
    const sockets: RawSocket[] = [];
    for (let count = 0; count < 3; count += 1) sockets.push(await RawSocket.open(small, { token }));
    await expect(RawSocket.open(small, { token })).rejects.toThrow("503");
    await sockets.pop()!.close();
    await eventually(async () => (await metricOf(small, "ws_connections")) === 2);
    sockets.push(await RawSocket.open(small, { token }));
    for (const socket of sockets) await socket.close();
    await allClosed();
  });

  it("still serves HTTP requests while more idle connections are open than MAX_SOCKETS", async () => {
    const idle = Array.from({ length: 10 }, () => connect(Number(new URL(small.url).port), "127.0.0.1"));
    for (const one of idle) one.on("error", () => undefined);
    await Promise.all(idle.map((one) => once(one, "connect")));
    const [response] = await once(get(small.url.replace("/graphql", "/healthz"), { agent: false }), "response");
    expect(response.statusCode).toBe(200);
    response.resume();
    await eventually(() => idle.filter((one) => one.closed).length >= 7);
    for (const one of idle) one.destroy();
  });

  it("closes a WebSocket with 1013, so that clients try again, if it cannot check the token at the moment", async () => {
    const { token } = await small.administrator();
    await small.sql("ALTER TABLE sign_in_session RENAME TO away");
    const socket = await RawSocket.open(small, { token });
    await small.sql("ALTER TABLE away RENAME TO sign_in_session");
    expect(await socket.closed).toMatchObject({ code: 1013, reason: expect.stringContaining("could not check") });
    await allClosed();
  });
});
