// Covers: event-log/ platform/database/
import { afterAll, afterEach, describe, expect, it } from "@jest/globals";
import { execFile } from "node:child_process";
import { createHmac, randomBytes, randomUUID } from "node:crypto";
import { setImmediate as turn, setTimeout as sleep } from "node:timers/promises";
import { pathToFileURL } from "node:url";
import { promisify } from "node:util";
import { Redis } from "ioredis";
import pg from "pg";
import { type PostgresNotifyOptions, PostgresNotifyTransport } from "../../src/event-log/postgres-notify-transport.js";
import type { LiveEvent } from "../../src/event-log/live-event.js";
import { type RedisStreamOptions, RedisStreamTransport } from "../../src/event-log/redis-stream-transport.js";
import { InProcessTransport, type Transport } from "../../src/event-log/transport.js";
import { packageRoot } from "../../src/platform/package-root.js";
import { BreakableConnection, ChaosTransport, LocalNetwork } from "../support/chaos-transport.js";
import { eventually } from "../support/eventually.js";
import { readSeed } from "../support/seed.js";
import { databaseOnServer, redisUrl } from "../support/services.js";

const [postgres, redis] = await Promise.all([databaseOnServer(), redisUrl()]);
const prefix = `rotunda-test-${randomBytes(6).toString("hex")}`;
const seed = readSeed({ variable: "CHAOS_SEED" });
const sign = (text: string): string => createHmac("sha256", prefix).update(text).digest("base64url");

const opened: { close(): Promise<void> }[] = [];
/** The errors that transports reported in the current test. */
let reportedErrors: string[] = [];
const onError = (message: string, error: unknown): void => void reportedErrors.push(`${message}: ${String(error)}`);

/** Longer than any test waits, so that no heartbeat and no repeated read makes up for a message that was not sent. */
const NEVER_MS = 600_000;

const openNotify = (more: Partial<PostgresNotifyOptions> = {}): Promise<PostgresNotifyTransport> =>
  closeLater(
    PostgresNotifyTransport.open({
      connectionString: postgres!.url,
      onError,
      heartbeatMilliseconds: NEVER_MS,
      ...more,
    }),
  );
const openStreams = (more: Partial<RedisStreamOptions> = {}): Promise<RedisStreamTransport> =>
  closeLater(RedisStreamTransport.open({ url: redis!, sign, onError, prefix, timeoutMilliseconds: NEVER_MS, ...more }));

async function closeLater<Opened extends { close(): Promise<void> }>(
  opening: Promise<Opened> | Opened,
): Promise<Opened> {
  const transport = await opening;
  opened.push(transport);
  return transport;
}

/** A client for the test itself. It is closed after the test. */
async function postgresClient(): Promise<pg.Client> {
  const client = new pg.Client({ connectionString: postgres!.url });
  await client.connect();
  opened.push({ close: () => client.end() });
  return client;
}

function redisClient(): Redis {
  const client = new Redis(redis!);
  opened.push({ close: async () => client.disconnect() });
  return client;
}

async function openProxy(service: string): Promise<BreakableConnection> {
  const proxy = await new BreakableConnection(new URL(service)).open();
  opened.push({ close: () => proxy.close() });
  return proxy;
}

function event(topicId: string, seq: number, votes = seq): LiveEvent {
  const at = new Date(1_700_000_000_123 + seq);
  const payload = { votes, words: "Genève “✓”", list: [1, null, { deep: true }] };
  return {
    topicId,
    seq,
    mark: seq,
    prior: seq - 1,
    epoch: 1,
    at,
    by: randomUUID(),
    kind: "BALLOT_TALLY",
    payload,
    revokes: [randomUUID()],
    rechecks: [],
    ends: false,
  };
}

/** Records the events and hints that a node receives. */
function record(transport: Transport) {
  const received = { events: [] as LiveEvent[], hints: [] as string[] };
  transport.onEvents((events) => received.events.push(...events));
  transport.onHint((topicIds) => received.hints.push(...topicIds));
  return {
    ...received,
    ofTopic: (topicId: string) => received.events.filter((one) => one.topicId === topicId),
    hasNews: (topicId: string) =>
      received.hints.includes(topicId) || received.events.some((one) => one.topicId === topicId),
  };
}

