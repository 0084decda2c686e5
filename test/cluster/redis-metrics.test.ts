// Covers: event-log/redis-stream-transport.ts server/health-metrics.ts
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { tmpdir } from "node:os";
import { expect, it } from "@jest/globals";
import { Redis } from "ioredis";
import { expectMetrics, metricOf } from "../support/metrics.js";
import { freePort } from "../support/server-process.js";
import { openServer } from "../support/server.js";

const canRun = !spawnSync("redis-server", ["--version"]).error || process.env["REQUIRE_SERVICES"] === "1";
if (!canRun) console.warn("SKIPPED: redis-server is not installed. REQUIRE_SERVICES=1 makes this a failure.");

(canRun ? it : it.skip)("a node without requests shows a Redis that is away, full, forbidden or frozen", async () => {
  const port = await freePort();
  const node = await openServer({ REDIS_URL: `redis://127.0.0.1:${port}` });
  const lostAtStart = await metricOf(node, "redis_lost");
  const options = ["--bind", "127.0.0.1", "--port", String(port), "--save", ""];
  const redis = spawn("redis-server", options, { cwd: tmpdir(), stdio: "ignore" });
  const exited = once(redis, "exit");
  const admin = new Redis(port, "127.0.0.1", { lazyConnect: true });
  const faults = [
    [() => admin.config("SET", "maxmemory", 1), () => admin.config("SET", "maxmemory", 0)],
    [() => admin.acl("SETUSER", "default", "-xread"), () => admin.acl("SETUSER", "default", "+xread")],
    [() => redis.kill("SIGSTOP"), () => redis.kill("SIGCONT")],
  ] as const;
  try {
    expect(lostAtStart).toBe(1);
    await expectMetrics(node, { redis_lost: 0 });
    for (const [cause, repair] of faults) {
      await cause();
      await expectMetrics(node, { redis_lost: 1, ready: 1 });
      await repair();
      await expectMetrics(node, { redis_lost: 0 });
    }
    admin.disconnect();
    redis.kill("SIGKILL");
    await expectMetrics(node, { redis_lost: 1, ready: 1 });
  } finally {
    admin.disconnect();
    redis.kill("SIGKILL");
    await Promise.all([exited, node.close()]);
  }
});
