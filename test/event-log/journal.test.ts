import { randomUUID } from "node:crypto";
import { afterAll, beforeAll, describe, expect, it } from "@jest/globals";
import { appendEvents } from "../../src/event-log/journal.js";
import { pruneEvents } from "../../src/event-log/retention.js";
import { type EventLog, openEventLog } from "../support/event-log.js";

let log: EventLog;
beforeAll(async () => {
  log = await openEventLog();
});
afterAll(() => log.close());

describe("the journal", () => {
  it("numbers the events of each topic without gaps, even if transactions overlap or are rolled back", async () => {
    const topics = [await log.openTopic(), await log.openTopic(), await log.openTopic()];
    const written = new Map(topics.map((topic) => [topic, 0]));
    let attempts = 0;
    const write = async (seed: number): Promise<void> => {
      for (let turn = 0; turn < 20; turn += 1) {
        // One to three topics in any order, sometimes with one of them twice. The journal sorts them, so writers never
        // deadlock.
        const mine = topics.filter((_, index) => (seed + turn * 7 + index * 5) % 3 !== 0).reverse();
        if (mine.length > 0 && turn % 4 === 0) mine.push(mine[0]!);
        const rollsBack = (seed + turn) % 5 === 0;
        const transaction = log.database.transaction(async (tx) => {
          attempts += 1;
          const events = mine.map((topicId) => ({ topicId, kind: "TEST", payload: { seed, turn } }));
          await appendEvents(tx, events, null);
          if (rollsBack) throw new Error("rolled back");
        });
        if (rollsBack) await expect(transaction).rejects.toThrow("rolled back");
        else {
          await transaction;
          for (const topic of mine) written.set(topic, written.get(topic)! + 1);
        }
      }
    };
    await Promise.all(Array.from({ length: 12 }, (_, seed) => write(seed)));
    for (const topic of topics)
      expect(await log.numbers(topic)).toEqual(Array.from({ length: written.get(topic)! }, (_, index) => index + 1));
    // A transaction would be repeated after a deadlock.
    expect(attempts).toBe(12 * 20);
  });

  it("gives each child topic one event with all changes of access in its parent", async () => {
    const topicId = await log.openTopic();
    const children = [await log.openTopic(randomUUID(), topicId), await log.openTopic(randomUUID(), topicId)];
    const [first, second, third] = [randomUUID(), randomUUID(), randomUUID()];
    await log.append({ topicId, revokes: [first] }, { topicId, rechecks: [second] }, { topicId, revokes: [third] });
    const events = await log.journal.eventsAfter(new Map(children.map((id) => [id, 0])), 10);
    expect(events).toMatchObject(children.map(() => ({ revokes: [first, third], rechecks: [second], ends: false })));
    expect(await log.numbers(topicId)).toEqual([1, 2, 3]);
  });

  it("stores `revokes` only for the topic for which it was given, even if several topics share the event", async () => {
    const [one, two, three] = [await log.openTopic(), await log.openTopic(), await log.openTopic()];
    const out = randomUUID();
    const shared = { kind: "END", payload: { of: "all" } };
    await log.append(
      { topicId: one, ...shared, revokes: [out] },
      { topicId: two, ...shared },
      { topicId: three, ...shared },
    );
    const events = await log.journal.eventsAfter(new Map([one, two, three].map((topic) => [topic, 0])), 10);
    expect(new Map(events.map(({ topicId, revokes }) => [topicId, revokes]))).toEqual(
      new Map([
        [one, [out]],
        [two, []],
        [three, []],
      ]),
    );
  });

  it("writes nothing after the last event of a topic, but still writes to the other topics", async () => {
    const [ended, other] = [await log.openTopic(), await log.openTopic()];
    await log.append({ topicId: ended, ends: true });
    await log.append(ended, other, ended);
    expect([await log.numbers(ended), await log.numbers(other)]).toEqual([[1], [1]]);
    expect(await log.head(ended)).toMatchObject({ head: 1, ended: true });
  });

  it("does not allow changes to stored events", async () => {
    const topicId = await log.openTopic();
    await log.append(topicId);
    await expect(log.sql("UPDATE live_event SET kind = 'X' WHERE topic_id = $1", [topicId])).rejects.toThrow(
      "append-only",
    );
  });
});