/** Returns the id of a new topic that all these transports follow. */
function newTopic(...transports: Transport[]): string {
  const topicId = randomUUID();
  for (const transport of transports) transport.follow({ topicId, epoch: 1, head: 0 });
  return topicId;
}

afterEach(async () => {
  await Promise.all(opened.splice(0).map((one) => one.close()));
  reportedErrors = [];
});

afterAll(async () => {
  await postgres?.drop();
  if (!redis) return;
  const client = new Redis(redis);
  for await (const keys of client.scanStream({ match: `${prefix}:*`, count: 1_000 }))
    if (keys.length > 0) await client.unlink(...(keys as string[]));
  client.disconnect();
});

interface Engine {
  readonly name: string;
  readonly absent?: boolean;
  /** Opens this many nodes that are connected with each other. */
  nodes(count: number): Promise<Transport[]>;
  /** Code that opens a transport as `transport` in another process. */
  readonly opening: string;
}

const times = <One>(count: number, make: () => Promise<One>): Promise<One[]> =>
  Promise.all(Array.from({ length: count }, make));

const ENGINES: Engine[] = [
  {
    name: "one process",
    nodes: async () => [await closeLater(new InProcessTransport())],
    opening: `const { InProcessTransport } = await import(live + "transport.js"); const transport = new InProcessTransport()`,
  },
  {
    name: "two nodes in one process",
    nodes: async (count) => {
      const network = new LocalNetwork();
      return times(count, () => closeLater(network.node()));
    },
    opening: "const transport = null",
  },
  {
    name: "PostgreSQL NOTIFY",
    absent: !postgres,
    nodes: (count) => times(count, () => openNotify()),
    opening: `const { PostgresNotifyTransport } = await import(live + "postgres-notify-transport.js");
      const transport = await PostgresNotifyTransport.open({ connectionString: ${JSON.stringify(postgres?.url)}, onError: console.error })`,
  },
  {
    name: "Redis Streams",
    absent: !redis,
    nodes: (count) => times(count, () => openStreams()),
    opening: `const { RedisStreamTransport } = await import(live + "redis-stream-transport.js");
      const options = { url: ${JSON.stringify(redis)}, prefix: "${prefix}", sign: (text) => text, onError: console.error };
      const transport = await RedisStreamTransport.open(options)`,
  },
];

