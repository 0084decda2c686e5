import { randomUUID } from "node:crypto";
import { setImmediate } from "node:timers/promises";
import { afterAll, beforeAll, describe, expect, it } from "@jest/globals";
import { Database } from "../../src/platform/database/database.js";
import { type EventLog, openEventLog } from "../support/event-log.js";

let log: EventLog;
beforeAll(async () => {
  log = await openEventLog();
});
afterAll(() => log.close());

const event = (topicId: string, name: string) => ({ topicId, kind: "TEST", payload: { name } });
const TOPIC_ROWS = { table: "live_topic", columns: ["topic_id"] };

describe("a transaction", () => {
  it("stores its events after everything else, in order, and sends them after the commit", async () => {
    const topicId = await log.openTopic();
    const sent: unknown[] = [];
    log.transport.onEvents((events) => sent.push(...events.map(({ payload }) => payload["name"])));
    await log.transactions.run(null, async (tx) => {
      tx.append([event(topicId, "first")]);
      expect(await tx.query("SELECT FROM live_event WHERE topic_id = $1", [topicId])).toEqual([]);
      tx.append([event(topicId, "second")]);
      expect(sent).toEqual([]);
    });
    expect(await log.numbers(topicId)).toEqual([1, 2]);
    await setImmediate();
    expect(sent).toEqual(["first", "second"]);
  });

  it("stores rows for the audit trail with its first event", async () => {
    const topicId = await log.openTopic();
    await log.transactions.run(null, async (tx) => {
      tx.append([event(topicId, "first"), event(topicId, "second")]);
      await tx.audit(TOPIC_ROWS, { topic_id: topicId });
    });
    const rows = await log.sql("SELECT record FROM live_event WHERE topic_id = $1 ORDER BY seq", [topicId]);
    expect(rows).toEqual([{ record: { live_topic: [{ topic_id: topicId }] } }, { record: null }]);
  });

  it("fails if there are rows for the audit trail, but no event", async () => {
    const topicId = randomUUID();
    const transaction = log.transactions.run(null, async (tx) => {
      await tx.createTopic(topicId, topicId);
      await tx.audit(TOPIC_ROWS, { topic_id: topicId });
    });
    await expect(transaction).rejects.toThrow("need an event");
    expect(await log.head(topicId)).toBeUndefined();
  });

  it("is repeated after a deadlock, which is reported", async () => {
    const reported: unknown[] = [];
    const database = new Database(log.database.source, 8, (error) => reported.push(error));
    let arrived = 0;
    let release = (): void => undefined;
    const bothHaveOneLock = new Promise<void>((resolve) => (release = resolve));
    const results = [[1, 2] as const, [2, 1] as const].map(([first, second]) =>
      database.transaction(async (tx) => {
        await tx.query("SELECT pg_advisory_xact_lock($1)", [first]);
        if ((arrived += 1) === 2) release();
        await bothHaveOneLock;
        await tx.query("SELECT pg_advisory_xact_lock($1)", [second]);
        return first;
      }),
    );
    expect(await Promise.all(results)).toEqual([1, 2]);
    expect(reported).toEqual([expect.objectContaining({ message: "deadlock detected" })]);
  });

  it("leaves nothing behind after a dry run, but returns the result", async () => {
    const topicId = await log.openTopic();
    let isCommitted = false;
    const result = await log.transactions.dryRun(null, async (tx) => {
      tx.append([event(topicId, "first")]);
      tx.afterCommit(() => (isCommitted = true));
      return "the result";
    });
    expect(result).toBe("the result");
    expect(await log.numbers(topicId)).toEqual([]);
    expect(isCommitted).toBe(false);
  });
});
