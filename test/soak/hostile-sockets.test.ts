// Covers: platform/http/
import { type ChildProcess, fork } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "@jest/globals";
import { packageRoot } from "../../src/platform/package-root.js";
import { buildConference } from "../support/conference.js";
import { volume } from "../support/quick.mjs";
import { RawSocket } from "../support/raw-requests.js";
import { useServer } from "../support/server.js";

const HOSTILE_ADDRESS = "203.0.113.7";
const CONNECTIONS = volume({ full: 100, quick: 25 });

describe.each([
  ["without signing in", false],
  // The server closes all but five of these sockets, and each comes back at once.
  ["half of them with one person's token", true],
])("while somebody keeps 2,000 WebSockets open, %s", (_, hasToken) => {
  const server = useServer({ TRUST_PROXY: "on" });
  let token: string;
  let hostile: ChildProcess;
  beforeAll(async () => {
    const conference = await buildConference(server);
    token = (await conference.as("head-zm")).token!;
    const hostileToken = hasToken ? [(await conference.as("head-ke")).token!] : [];
    const program = join(packageRoot(), "test/support/hostile-sockets.mjs");
    hostile = fork(program, [server.url, "2000", HOSTILE_ADDRESS, ...hostileToken], { execArgv: [] });
    await once(hostile, "message");
  });
  afterAll(() => hostile.disconnect());

  it.each([
    ["the same address", HOSTILE_ADDRESS],
    ["another address", "198.51.100.1"],
  ])(`a delegate from %s connects at the first attempt, ${CONNECTIONS} times in a row`, async (_, address) => {
    for (let count = 0; count < CONNECTIONS; count += 1) {
      const socket = await RawSocket.open(server, { token, headers: { "x-forwarded-for": address } });
      expect(socket.frames[0]).toEqual({ type: "connection_ack" });
      await socket.close();
    }
  });
});
