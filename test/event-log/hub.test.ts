import { randomUUID } from "node:crypto";
import { afterAll, afterEach, beforeAll, describe, expect, it, jest } from "@jest/globals";
import { Hub, type HubOptions } from "../../src/event-log/hub.js";
import type { LiveEvent } from "../../src/event-log/live-event.js";
import { InProcessTransport, type Transport } from "../../src/event-log/transport.js";
import { NotShareable } from "../../src/platform/graphql/sharing.js";
import { type EventLog, openEventLog } from "../support/event-log.js";
import { eventually } from "../support/eventually.js";
import { HUB_OPTIONS, TestSubscriber } from "../support/test-subscriber.js";
import { restoreTopic } from "../support/restore.js";

const NEVER = 3_600_000;
const REVOKED = { extensions: { code: "REVOKED" } };
const EPOCH_CHANGED = { extensions: { code: "EPOCH_CHANGED" } };
const range = (from: number, to: number): number[] => Array.from({ length: to - from + 1 }, (_, index) => from + index);

let log: EventLog;
beforeAll(async () => {
  log = await openEventLog();
});
afterAll(() => log.close());

const hubs: Hub[] = [];
afterEach(async () => {
  for (const hub of hubs.splice(0)) await hub.close();
});

/** Creates a hub that receives what the journal publishes. By default it does not poll. It is closed after the test. */
function openHub(transport: Transport = log.transport, options: Partial<HubOptions> = {}): Hub {
  const hub = new Hub(log.journal, transport, { ...HUB_OPTIONS, pollMilliseconds: NEVER, ...options });
  hubs.push(hub);
  return hub;
}

/** A transport that brings a hub only hints, and only when the test sends them. */
class Hints extends InProcessTransport {
  private readonly hintListeners: ((topicIds: readonly string[]) => void)[] = [];

  override onHint(listener?: (topicIds: readonly string[]) => void): void {
    if (listener) this.hintListeners.push(listener);
  }

  send(topicId: string): void {
    for (const listener of this.hintListeners) listener([topicId]);
  }
}

/** Waits until a hub has polled again. The first poll may have started earlier, so this waits for two. */
async function nextPolls(): Promise<void> {
  const polls = jest.spyOn(log.journal, "readHeads");
  await eventually(() => polls.mock.calls.length >= 2);
  polls.mockRestore();
}

/**
 * Returns the options of a subscriber that has just been admitted and starts at the head, or after an earlier event.
 */
async function startingPosition(topicId: string, after?: number) {
  const { head, mark, ended, readAt } = await log.head(topicId);
  const from = after === undefined || after === head ? { after: head, marks: { head: mark, after: mark } } : null;
  return { topicId, head, ended, readAt, ...(from ?? { after: after!, marks: { head: mark } }) };
}

describe("the hub", () => {
  it("sends a subscriber every event in order, even if it starts long before the events in memory", async () => {
    const topicId = await log.openTopic();
    await log.append(...range(1, 40).map(() => topicId));
    const subscriber = new TestSubscriber(openHub(), await startingPosition(topicId, 0));
    for (let turn = 0; turn < 25; turn += 1) await log.append(...range(0, turn % 7).map(() => topicId));
    const { head } = await log.head(topicId);
    await subscriber.until(head);
    expect(subscriber.seqs).toEqual(range(1, head));
  });

  it("sends the events that a subscriber missed in a few writes", async () => {
    const topicId = await log.openTopic();
    await log.append(...range(1, 40).map(() => topicId));
    const subscriber = new TestSubscriber(openHub(), await startingPosition(topicId, 0));
    await subscriber.until(40);
    expect(subscriber.seqs).toEqual(range(1, 40));
    expect(subscriber.writes).toBeLessThan(5);
  });

  it("sends each filtered event once and names the one before, to readers that are fast, slow or far behind", async () => {
    const topicId = await log.openTopic();
    const isWanted = (seq: number): boolean => seq % 7 < 2 && (seq < 60 || seq > 110);
    const filter = {
      key: "wanted",
      condition: { sql: "e.seq % $5 < 3", values: [7] },
      select: async (events: readonly LiveEvent[]) => events.filter(({ seq }) => isWanted(seq)),
    };
    await log.append(...range(1, 50).map(() => topicId));
    const hub = openHub();
    const [behind, slow, fast] = [
      new TestSubscriber(hub, { ...(await startingPosition(topicId, 0)), filter }),
      new TestSubscriber(hub, { ...(await startingPosition(topicId, 0)), filter }),
      new TestSubscriber(hub, { ...(await startingPosition(topicId)), filter }),
    ];
    slow.pauseAfter(3);
    for (let turn = 0; turn < 30; turn += 1) await log.append(...range(0, turn % 6).map(() => topicId));
    slow.resume();
    await log.append({ topicId, ends: true });
    const { head } = await log.head(topicId);
    for (const [subscriber, first] of [
      [behind, 1],
      [slow, 1],
      [fast, 51],
    ] as const) {
      expect(await subscriber.ended).toBeNull();
      expect(subscriber.seqs).toEqual(range(first, head).filter(isWanted));
      const positions = subscriber.payloads.map(({ extensions }) => extensions.live);
      expect(positions.slice(1).map(({ previous }) => previous)).toEqual(
        positions.slice(0, -1).map(({ cursor }) => cursor),
      );
    }
  });

  it("finds events by polling if nothing announces them", async () => {
    const topicId = await log.openTopic();
    const subscriber = new TestSubscriber(openHub(new Hints(), { pollMilliseconds: 20 }), { topicId });
    await log.append(topicId);
    await subscriber.until(1);
    expect(subscriber.seqs).toEqual([1]);
  });

  it("renders an event for each viewer separately if a field that was marked as shareable depends on the viewer", async () => {
    const topicId = await log.openTopic();
    const hub = openHub();
    const viewers = ["one", "two", "three"];
    const subscribers = viewers.map((principalId) => {
      const render = async ({ seq }: LiveEvent, alone: boolean): Promise<string> => {
        if (!alone && seq === 3) throw new NotShareable("it reads the viewer");
        return JSON.stringify({ data: { seq, mine: alone ? principalId : null } });
      };
      return new TestSubscriber(hub, { topicId, principalId, render });
    });
    for (let n = 0; n < 5; n += 1) await log.append(topicId);
    for (const [index, subscriber] of subscribers.entries()) {
      await subscriber.until(5);
      expect(subscriber.seqs).toEqual([1, 2, 3, 4, 5]);
      expect(subscriber.payloads[3].data.mine).toBe(viewers[index]);
    }
    expect(hub.counters.splits).toBe(3);
  });
});