describe.each(ENGINES)("a transport: $name", ({ name, absent, nodes, opening }) => {
  const test = absent ? it.skip : it;
  const reachesOthers = test === it && name !== "one process" ? it : it.skip;

  test("delivers to a node the events that it published itself, unchanged", async () => {
    const [node] = await nodes(1);
    const own = record(node!);
    const topicId = newTopic(node!);
    const events = [event(topicId, 1), event(topicId, 2)];
    node!.publish(events);
    await eventually(() => own.events.length >= 2);
    await sleep(50); // its own events must not come back from the service
    expect(own.events).toEqual(events);
    expect(own.hints).toEqual([]);
    expect(own.events[0]!.at).toBeInstanceOf(Date);
  });

  reachesOthers("delivers events or hints of a followed topic to another node", async () => {
    const [one, two] = await nodes(2);
    const other = record(two!);
    const topicId = newTopic(one!, two!);
    one!.publish([event(topicId, 1)]);
    // For the first event that it reads in a topic, Redis Streams sends a hint. Later events are delivered as copies.
    await eventually(() => other.hasNews(topicId));
    const events = [event(topicId, 2), event(topicId, 3)];
    for (const each of events) one!.publish([each]);
    if (name === "PostgreSQL NOTIFY") return eventually(() => other.hints.length > 1);
    await eventually(() => other.events.at(-1)?.seq === 3);
    expect(other.events.slice(-2)).toEqual(events);
  });

  reachesOthers("accepts repeated and unordered events, and delivers only published ones", async () => {
    const [one, two] = await nodes(2);
    const other = record(two!);
    const topicId = newTopic(one!, two!);
    const sent = [2, 1, 2, 4, 3, 4, 4, 6].map((seq) => event(topicId, seq));
    for (const each of sent) {
      (each.seq % 2 ? two! : one!).publish([each, each]);
      await turn();
    }
    await eventually(() => other.hasNews(topicId));
    await sleep(100);
    for (const one of other.events) expect(sent).toContainEqual(one);
    for (const topic of other.hints) expect(topic).toBe(topicId);
    expect(reportedErrors).toEqual([]);
  });

  test("delivers nothing after close, and later calls do not throw", async () => {
    const [one, two = one] = await nodes(2);
    const closed = record(two!);
    const topicId = newTopic(one!, two!);
    await Promise.all([two!.close(), two!.close()]);
    await two!.close();
    two!.publish([event(topicId, 1)]);
    two!.follow({ topicId: randomUUID(), epoch: 1, head: 0 });
    two!.unfollow(topicId);
    one!.publish([event(topicId, 2)]);
    await sleep(50);
    expect(closed.events).toEqual([]);
    expect(closed.hints).toEqual([]);
    expect(reportedErrors).toEqual([]);
  });

  (opening.endsWith("null") ? it.skip : test)("keeps no process running after close", async () => {
    const live = pathToFileURL(`${packageRoot()}/dist/src/event-log/`).href;
    const script = `const live = ${JSON.stringify(live)}; ${opening};
      transport.follow({ topicId: "${randomUUID()}", epoch: 1, head: 0 });
      transport.publish([{ topicId: "${randomUUID()}", seq: 1, epoch: 1, at: new Date() }]);
      await new Promise((done) => setTimeout(done, 50));
      let ticks = 0; // a pause of the whole process counts only once
      setInterval(() => (ticks += 1), 100).unref();
      await transport.close();
      process.on("exit", () => console.log(String(ticks)));`;
    const run = await promisify(execFile)(process.execPath, ["--input-type=module", "-e", script], { timeout: 60_000 });
    expect(run.stderr).toBe("");
    expect(Number(run.stdout)).toBeLessThan(10);
  });

  test(`delivers only published events through an unreliable connection (CHAOS_SEED=${seed})`, async () => {
    const [one, inner = one] = await nodes(2);
    const two = await closeLater(new ChaosTransport(inner!, { seed }));
    const other = record(two);
    const topics = Array.from({ length: 40 }, () => newTopic(one!, two));
    const sent: LiveEvent[] = [];
    for (let seq = 1; seq <= 10; seq += 1) {
      const events = topics.map((topicId) => event(topicId, seq));
      sent.push(...events);
      one!.publish(events);
      await sleep(5);
    }
    const published = new Map(sent.map((each) => [`${each.topicId} ${each.seq}`, each]));
    await sleep(300);
    for (const each of other.events) expect(each).toEqual(published.get(`${each.topicId} ${each.seq}`));
    for (const topicId of other.hints) expect(topics).toContain(topicId);
    const { received, dropped, duplicated, delivered } = two.counts;
    const summary = two.summary();
    expect({ summary, delivered }).toEqual({ summary, delivered: received - dropped + duplicated });
    expect({ summary, hasAll: dropped > 0 && duplicated > 0 && delivered > 0 }).toEqual({ summary, hasAll: true });
  });
});

it("does not load the Redis client before a stream is opened", async () => {
  const script = `const { createRequire } = await import("node:module");
    await import(${JSON.stringify(pathToFileURL(`${packageRoot()}/dist/src/event-log/redis-stream-transport.js`).href)});
    const { cache } = createRequire("${packageRoot()}/package.json");
    console.log(Object.keys(cache).filter((path) => path.includes("ioredis")).length);`;
  const run = await promisify(execFile)(process.execPath, ["--input-type=module", "-e", script]);
  expect(run.stdout.trim()).toBe("0");
});

