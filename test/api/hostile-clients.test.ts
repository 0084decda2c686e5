import { randomUUID } from "node:crypto";
import { beforeAll, describe, expect, it } from "@jest/globals";
import { decodeJwt, SignJWT } from "jose";
import { connect, type Socket } from "node:net";
import { buildConference, type TestConference } from "../support/conference.js";
import { eventually } from "../support/eventually.js";
import { bearer, errorCodes, post, RawSocket } from "../support/raw-requests.js";
import { type Waits, withLock } from "../support/round-table-lock.js";
import { signingKeyOf, useServer } from "../support/server.js";

const QUERY = { query: "{ __typename }" };
const REFRESH = { query: 'mutation { refreshSession(input: { refreshToken: "wrong" }) { __typename } }' };
const server = useServer();

describe("the token of a session that has ended", () => {
  let conference: TestConference;
  beforeAll(async () => {
    conference = await buildConference(server);
  });
  const tokenOf = async (ref: string): Promise<string> => (await conference.as(ref)).token!;
  const endSession = (token: string): Promise<unknown> =>
    server.sql("UPDATE sign_in_session SET ended_at = clock_timestamp(), end_reason = 'SIGNED_OUT' WHERE id = $1", [
      decodeJwt(token)["sid"],
    ]);

  it("closes no WebSockets of its owner", async () => {
    const [token, ended] = [await tokenOf("head-zm"), await tokenOf("head-zm")];
    await endSession(ended);
    const own = [await RawSocket.open(server, { token }), await RawSocket.open(server, { token })];
    const others = await Promise.all(Array.from({ length: 8 }, () => RawSocket.open(server, { token: ended })));
    for (const other of others) expect(await other.closed).toMatchObject({ code: 4401 });
    own.push(await RawSocket.open(server, { token }));
    for (const socket of own) expect((await socket.execute("1", QUERY)).data).toBeDefined();
    for (const socket of own) await socket.close();
  });

  it("gets 401 without waiting for the requests of its owner, and also if it has ended while a request waited", async () => {
    const [token, ended] = [await tokenOf("head-ke"), await tokenOf("head-ke")];
    await endSession(ended);
    const responses: string[] = [];
    const send = async (name: string, sender: string, body: object): Promise<void> => {
      const { status } = await post(server, JSON.stringify(body), bearer(sender));
      responses.push(`${name} ${status}`);
    };
    let requests: Promise<void>[] = [];
    await whileRefreshesAreBlocked(async (refreshesWait) => {
      requests = Array.from({ length: 4 }, () => send("running", token, REFRESH));
      await refreshesWait(4);
      requests.push(send("waiting", token, QUERY));
      await send("ended", ended, QUERY);
      await endSession(token);
    });
    await Promise.all(requests);
    expect(responses[0]).toBe("ended 401");
    expect(responses.slice(1).sort()).toEqual([...Array<string>(4).fill("running 200"), "waiting 401"]);
  });
});