describe("the epoch of a topic", () => {
  const change = {
    "has another identity": "UPDATE live_incarnation SET identity = 'another database'",
    "has lost its identity": "DELETE FROM live_incarnation",
  };

  it.each(Object.entries(change))(
    "is increased once if the database %s, even if several nodes notice it",
    async (_, sql) => {
      await log.journal.checkIdentity();
      const topicId = await log.openTopic();
      const { epoch } = await log.head(topicId);
      await log.sql(sql);
      await Promise.all([log.journal.checkIdentity(), log.journal.checkIdentity()]);
      expect((await log.head(topicId)).epoch).toBe(epoch + 1);
      await log.journal.checkIdentity();
      expect((await log.head(topicId)).epoch).toBe(epoch + 1);
    },
  );
});

describe("old events", () => {
  /** Makes the first events of a topic older. Only a superuser can change the log. */
  const makeOlder = async (topicId: string, upTo: number, days: number): Promise<void> => {
    await log.database.transaction(async (tx) => {
      await tx.query("SET LOCAL session_replication_role = replica");
      await tx.query("UPDATE live_event SET at = now() - make_interval(days => $3) WHERE topic_id = $1 AND seq <= $2", [
        topicId,
        upTo,
        days,
      ]);
    });
  };
  /** Records that the audit trail contains the topic's events up to this number. */
  const noteRecorded = (topicId: string, upTo: number): Promise<unknown> =>
    log.sql("INSERT INTO live_taken (topic_id, seq) VALUES ($1, $2)", [topicId, upTo]);
  const topicWith = async (events: number, scopeId?: string): Promise<string> => {
    const topicId = await log.openTopic(scopeId);
    await log.append(...Array.from({ length: events }, () => topicId));
    return topicId;
  };

  it("are deleted after the given number of days, and the topic records its oldest remaining event", async () => {
    const topicId = await topicWith(6);
    await noteRecorded(topicId, 6);
    await makeOlder(topicId, 4, 100);
    expect(await pruneEvents(log.database, 101)).toBe(0);
    expect(await pruneEvents(log.database, 99)).toBe(4);
    expect(await log.numbers(topicId)).toEqual([5, 6]);
    expect(await log.head(topicId)).toMatchObject({ low: 5, head: 6 });
  });

  it("are kept until the audit trail contains them", async () => {
    const topicId = await topicWith(4);
    await noteRecorded(topicId, 2);
    await makeOlder(topicId, 4, 2_000);
    await pruneEvents(log.database, 1);
    expect(await log.numbers(topicId)).toEqual([3, 4]);
  });

  it("are kept if they are the newest of their topic, so that numbers never decrease", async () => {
    const topicId = await topicWith(3);
    await noteRecorded(topicId, 3);
    await makeOlder(topicId, 3, 1_000);
    expect(await pruneEvents(log.database, 30)).toBe(2);
    expect(await log.numbers(topicId)).toEqual([3]);
    expect(await pruneEvents(log.database, 30)).toBe(0);
  });

  it("are kept as long as their conference requires, whatever the server's default is", async () => {
    const conferenceId = randomUUID();
    const topicId = await topicWith(4, conferenceId);
    await noteRecorded(topicId, 4);
    await makeOlder(topicId, 3, 50);
    const keepFor = (days: number): Promise<void> =>
      log.database.transaction((tx) => log.journal.setRetention(tx, conferenceId, days));
    await keepFor(60);
    expect(await pruneEvents(log.database, 10)).toBe(0);
    await keepFor(40);
    expect(await pruneEvents(log.database, 1_000)).toBe(3);
  });
});