(postgres ? describe : describe.skip)("PostgresNotifyTransport", () => {
  /** Returns a list that collects all payloads on the channel. */
  async function listen(): Promise<{ payload: string; processId: number }[]> {
    const client = await postgresClient();
    const payloads: { payload: string; processId: number }[] = [];
    client.on("notification", ({ payload, processId }) => {
      if (payload!.length > 22) payloads.push({ payload: payload!, processId }); // shorter ones are heartbeats
    });
    await client.query("LISTEN rotunda_live");
    return payloads;
  }

  async function sessions(): Promise<number[]> {
    const { rows } = await (
      await postgresClient()
    ).query<{ pid: number }>(
      "SELECT pid FROM pg_stat_activity WHERE datname = current_database() AND application_name LIKE 'rotunda % notify' ORDER BY backend_start",
    );
    return rows.map((row) => row.pid);
  }

  it("combines many publishes in few notifications below 8000 bytes, with each topic once", async () => {
    const node = await openNotify();
    const other = record(await openNotify());
    const payloads = await listen();
    const topics = Array.from({ length: 1_000 }, () => randomUUID());
    for (const topicId of topics) node.publish([event(topicId, 1)]);
    await eventually(() => other.hints.length >= 1_000);
    expect(new Set(other.hints)).toEqual(new Set(topics));
    expect(other.hints).toHaveLength(1_000);
    await eventually(() => payloads.length >= 3); // this listener may be notified later than the other node
    await sleep(20);
    expect(payloads).toHaveLength(3);
    for (const { payload } of payloads) expect(Buffer.byteLength(payload)).toBeLessThan(8_000);
  });

  it("notifies at most every few milliseconds during continuous publishing, and does not omit the last event", async () => {
    const node = await openNotify();
    const other = record(await openNotify());
    const payloads = await listen();
    const topicId = randomUUID();
    const before = performance.now();
    for (let seq = 1; seq <= 1_000; seq += 1) {
      node.publish([event(topicId, seq)]);
      if (seq % 4 === 0) await sleep(1);
    }
    const last = randomUUID();
    node.publish([event(last, 1)]);
    await eventually(() => other.hints.includes(last));
    const maximum = (performance.now() - before) / 2.5 + 2; // the interval is 3 ms, but timers may fire early
    expect(payloads.length).toBeGreaterThan(10);
    expect(payloads.length).toBeLessThan(maximum);
  });

  it("notifies from its own session, outside of all transactions", async () => {
    const node = await openNotify();
    const payloads = await listen();
    node.publish([event(randomUUID(), 1)]);
    await eventually(() => payloads.length === 1);
    expect(await sessions()).toEqual([payloads[0]!.processId]);
  });

  it("sends no hints while it is alone, and gives them to the next node that listens", async () => {
    const node = await openNotify({ heartbeatMilliseconds: 2_000 });
    const payloads = await listen();
    await sleep(6_100);
    const topicId = randomUUID();
    node.publish([event(topicId, 1)]);
    await sleep(100);
    expect(payloads).toEqual([]);
    const other = record(await openNotify());
    await eventually(() => other.hints.includes(topicId));
  });

  it("reconnects when its session is terminated, and then sends a hint for every followed topic", async () => {
    const node = await openNotify();
    const two = await openNotify();
    const other = record(two);
    const quiet = newTopic(two);
    const [, pid] = await sessions();
    await (await postgresClient()).query("SELECT pg_terminate_backend($1)", [pid]);
    await eventually(() => other.hints.includes(quiet));
    const topicId = newTopic(two);
    node.publish([event(topicId, 1)]);
    await eventually(() => other.hints.includes(topicId));
    expect(reportedErrors).toHaveLength(1);
    expect(reportedErrors[0]).toMatch(/terminating connection/);
  });

  it("detects a dead connection", async () => {
    const proxy = await openProxy(postgres!.url);
    const node = await openNotify();
    const first = record(node);
    const two = await openNotify({ connectionString: proxy.url, heartbeatMilliseconds: 1_000 });
    const other = record(two);
    const topicId = newTopic(two);
    const unsent = randomUUID();
    await sleep(2_500);
    expect({ reportedErrors, hints: other.hints }).toEqual({ reportedErrors: [], hints: [] }); // a working connection stays open
    proxy.silence();
    two.publish([event(unsent, 1)]);
    await eventually(() => other.hints.includes(topicId));
    await eventually(() => first.hints.includes(unsent)); // lost with the dead connection, so it is sent again
    node.publish([event(topicId, 1)]);
    await eventually(() => other.hints.length > 1);
    expect(reportedErrors).toEqual([expect.stringMatching(/no notification received for 1000 ms/)]);
  });

  it("starts without a database, and sends up to 10,000 waiting hints when the database is available", async () => {
    const proxy = await openProxy(postgres!.url);
    await proxy.close();
    const node = await openNotify({ connectionString: proxy.url });
    const other = record(await openNotify());
    const topics = Array.from({ length: 12_000 }, () => randomUUID());
    for (const topicId of topics) node.publish([event(topicId, 1)]);
    await sleep(500);
    expect(reportedErrors).toEqual([expect.stringMatching(/ECONNREFUSED/)]); // reported once, not for each attempt
    await proxy.open();
    await eventually(() => other.hints.length >= 10_000);
    await sleep(50);
    expect(other.hints).toEqual(topics.slice(0, 10_000));
  });

  it("sends waiting hints before it closes, and closes quickly if the database does not respond", async () => {
    const other = record(await openNotify());
    const node = await openNotify();
    const topicId = randomUUID();
    node.publish([event(topicId, 1)]);
    await node.close();
    await eventually(() => other.hints.includes(topicId));
    const proxy = await openProxy(postgres!.url);
    const cut = await openNotify({ connectionString: proxy.url });
    proxy.silence();
    cut.publish([event(topicId, 2)]);
    const before = performance.now();
    await cut.close();
    expect(performance.now() - before).toBeLessThan(5_000); // it waits twice for 500 ms
    expect(await sessions()).toHaveLength(2); // the other node, and the dead connection, which PostgreSQL has not detected yet
  });

  it("ignores invalid notifications on its channel", async () => {
    const node = await openNotify();
    const other = record(node);
    const client = await postgresClient();
    for (const payload of ["", "hello", "x".repeat(45), `${"a".repeat(21)} ${"b".repeat(22)}`, "é".repeat(44)])
      await client.query("SELECT pg_notify('rotunda_live', $1)", [payload]);
    const topicId = randomUUID();
    (await openNotify()).publish([event(topicId, 1)]);
    await eventually(() => other.hints.includes(topicId));
    expect(other.hints).toEqual([topicId]);
    expect(reportedErrors).toEqual([]);
  });
});

