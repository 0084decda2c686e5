import "reflect-metadata";
import { afterEach, beforeEach, describe, expect, it, jest } from "@jest/globals";
import { OPEN_VOTE_KINDS, VOTE_KINDS } from "../../src/domain/feed/feed.service.js";
import type { LiveEvent } from "../../src/event-log/live-event.js";
import { WatchedTopic } from "../../src/event-log/watched-topic.js";

describe("events that may wait", () => {
  beforeEach(() => void jest.useFakeTimers());
  afterEach(() => void jest.useRealTimers());

  /** Adds each event at its time, and returns when the cohorts were woken, with the newest event at that time. */
  function wakesFor(events: [at: number, kind: string][], hasPriority = false): [number, number][] {
    const start = performance.now();
    const topic = new WatchedTopic({ topicId: "t", epoch: 1, head: 0, mark: 0, low: 1, ended: false, readAt: 0 }, 16, {
      kindsThatMayWait: VOTE_KINDS,
      priorityKinds: OPEN_VOTE_KINDS,
    });
    const wakes: [number, number][] = [];
    const position = (): number => wakes.at(-1)?.[1] ?? 0;
    topic.cohorts.set("", {
      subscribers: new Set(),
      get goesFirst() {
        return hasPriority && position() < topic.prioritySeq;
      },
      wake: () => position() < topic.head && wakes.push([performance.now() - start, topic.head]),
    });
    for (const [at, kind] of events) {
      jest.advanceTimersByTime(start + at - performance.now());
      topic.push({ seq: topic.head + 1, mark: 0, kind, revokes: [], rechecks: [] } as unknown as LiveEvent);
      topic.wake();
    }
    jest.runAllTimers();
    return wakes;
  }

  it("share a write within 100 ms, except the first after a pause", () => {
    const votes = [0, 10, 50, 99, 120, 5_000].map((at): [number, string] => [at, "VOTE_CAST"]);
    expect(wakesFor(votes)).toEqual([
      [0, 1],
      [100, 4],
      [210, 5],
      [5_000, 6],
    ]);
  });

  it.each(["VOTE_CAST", "VOTE_CHANGED", "MOTION_VOTE_RECORDED"])("reach the staff at once: %s", (kind) => {
    const wakes = wakesFor(
      [0, 10, 50].map((at) => [at, kind]),
      true,
    );
    expect(wakes.map(([at]) => at)).toEqual([0, 10, 50]);
  });

  it.each(["TURNOUT_CHANGED", "MOTION_TURNOUT_CHANGED"])("wait for the staff too in a secret ballot: %s", (kind) => {
    const wakes = wakesFor(
      [0, 10, 50].map((at) => [at, kind]),
      true,
    );
    expect(wakes.map(([at]) => at)).toEqual([0, 100]);
  });

  it("never delay another event, which takes them along", () => {
    expect(
      wakesFor([
        [0, "VOTE_CAST"],
        [10, "VOTE_CAST"],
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
