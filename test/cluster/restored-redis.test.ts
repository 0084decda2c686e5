// Covers: event-log/
import { randomUUID } from "node:crypto";
import { afterAll, afterEach, beforeAll, describe, expect, it } from "@jest/globals";
import { Redis } from "ioredis";
import { Hub } from "../../src/event-log/hub.js";
import { Transactions } from "../../src/event-log/transactions.js";
import { RedisStreamTransport } from "../../src/event-log/redis-stream-transport.js";
import { type EventLog, openEventLog } from "../support/event-log.js";
import { eventually } from "../support/eventually.js";
import { HUB_OPTIONS, TestSubscriber } from "../support/test-subscriber.js";
import { restoreTopic } from "../support/restore.js";
import { redisUrl } from "../support/services.js";

const url = await redisUrl();

(url ? describe : describe.skip)("a database that was restored while no node was running", () => {
  let log: EventLog;
  const opened: { close(): Promise<unknown> }[] = [];
  beforeAll(async () => {
    log = await openEventLog();
  });
  afterEach(async () => {
    for (const one of opened.splice(0).reverse()) await one.close();
  });
  afterAll(() => log.close());

  it("does not show the undone events that are still in Redis", async () => {
    const prefix = `rotunda:test:${randomUUID()}`;
    const openStreams = async (): Promise<RedisStreamTransport> => {
      const streams = await RedisStreamTransport.open({
        url: url!,
        prefix,
        sign: (text) => `${text.length}`,
        onError: console.error,
      });
      opened.push(streams);
      return streams;
    };
    const topicId = await log.openTopic();
    const events = (past: string, count: number) =>
      Array.from({ length: count }, () => ({ topicId, kind: "TEST", payload: { past } }));

    // Before the restore there are eight events, also in Redis.
    const former = await openStreams();
    await new Transactions(log.database, former).run(null, async (tx) => tx.append(events("first", 8)));
    await former.close();
    const redis = new Redis(url!);
    const key = `${prefix}:1:${topicId}`;
    opened.push({ close: async () => (await redis.del(key), redis.disconnect()) });
    expect(await redis.xlen(key)).toBe(8);

    // After the restore a new node reads the log, which contains only five events.
    await restoreTopic(log, topicId, 5);
    const streams = await openStreams();
    const announced: string[] = [];
    streams.onHint((topicIds) => announced.push(...topicIds));
    const hub = new Hub(log.journal, streams, HUB_OPTIONS);
    opened.push(hub);
    const { mark } = await log.head(topicId);
    const reader = new TestSubscriber(hub, {
      topicId,
      head: 5,
      after: 5,
      marks: { head: mark, after: mark },
      render: async ({ seq, payload }) => JSON.stringify({ data: { seq, ...payload } }),
    });
    await eventually(() => announced.includes(topicId), 10_000, "reading the topic from Redis");
    await log.append(...events("second", 6));
    await reader.until(6);
    expect(reader.payloads.map(({ data }) => data)).toEqual(
      [6, 7, 8, 9, 10, 11].map((seq) => ({ seq, past: "second" })),
    );
  });
});