(redis ? describe : describe.skip)("Redis Streams", () => {
  const keyOf = (topicId: string): string => `${prefix}:1:${topicId}`;

  /** Returns the ids of the Redis connections that this test opened. */
  async function connections(client: Redis): Promise<string[]> {
    const list = (await client.client("LIST")) as string;
    const own = list.split("\n").filter((each) => each.includes(` name=${prefix}:`));
    return own.map((each) => /^id=(\d+)/.exec(each)![1]!);
  }

  it("starts with a hint, because a restore may have undone events, then delivers copies until the node unfollows the topic", async () => {
    const [one, two] = [await openStreams(), await openStreams()];
    const other = record(two);
    newTopic(two); // a blocking read waits for this topic
    const topicId = randomUUID();
    one.publish([1, 2, 3].map((seq) => event(topicId, seq)));
    await sleep(50);
    two.follow({ topicId, epoch: 1, head: 2 });
    await eventually(() => other.hints.includes(topicId));
    one.publish([event(topicId, 4)]);
    await eventually(() => other.events.length > 0);
    two.unfollow(topicId);
    one.publish([event(topicId, 5)]);
    await sleep(100);
    expect(other.events.map((each) => each.seq)).toEqual([4]);
  });

  it("follows five thousand topics", async () => {
    const [one, two] = [await openStreams(), await openStreams()];
    const other = record(two);
    const topics = Array.from({ length: 5_000 }, () => newTopic(two));
    for (const topicId of topics) one.publish([event(topicId, 1)]);
    await eventually(() => other.hints.length >= 5_000);
    const before = performance.now();
    for (const topicId of topics) one.publish([event(topicId, 2)]);
    await eventually(() => other.events.length >= 5_000);
    await sleep(200);
    const startOfOne = performance.now();
    one.publish([event(topics[4_999]!, 3)]);
    await eventually(() => other.events.length > 5_000);
    console.info(
      `5,000 topics: all ${Math.round(startOfOne - 200 - before)} ms, one ${Math.round(performance.now() - startOfOne)} ms`,
    );
    expect(reportedErrors).toEqual([]);
  });

  it("keeps about 1,000 entries per topic for an hour, and ignores outdated events", async () => {
    const one = await openStreams();
    const topicId = newTopic(one);
    for (let seq = 1; seq <= 3_000; seq += 1) one.publish([event(topicId, seq)]);
    one.publish([event(topicId, 7), event(topicId, 3_000)]);
    one.publish([event(topicId, 3_001)]);
    const client = redisClient();
    await eventually(async () => (await client.xrange(keyOf(topicId), "3001", "+")).length > 0);
    expect(await client.xlen(keyOf(topicId))).toBeLessThan(1_300);
    expect(await client.ttl(keyOf(topicId))).toBeGreaterThan(3_500);
    expect(reportedErrors).toEqual([]);
  });

  it("delivers only events that a node of this cluster has signed", async () => {
    const [one, two] = [await openStreams(), await openStreams()];
    const other = record(two);
    const [topicId, target] = [newTopic(two), newTopic(two)];
    one.publish([event(topicId, 1), event(target, 1)]);
    await eventually(() => other.hints.length === 2);
    one.publish([event(topicId, 2)]);
    await eventually(() => other.events.length === 1);
    const client = redisClient();
    const [, [, json, , mac]] = (await client.xrange(keyOf(topicId), "-", "+"))[0] as unknown as [
      string,
      string[],
    ] as any;
    const forged = JSON.stringify({ ...JSON.parse(json), payload: { votes: 9_999 } });
    await client.xadd(keyOf(target), "1-1", "e", forged, "m", mac); // a changed tally
    await client.xadd(keyOf(target), "2-0", "e", json, "m", mac); // a valid event of another topic
    await client.xadd(keyOf(target), "2-7", "votes", "9999");
    await client.xadd(keyOf(topicId), "5-0", "e", json, "m", mac); // a valid event with another number
    await client.xadd(keyOf(topicId), "6-0", "e", forged, "m", "");
    await eventually(() => two.forged === 5);
    const next = [event(topicId, 7), event(target, 3)];
    one.publish(next);
    await eventually(() => other.events.length >= 3);
    expect(other.events.slice(1)).toEqual(expect.arrayContaining(next));
    expect(other.events).toHaveLength(3);
    expect(reportedErrors).toEqual([expect.stringMatching(/are not signed by a server of this cluster/)]);
  });

  it("reconnects when its connections are killed, and then sends a hint for every followed topic", async () => {
    const [one, two] = [await openStreams(), await openStreams()];
    const other = record(two);
    const quiet = newTopic(two);
    await sleep(50);
    const client = redisClient();
    const ids = await connections(client);
    expect(ids).toHaveLength(4);
    for (const id of ids) await client.client("KILL", "ID", id);
    await eventually(() => other.hints.includes(quiet));
    await eventually(() => {
      one.publish([event(quiet, Date.now())]);
      return other.events.length > 0;
    });
  });

  it("detects dead connections", async () => {
    const proxy = await openProxy(redis!);
    const one = await openStreams();
    const two = await openStreams({ url: proxy.url, timeoutMilliseconds: 3_000 });
    const other = record(two);
    const topicId = newTopic(two);
    await sleep(3_500);
    expect({ reportedErrors, hints: other.hints }).toEqual({ reportedErrors: [], hints: [] });
    one.publish([event(topicId, 1)]);
    await eventually(() => other.hints.length === 1);
    proxy.silence();
    one.publish([event(topicId, 2)]);
    await eventually(() => other.events.length === 1);
    expect(other.hints.length).toBeGreaterThan(1);
  });

  it("starts without Redis, drops events that it cannot write, reports one error, and connects when Redis is available", async () => {
    const proxy = await openProxy(redis!);
    await proxy.close();
    const one = await openStreams({ url: proxy.url });
    const other = record(await openStreams());
    const own = record(one);
    const topicId = randomUUID();
    for (let seq = 1; seq <= 1_000; seq += 1) one.publish([event(topicId, seq)]);
    await eventually(() => own.events.length === 1_000); // its own process still gets the events
    await sleep(300);
    expect(reportedErrors).toEqual([expect.stringMatching(/No connection to Redis.*ECONNREFUSED/)]);
    await proxy.open();
    const later = newTopic(one);
    await eventually(() => own.hints.includes(later));
    const client = redisClient();
    for (let seq = 1; (await client.exists(keyOf(later))) === 0; seq += 1) {
      one.publish([event(later, seq)]);
      await sleep(20);
    }
    expect(await client.exists(keyOf(topicId))).toBe(0); // dropped, not queued
    expect(other.events).toEqual([]); // the other node does not follow this topic
  });

  it("closes quickly if Redis does not respond", async () => {
    const proxy = await openProxy(redis!);
    const cut = await openStreams({ url: proxy.url });
    const topicId = newTopic(cut);
    proxy.silence();
    cut.publish([event(topicId, 1)]);
    const before = performance.now();
    await cut.close();
    expect(performance.now() - before).toBeLessThan(5_000); // it waits for 500 ms
  });
});
