import { once } from "node:events";
import { createServer, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { expect, it } from "@jest/globals";
import { GracefulStop } from "../../src/platform/http/graceful-stop.js";
import { HttpConnections } from "../../src/platform/http/http-connections.js";
import { isListening, KeepAliveConnection } from "../support/keep-alive.js";

/** Longer than a test may take. */
const NEVER = 600_000;

async function start(respond: (response: ServerResponse) => void) {
  const server = createServer({ keepAliveTimeout: NEVER }, (_request, response) => respond(response));
  const http = new GracefulStop(server, new HttpConnections(server, 100));
  await once(server.listen(0, "127.0.0.1"), "listening");
  const { port } = server.address() as AddressInfo;
  return { http, port, connection: await KeepAliveConnection.open(port) };
}

it("answers a request that arrives on an idle connection just after the stop, and closes the connection", async () => {
  const { http, port, connection } = await start((response) => response.end("done"));
  await connection.send("GET /first");
  const stopped = http.stop({ idleAtStop: NEVER, finishRequests: NEVER });
  expect(await isListening(port)).toBe(false);
  connection.socket.write("GET /second HTTP/1.1\r\nHost: localhost\r\n\r\n");
  expect((await connection.closed).match(/Connection: [\w-]+|done/g)).toEqual([
    "Connection: keep-alive",
    "done",
    "Connection: close",
    "done",
  ]);
  await stopped;
});

it("closes an idle connection, but lets a slow client finish its download", async () => {
  const file = Buffer.alloc(32 * 1024 * 1024, "x"); // more than the buffers of the system hold
  const { http, port, connection } = await start((response) => response.end(response.req.url === "/file" ? file : ""));
  const idle = await KeepAliveConnection.open(port);
  await idle.send("GET /");
  connection.socket.once("data", () => connection.socket.pause());
  await connection.send("GET /file");
  const stopped = http.stop({ idleAtStop: 10, finishRequests: NEVER });
  await idle.closed;
  connection.socket.resume();
  expect((await connection.closed).split("\r\n\r\n")[1]!.length).toBe(file.length);
  await stopped;
});

it("responds with UNAVAILABLE to a request that takes too long", async () => {
  const { http, connection } = await start(() => undefined);
  await connection.beginPost("/", {});
  await http.stop({ idleAtStop: 10, finishRequests: 50 });
  expect(await connection.closed).toMatch(/^HTTP\/1.1 503 [^]*Connection: close[^]*"code":"UNAVAILABLE"/);
});
