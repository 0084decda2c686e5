// Covers: event-log/redis- cli/doctor/redis.ts
import { type ChildProcess, spawn } from "node:child_process";
import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { tmpdir } from "node:os";
import { expect, it } from "@jest/globals";
import { checkRedis } from "../../src/cli/doctor/redis.js";
import { readConfig } from "../../src/config.js";
import type { LiveEvent } from "../../src/event-log/live-event.js";
import { RedisStreamTransport } from "../../src/event-log/redis-stream-transport.js";
import { eventually } from "../support/eventually.js";
import { freePort } from "../support/server-process.js";

const PASSWORD = "the-password";
/** `.ci/install-tools all` installs them. */
const SERVERS = [
  ["Redis 6.2", process.env["TEST_OLDEST_REDIS"] ?? "/usr/local/lib/redis-6.2/bin/redis-server", /^Redis 6\.2\./],
  ["Valkey", process.env["TEST_VALKEY"] ?? "/usr/local/lib/valkey/bin/valkey-server", /responds/],
] as const;

for (const [name, program, greeting] of SERVERS) {
  const canRun = existsSync(program) || process.env["REQUIRE_SERVICES"] === "1";
  if (!canRun) console.warn(`SKIPPED: there is no ${program}. REQUIRE_SERVICES=1 makes this a failure.`);

  (canRun ? it : it.skip)(`${name} passes doctor and carries events, also after its restart`, async () => {
    const port = await freePort();
    const url = `redis://:${PASSWORD}@127.0.0.1:${port}`;
    const nodes: RedisStreamTransport[] = [];
    let redis = await start(program, port);
    try {
      expect(await Array.fromAsync(checkRedis(readConfig({ REDIS_URL: url })))).toMatchObject([
        { level: "ok", message: expect.stringMatching(greeting) },
      ]);
      const options = { url, sign: (text: string) => String(text.length), onError: () => undefined };
      nodes.push(await RedisStreamTransport.open(options), await RedisStreamTransport.open(options));
      const [sender, receiver] = nodes;
      const [topicId, sent, received] = [randomUUID(), [] as LiveEvent[], [] as LiveEvent[]];
      receiver.onEvents((events) => received.push(...events));
      receiver.follow({ topicId, epoch: 1, head: 0 });
      // A node drops events until it is connected, so this sends new ones until one of them arrives.
      const expectDelivery = async (): Promise<void> => {
        const before = sent.length;
        await eventually(() => {
          if (received.some(({ seq }) => seq > before)) return true;
          sent.push(event(topicId, sent.length + 1));
          sender.publish(sent.slice(-1));
          return false;
        }, 30_000);
        expect(received).toEqual(received.map(({ seq }) => sent[seq - 1]));
      };

      await expectDelivery();
      await stop(redis);
      redis = await start(program, port);
      await expectDelivery();
    } finally {
      for (const node of nodes) await node.close();
      await stop(redis);
    }
  });
}

async function start(program: string, port: number): Promise<ChildProcess> {
  const options = ["--bind", "127.0.0.1", "--port", String(port), "--save", "", "--requirepass", PASSWORD];
  const child = spawn(program, options, { cwd: tmpdir() });
  let log = "";
  child.stdout.on("data", (text) => (log += text));
  await once(child, "spawn");
  await eventually(() => log.includes("Ready to accept connections"), 30_000);
  return child;
}

async function stop(child: ChildProcess): Promise<void> {
  if (child.kill("SIGKILL")) await once(child, "exit");
}

function event(topicId: string, seq: number): LiveEvent {
  return {
    topicId,
    seq,
    mark: seq,
    prior: seq - 1,
    epoch: 1,
    at: new Date(),
    by: randomUUID(),
    kind: "BALLOT_TALLY",
    payload: { words: "Genève ✓" },
    revokes: [],
    rechecks: [],
    ends: false,
  };
}
