// Covers: platform/http/
import { describe, expect, it } from "@jest/globals";
import { decodeJwt } from "jose";
import { connect } from "node:net";
import { RawSocket } from "../support/raw-requests.js";
import { useServer } from "../support/server.js";

describe("a client that is too slow", () => {
  const server = useServer(
    {},
    {
      headersTimeout: 500,
      requestTimeout: 5_000,
      checkRequests: 100,
      initWait: 3_500, // above the 3 s that graphql-ws waits by default
      checkSockets: 100,
      stalledAfter: 4_000,
      signInWait: 7_000,
    },
  );

  it("gets status 408 after the timeout of the headers, or of the whole request", async () => {
    const start = "POST /graphql HTTP/1.1\r\nHost: x\r\n";
    const [headers, body] = await Promise.all([
      sendSlowly(start, "X-More: y\r\n"),
      sendSlowly(`${start}Content-Type: application/json\r\nContent-Length: 1000\r\n\r\n{`, " "),
    ]);
    const timedOut = expect.stringMatching(/^HTTP\/1.1 408 /);
    expect([headers.answer, body.answer]).toEqual([timedOut, timedOut]);
    expect(headers.milliseconds).toBeGreaterThan(450);
    expect(headers.milliseconds).toBeLessThan(4_900);
    expect(body.milliseconds).toBeGreaterThan(4_900);
  });

  it("has its WebSocket closed with 4408 if it does not send connection_init in time, and with 4401 if it does not sign in", async () => {
    const started = performance.now();
    const [silent, anonymous] = await Promise.all([RawSocket.open(server, { init: false }), RawSocket.open(server)]);
    expect(await silent.closed).toMatchObject({ code: 4408 });
    expect(performance.now() - started).toBeGreaterThan(3_400);
    expect(await anonymous.closed).toMatchObject({ code: 4401, reason: expect.stringContaining("no token") });
    expect(performance.now() - started).toBeGreaterThan(6_900);
  });

  it("has its WebSocket closed if it does not respond to pings", async () => {
    const { token } = await server.administrator();
    const socket = await RawSocket.open(server, { token, autoPong: false });
    expect(await socket.closed).toMatchObject({ code: 1013 });
  });

  it("has its WebSocket closed soon after another process has ended its session", async () => {
    const { token } = await server.administrator();
    const socket = await RawSocket.open(server, { token });
    await server.sql(
      "UPDATE sign_in_session SET ended_at = clock_timestamp(), end_reason = 'CODE_REVOKED' WHERE id = $1",
      [decodeJwt(token!)["sid"]],
    );
    const started = performance.now();
    expect(await socket.closed).toMatchObject({ code: 4401 });
    expect(performance.now() - started).toBeLessThan(10_000); // its token is valid for ten minutes
  });

  /** Sends the beginning of a request, and then `more` ten times a second until the server closes the connection. */
  function sendSlowly(beginning: string, more: string): Promise<{ answer: string; milliseconds: number }> {
    return new Promise((resolve) => {
      const started = performance.now();
      let answer = "";
      const socket = connect(Number(new URL(server.url).port), "127.0.0.1", () => socket.write(beginning));
      const timer = setInterval(() => socket.writable && socket.write(more), 100);
      socket.on("data", (data) => (answer += String(data)));
      socket.on("error", () => undefined);
      socket.on("close", () => {
        clearInterval(timer);
        resolve({ answer, milliseconds: performance.now() - started });
      });
    });
  }
});