describe("an event that ends a person's admission", () => {
  it("ends the person's subscriptions to the topic and to its child topics before that event, and no others", async () => {
    const parentId = await log.openTopic();
    const childId = await log.openTopic(randomUUID(), parentId);
    const principalId = randomUUID();
    const hub = openHub();
    const theirs = new TestSubscriber(hub, { topicId: parentId, principalId });
    const theirsBelow = new TestSubscriber(hub, { topicId: childId, principalId, newestOnly: true });
    const other = new TestSubscriber(hub, { topicId: parentId });
    await log.append(parentId);
    await log.append({ topicId: parentId, revokes: [principalId] });
    for (let n = 0; n < 15; n += 1) await log.append(parentId, childId, parentId);
    expect(await theirs.ended).toMatchObject(REVOKED);
    expect(theirs.seqs).toEqual([1]);
    // A subscription to states may skip states, but never the end of its viewer's admission.
    expect(await theirsBelow.ended).toMatchObject(REVOKED);
    expect(theirsBelow.seqs).toEqual([0]);
    await other.until(32);
    expect(other.seqs).toEqual(range(1, 32));
  });

  it("ends the subscription of a slow subscriber at once, without the events that it has not read yet", async () => {
    const topicId = await log.openTopic();
    const principalId = randomUUID();
    const subscriber = new TestSubscriber(openHub(), { topicId, principalId });
    subscriber.pause();
    for (let n = 0; n < 3; n += 1) await log.append(topicId);
    await log.append({ topicId, revokes: [principalId] });
    expect(await subscriber.ended).toMatchObject(REVOKED);
    subscriber.resume();
    expect(subscriber.seqs).toEqual([]);
  });

  it("ends a new subscription if it is newer than the viewer's admission, and not if it is older", async () => {
    const topicId = await log.openTopic();
    const [removed, readmitted] = [randomUUID(), randomUUID()];
    const hub = openHub();
    const other = new TestSubscriber(hub, { topicId });
    await log.append({ topicId, revokes: [readmitted] });
    const admitted = await startingPosition(topicId);
    await log.append({ topicId, revokes: [removed] });
    await other.until(2);
    const late = new TestSubscriber(hub, { ...admitted, principalId: removed, newestOnly: true });
    const again = new TestSubscriber(hub, {
      ...admitted,
      principalId: readmitted,
      after: 0,
      marks: { head: admitted.marks.head },
    });
    await log.append(topicId);
    expect(await late.ended).toMatchObject(REVOKED);
    await again.until(3);
    expect(again.seqs).toEqual([1, 2, 3]);
  });

  it("does not end the subscription of a person who was admitted again, even if the hub reads the event only afterwards", async () => {
    const topicId = await log.openTopic();
    const principalId = randomUUID();
    const hints = new Hints();
    const hub = openHub(hints);
    const other = new TestSubscriber(hub, { topicId });
    await log.append({ topicId, revokes: [principalId] });
    const again = new TestSubscriber(hub, { ...(await startingPosition(topicId)), principalId });
    await log.append(topicId);
    hints.send(topicId);
    await Promise.all([again.until(1), other.until(2)]);
    expect([again.seqs, other.seqs]).toEqual([[2], [1, 2]]);
  });
});

