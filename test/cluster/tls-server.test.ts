// Covers: server/http-server.ts platform/http/
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import type { IncomingMessage, ServerResponse } from "node:http";
import { type AddressInfo, connect, type Socket } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { connect as connectTls } from "node:tls";
import { afterAll, afterEach, describe, expect, it } from "@jest/globals";
import { GracefulStop } from "../../src/platform/http/graceful-stop.js";
import { CONNECTION_INTERVALS } from "../../src/platform/http/limits.js";
import { createHttpServer } from "../../src/server/http-server.js";
import { makeCertificate } from "../support/certificates.js";
import { eventually } from "../support/eventually.js";

const folder = mkdtempSync(join(tmpdir(), "rotunda-tls-"));
const certificate = makeCertificate(folder, "IP:127.0.0.1");
const cleanUps: (() => unknown)[] = [];
afterEach(() => cleanUps.splice(0).forEach((cleanUp) => cleanUp()));
afterAll(() => rmSync(folder, { recursive: true }));

const closed = (socket: Socket): Promise<void> => eventually(() => socket.destroyed);

async function start(maximum: number, headersTimeout = 60_000) {
  const intervals = { ...CONNECTION_INTERVALS, headersTimeout, requestTimeout: 60_000 };
  const { server, connections } = createHttpServer(intervals, maximum, certificate);
  const graceful = new GracefulStop(server, connections);
  await once(server.listen(0, "127.0.0.1"), "listening");
  cleanUps.push(() => server.close());
  const target = { host: "127.0.0.1", port: (server.address() as AddressInfo).port };
  const kept = (socket: Socket): Socket => {
    cleanUps.push(() => socket.destroy());
    return socket.on("error", () => undefined);
  };
  return {
    connections,
    graceful,
    /** Connects and never begins the handshake. */
    silent: async () => {
      const client = kept(connect(target)).resume();
      await once(server, "connection");
      return client;
    },
    send: async (event: "request" | "upgrade" = "request", isPlain = false) => {
      const client = kept(isPlain ? connect(target) : connectTls({ ...target, ca: certificate.cert }));
      const upgrade = event === "upgrade" ? "Connection: upgrade\r\nUpgrade: websocket\r\n" : "";
      client.write(`GET / HTTP/1.1\r\nHost: a\r\n${upgrade}\r\n`);
      const [request, response] = (await once(server, event)) as [IncomingMessage, ServerResponse];
      kept(request.socket);
      return { client, request, response };
    },
  };
}

describe("a server with a certificate", () => {
  it("drops strangers and unfinished handshakes when it is full, but no person and no WebSocket", async () => {
    const { connections, send, silent } = await start(3);
    const webSocket = await send("upgrade");
    expect(connections.size).toBe(0);
    const person = await send();
    connections.assign(person.request.socket, "account");
    const unfinished = await silent();
    const stranger = await send();
    expect(connections.size).toBe(3);
    await send();
    await closed(unfinished);
    await send();
    await closed(stranger.client.resume());
    expect([webSocket, person].map(({ request }) => request.socket.destroyed)).toEqual([false, false]);
    person.client.destroy();
    await eventually(() => connections.size === 2);
  });

  it.each(["", "\x16"])("closes a connection that sends only %j", async (firstByte) => {
    const { connections, silent } = await start(3, 50);
    const client = await silent();
    client.write(firstByte);
    await closed(client);
    await eventually(() => connections.size === 0);
  });

  it("forgets a connection that ends before its first byte", async () => {
    const { connections, silent } = await start(3);
    (await silent()).end();
    (await silent()).resetAndDestroy();
    await eventually(() => connections.size === 0);
  });

  it.each(["HTTPS", "HTTP"])(
    "finishes a running request of %s when it stops, and closes idle connections",
    async (kind) => {
      const { graceful, send, silent } = await start(3);
      const running = await send("request", kind === "HTTP");
      const idle = await silent();
      const stopped = graceful.stop({ idleAtStop: 10, finishRequests: 60_000 });
      await closed(idle);
      running.response.end("finished");
      expect(await text(running.client)).toMatch(/^HTTP\/1.1 200 [^]*finished$/);
      await stopped;
    },
  );
});