describe("a person whose token has expired", () => {
  it("gets 401 and can refresh the session while other requests from the same address wait", async () => {
    const valid = (await server.administrator()).token!;
    const expired = await new SignJWT({ ...decodeJwt(valid), exp: Math.floor(Date.now() / 1_000) - 3_600 })
      .setProtectedHeader({ alg: "EdDSA", typ: "at+jwt" })
      .sign(signingKeyOf(server));
    const responses: string[] = [];
    const send = async (name: string, body: object, headers: Record<string, string> = {}): Promise<void> => {
      const { status } = await post(server, JSON.stringify(body), headers);
      responses.push(`${name} ${status}`);
    };
    let others: Promise<void>[] = [];
    await whileRefreshesAreBlocked(async (refreshesWait) => {
      others = Array.from({ length: 8 }, () => send("other", REFRESH));
      await refreshesWait(8);
      others.push(send("other", QUERY));
      await send("expired", QUERY, bearer(expired));
      await send("refresh", QUERY, { "x-expired-token": expired });
    });
    await Promise.all(others);
    expect(responses).toEqual(["expired 401", "refresh 200", ...Array<string>(9).fill("other 200")]);
  });

  it("signs in through the queue of expired tokens, and not through that of the session", async () => {
    const valid = (await server.administrator()).token!;
    const expired = await new SignJWT({ ...decodeJwt(valid), exp: Math.floor(Date.now() / 1_000) - 3_600 })
      .setProtectedHeader({ alg: "EdDSA", typ: "at+jwt" })
      .sign(signingKeyOf(server));
    const responses: string[] = [];
    const send = async (name: string, body: object, headers: Record<string, string>): Promise<void> => {
      const { status } = await post(server, JSON.stringify(body), headers);
      responses.push(`${name} ${status}`);
    };
    let sent: Promise<void>[] = [];
    await whileRefreshesAreBlocked(async (refreshesWait) => {
      sent = Array.from({ length: 4 }, () => send("refresh", REFRESH, bearer(expired)));
      await refreshesWait(4);
      sent.push(send("behind them", QUERY, { "x-expired-token": expired }));
      await send("owner", QUERY, bearer(valid));
    });
    await Promise.all(sent);
    expect(responses.toSorted()).toEqual(["behind them 200", "owner 200", ...Array<string>(4).fill("refresh 200")]);
    expect(responses[0]).toBe("owner 200");
  });
});

describe("one connection", () => {
  it("is closed if it sends many requests without waiting for the responses", async () => {
    const body = JSON.stringify(REFRESH);
    const request = `POST /graphql HTTP/1.1\r\nHost: x\r\nContent-Type: application/json\r\nContent-Length: ${body.length}\r\n`;
    const socket = connectTo();
    let text = "";
    socket.on("data", (data) => (text += String(data)));
    socket.write(`${request}\r\n${body}`.repeat(20) + `${request}Connection: close\r\n\r\n${body}`);
    await eventually(() => socket.readableEnded || socket.closed);
    socket.destroy();
    expect(text.split("HTTP/1.1 200").length - 1).toBeLessThanOrEqual(2);
  });

  it("runs at most 2 operations before signing in, and cancelling them makes room only once", async () => {
    const socket = await RawSocket.open(server);
    await whileRefreshesAreBlocked(async (refreshesWait) => {
      for (const [first, second, third] of [
        ["1", "2", "3"],
        ["4", "5", "6"],
      ] as const) {
        for (const id of [first, second]) socket.subscribe(id, REFRESH);
        expect(errorCodes(await socket.execute(third, REFRESH))).toEqual(["LIMIT_EXCEEDED"]);
        for (const id of [first, second]) socket.send({ id, type: "complete" });
      }
      await refreshesWait(4);
      expect(errorCodes(await socket.execute("7", REFRESH))).toEqual(["LIMIT_EXCEEDED"]);
    });
    await eventually(async () => (await socket.execute(randomUUID(), REFRESH)).data !== undefined);
    await socket.close();
  });

  it.each([
    ["to a wrong path", "/other", "Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ=="],
    ["without a key", "/graphql", "Sec-WebSocket-Version: 13"],
  ])("is closed after an upgrade request %s, even if the client does not close it", async (_, path, headers) => {
    const socket = connectTo();
    socket.write(`GET ${path} HTTP/1.1\r\nHost: x\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n${headers}\r\n\r\n`);
    socket.resume();
    // A connection that the server has closed completely, and not only for its own data, rejects further data.
    await eventually(() => {
      if (socket.readableEnded) socket.write("x");
      return socket.errored !== null;
    });
  });
});

/** Opens a connection that stays open when the server ends its side. */
function connectTo(): Socket {
  const { port } = new URL(server.url);
  const socket = connect({ port: Number(port), host: "127.0.0.1", allowHalfOpen: true });
  socket.on("error", () => undefined);
  return socket;
}

/** Blocks `refreshSession` while the work runs, so that such requests stay unanswered. */
function whileRefreshesAreBlocked(work: (refreshesWait: Waits) => Promise<void>): Promise<void> {
  return withLock(server, "LOCK TABLE refresh_token IN ACCESS EXCLUSIVE MODE", [], work);
}
