// Covers: event-log/ cli/doctor/redis.ts
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { type AddressInfo, createServer, type Server } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createServer as createTlsServer } from "node:tls";
import { afterEach, describe, expect, it } from "@jest/globals";
import { checkRedis } from "../../src/cli/doctor/redis.js";
import { readConfig } from "../../src/config.js";
import { RedisStreamTransport } from "../../src/event-log/redis-stream-transport.js";
import { createTestDatabase } from "../support/database.mjs";
import { eventually } from "../support/eventually.js";
import { freePort, startServer } from "../support/server-process.js";

const PASSWORD = "the-password-of-redis";

let redis: Server;
afterEach(() => void redis.close());

async function listen(server: Server): Promise<number> {
  redis = server;
  await once(server.listen(0, "127.0.0.1"), "listening");
  return (server.address() as AddressInfo).port;
}

it("a server prints the arguments of a failed Redis command neither in its log nor when it crashes", async () => {
  // A Redis on which AUTH is switched off repeats the arguments in its message.
  const reply = `-ERR unknown command 'auth', with args beginning with: '${PASSWORD}' \r\n`;
  const port = await listen(
    createServer((socket) => socket.on("error", () => undefined).once("data", () => socket.end(reply))),
  );
  const crash = `process.on("SIGUSR2", () => { throw Object.assign(new Error("crash"), { command: { args: ["${PASSWORD}"] } }) })`;
  const database = await createTestDatabase();
  const directory = mkdtempSync(join(tmpdir(), "rotunda-redis-"));
  const server = await startServer({
    NODE_OPTIONS: `--import=data:text/javascript;base64,${btoa(crash)}`,
    REDIS_URL: `redis://:${PASSWORD}@127.0.0.1:${port}`,
    DATABASE_URL: database.url,
    DATA_DIR: directory,
    DEMO: "off",
    PORT: String(await freePort()),
  });
  try {
    await eventually(() => server.output().includes("unknown command 'auth'"), 30_000);
    server.signal("SIGUSR2");
    expect(await server.exited).toBe(1);
    await eventually(() => server.output().includes("Error: crash"));
    expect(server.output()).not.toContain(PASSWORD);
    expect(server.output()).toContain('"command":"auth"');
  } finally {
    server.signal("SIGKILL");
    await server.exited;
    await database.drop();
    rmSync(directory, { recursive: true });
  }
});

it.each([
  ["ok", "+OK"],
  ["error", "-READONLY You can't write against a read only replica."],
])("doctor says %s if Redis answers a write with %s", async (level, reply) => {
  const info = "redis_version:7.0.15\r\nredis_mode:standalone";
  const answer = (name: string): string =>
    name === "info" ? `$${info.length}\r\n${info}` : name === "xadd" ? reply : "+OK";
  const port = await listen(
    createServer((socket) =>
      socket
        .on("error", () => undefined)
        .on("data", (data) => {
          for (const [, name] of String(data).matchAll(/^\*\d+\r\n\$\d+\r\n(\w+)/gm))
            socket.write(`${answer(name!.toLowerCase())}\r\n`);
        }),
    ),
  );
  const findings = [];
  for await (const finding of checkRedis(readConfig({ REDIS_URL: `redis://127.0.0.1:${port}` })))
    findings.push(finding);
  expect(findings).toMatchObject([{ level, message: expect.stringContaining("a stream") }]);
});

describe.each<[string, (url: string) => Promise<{ close(): Promise<void> } | void>]>([
  ["the server", (url) => RedisStreamTransport.open({ url, sign: (text) => text, onError: () => undefined })],
  ["doctor", async (url) => void (await checkRedis(readConfig({ REDIS_URL: url })).next())],
])("with rediss://, %s", (_who, connect) => {
  it.each([
    ["sends the name of the host", "localhost", ["localhost"]],
    ["sends no IP address as a name", "127.0.0.1", []],
  ])("%s", async (_title, host, expected) => {
    const names = new Set<string>();
    // Without a certificate, the handshake ends after the client's first message.
    const server = createTlsServer({
      SNICallback: (name, done) => {
        names.add(name);
        done(null);
      },
    });
    const failed = once(server, "tlsClientError");
    const client = await connect(`rediss://${host}:${await listen(server)}`);
    const [error] = await failed;
    await client?.close();
    expect(error.code).toMatch(/^ERR_SSL_NO_(SHARED|SUITABLE)_/);
    expect([...names]).toEqual(expected);
  });
});
