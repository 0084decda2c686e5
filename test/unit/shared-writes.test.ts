import { afterEach, beforeEach, describe, expect, it, jest } from "@jest/globals";
import type { LiveEvent } from "../../src/event-log/live-event.js";
import { WatchedTopic } from "../../src/event-log/watched-topic.js";

describe("events that may wait", () => {
  beforeEach(() => void jest.useFakeTimers());
  afterEach(() => void jest.useRealTimers());

  /** Adds each event at its time, and returns when the cohorts were woken, with the newest event at that time. */
  function wakesFor(events: [at: number, kind: string][]): [number, number][] {
    const start = performance.now();
    const topic = new WatchedTopic(
      { topicId: "t", epoch: 1, head: 0, mark: 0, low: 1, ended: false, readAt: 0 },
      16,
      new Set(["VOTE"]),
    );
    const wakes: [number, number][] = [];
    topic.cohorts.set("", { subscribers: new Set(), wake: () => wakes.push([performance.now() - start, topic.head]) });
    for (const [at, kind] of events) {
      jest.advanceTimersByTime(start + at - performance.now());
      topic.push({ seq: topic.head + 1, mark: 0, kind, revokes: [], rechecks: [] } as unknown as LiveEvent);
      topic.wake();
    }
    jest.runAllTimers();
    return wakes;
  }

  it("share a write within 100 ms, except the first after a pause", () => {
    const votes = [0, 10, 50, 99, 120, 5_000].map((at): [number, string] => [at, "VOTE"]);
    expect(wakesFor(votes)).toEqual([
      [0, 1],
      [100, 4],
      [210, 5],
      [5_000, 6],
    ]);
  });

  it("never delay another event, which takes them along", () => {
    expect(
      wakesFor([
        [0, "VOTE"],
        [10, "VOTE"],
        [20, "CLOSED"],
        [21, "COMMENT"],
      ]),
    ).toEqual([
      [0, 1],
      [20, 3],
      [21, 4],
    ]);
  });
});