describe("the last event of a topic", () => {
  it("completes all subscriptions, even if it arrives together with later events", async () => {
    const topicId = await log.openTopic();
    const subscriber = new TestSubscriber(openHub(), { topicId });
    await log.append(topicId);
    await subscriber.until(1);
    // One transaction has the same effect as two that a node reads from the log together.
    await log.append(topicId, { topicId, ends: true }, topicId);
    expect(await subscriber.ended).toBeNull();
    expect(subscriber.seqs).toEqual([1, 2, 3]);
  });

  it("completes a subscription that starts after it, and one that resumes before it", async () => {
    const topicId = await log.openTopic();
    await log.append(topicId, topicId);
    await log.append({ topicId, ends: true });
    const hub = openHub();
    const late = new TestSubscriber(hub, await startingPosition(topicId));
    const resuming = new TestSubscriber(hub, await startingPosition(topicId, 0));
    expect([await late.ended, await resuming.ended]).toEqual([null, null]);
    expect([late.seqs, resuming.seqs]).toEqual([[], [1, 2, 3]]);
    expect(hub.counters.topics).toBe(0);
  });

  it("completes a subscription that starts after it, even if the hub has not read it yet", async () => {
    const topicId = await log.openTopic();
    await log.append(topicId, topicId);
    const hints = new Hints();
    const hub = openHub(hints);
    const watching = new TestSubscriber(hub, await startingPosition(topicId));
    await log.append({ topicId, ends: true });
    const admitted = await startingPosition(topicId);
    for (const newestOnly of [false, true])
      expect(
        await new TestSubscriber(hub, { ...admitted, newestOnly, attributes: { states: `${newestOnly}` } }).ended,
      ).toBeNull();
    hints.send(topicId);
    expect(await watching.ended).toBeNull();
    expect(watching.seqs).toEqual([3]);
    expect(hub.counters.topics).toBe(0);
  });
});

describe("a log that was restored to an earlier state", () => {
  const past = (topicId: string, name: string, count: number) =>
    range(1, count).map(() => ({ topicId, payload: { past: name } }));
  const render = async ({ seq, payload }: LiveEvent): Promise<string> => JSON.stringify({ data: { seq, ...payload } });
  const pastsSeenBy = (subscriber: TestSubscriber): unknown[] => subscriber.payloads.map(({ data }) => data.past);
  /**
   * Restores the state after event `seq` and writes other events in the same transaction, so that no hub sees the state
   * in between.
   */
  const rewrite = (topicId: string, seq: number, count: number): Promise<void> =>
    log.transactions.run(null, async (tx) => {
      await restoreTopic({ sql: (text, values = []) => tx.query(text, [...values]) }, topicId, seq);
      tx.append(past(topicId, "second", count).map((event) => ({ kind: "TEST", ...event })));
    });

  it("ends a subscription that is catching up, without sending events that replaced others", async () => {
    const topicId = await log.openTopic();
    await log.append(...past(topicId, "first", 60));
    const subscriber = new TestSubscriber(openHub(new Hints()), { ...(await startingPosition(topicId, 0)), render });
    subscriber.pauseAfter(25);
    await subscriber.until(25);
    await rewrite(topicId, 20, 60);
    subscriber.resume();
    expect(await subscriber.ended).toMatchObject(EPOCH_CHANGED);
    expect(new Set(pastsSeenBy(subscriber))).toEqual(new Set(["first"]));
  });

  it("ends a subscription with EPOCH_CHANGED, not with CURSOR_EXPIRED, if its next event no longer exists", async () => {
    const topicId = await log.openTopic();
    await log.append(...past(topicId, "first", 60));
    const subscriber = new TestSubscriber(openHub(new Hints()), { ...(await startingPosition(topicId, 0)), render });
    subscriber.pauseAfter(30);
    await subscriber.until(30);
    await restoreTopic(log, topicId, 10);
    subscriber.resume();
    expect(await subscriber.ended).toMatchObject(EPOCH_CHANGED);
  });

  it.each(["a copy of an event", "a hint", "polling"])(
    "is noticed through %s, even if it has already grown beyond the events that were sent",
    async (means) => {
      const topicId = await log.openTopic();
      const hints = new Hints();
      const announce = (): void => (means === "a hint" ? hints.send(topicId) : undefined);
      const hub = openHub(means === "a copy of an event" ? log.transport : hints, {
        pollMilliseconds: means === "polling" ? 20 : NEVER,
      });
      const states = new TestSubscriber(hub, { topicId, render, newestOnly: true, attributes: { states: "true" } });
      const events = new TestSubscriber(hub, { topicId, render });
      await log.append(...past(topicId, "first", 8));
      announce();
      await Promise.all([states.until(2), events.until(8)]);
      await rewrite(topicId, 5, 4);
      announce();
      for (const subscriber of [states, events]) expect(await subscriber.ended).toMatchObject(EPOCH_CHANGED);
      await log.append(...past(topicId, "second", 3));
      expect(pastsSeenBy(events)).toEqual(range(1, 8).map(() => "first"));
      expect(hub.counters.topics).toBe(0);
    },
  );

  it("ends subscriptions to a topic that no longer exists", async () => {
    const topicId = await log.openTopic();
    const subscriber = new TestSubscriber(openHub(new Hints(), { pollMilliseconds: 20 }), { topicId });
    await log.sql("DELETE FROM live_topic WHERE topic_id = $1", [topicId]);
    expect(await subscriber.ended).toMatchObject(EPOCH_CHANGED);
  });

  it("sends a new subscriber the current events, even if the hub has not noticed the restore yet", async () => {
    const topicId = await log.openTopic();
    const hub = openHub();
    const watching = new TestSubscriber(hub, { topicId, render });
    await log.append(...past(topicId, "first", 3));
    await watching.until(3);
    await restoreTopic(log, topicId, 1);
    const newcomer = new TestSubscriber(hub, { ...(await startingPosition(topicId)), render });
    expect(await watching.ended).toMatchObject(EPOCH_CHANGED);
    await log.append(...past(topicId, "second", 1));
    await newcomer.until(1);
    expect(pastsSeenBy(newcomer)).toEqual(["second"]);
  });

  it("does not end a subscription that was started again after the restore", async () => {
    const topicId = await log.openTopic();
    const hub = openHub(log.transport, { pollMilliseconds: 20 });
    const before = new TestSubscriber(hub, { topicId, render });
    await log.append(...past(topicId, "first", 3));
    await before.until(3);
    await restoreTopic(log, topicId, 2);
    expect(await before.ended).toMatchObject(EPOCH_CHANGED);
    const again = new TestSubscriber(hub, { ...(await startingPosition(topicId)), render });
    await nextPolls();
    await log.append(...past(topicId, "second", 1));
    await again.until(1);
    expect(pastsSeenBy(again)).toEqual(["second"]);
  });

  it("is not assumed for stored events without marks", async () => {
    const topicId = await log.openTopic();
    const writeWithoutMark = (): Promise<unknown> =>
      log.sql(
        `WITH t AS (UPDATE live_topic SET last_seq = last_seq + 1 WHERE topic_id = $1 RETURNING *)
         INSERT INTO live_event (scope_id, topic_id, seq, kind, body) SELECT scope_id, topic_id, last_seq, 'OLD', '{}' FROM t`,
        [topicId],
      );
    const write = (): Promise<unknown> => log.append(topicId);
    const hub = openHub(log.transport, { pollMilliseconds: 20 });
    const subscriber = new TestSubscriber(hub, { topicId });
    for (const next of [write, writeWithoutMark, writeWithoutMark, write, writeWithoutMark]) {
      await next();
      await nextPolls();
    }
    await log.append(...range(1, 30).map(() => topicId));
    await subscriber.until(35);
    const late = new TestSubscriber(hub, { topicId, head: 35 });
    await late.until(35);
    expect([subscriber.seqs, late.seqs]).toEqual([range(1, 35), range(1, 35)]);
  });
});

it("checks a subscriber again if its access changes once more during the check", async () => {
  const [topicId, principalId] = [await log.openTopic(), randomUUID()];
  const firstCheck = Promise.withResolvers<{ role: string }[]>();
  const recheck = jest.fn<HubOptions["recheck"]>().mockReturnValueOnce(firstCheck.promise).mockResolvedValue([null]);
  const hub = openHub(log.transport, { recheck });
  const subscriber = new TestSubscriber(hub, { topicId, principalId, attributes: { role: "STAFF" } });
  let seen = 0;
  hub.observe(await log.head(topicId), () => (seen += 1));
  await log.append({ topicId, rechecks: [principalId] });
  await eventually(() => recheck.mock.calls.length === 1);
  await log.append({ topicId, rechecks: [principalId] });
  await eventually(() => seen === 2);
  firstCheck.resolve([{ role: "STAFF" }]);
  expect(await subscriber.ended).toMatchObject(REVOKED);
  expect(subscriber.seqs).toEqual([]);
});
