import { afterEach, beforeEach, describe, expect, it, jest } from "@jest/globals";
import { Congestion } from "../../src/platform/kernel/congestion.js";

describe("Congestion", () => {
  let idleTime = 0;
  let congestion: Congestion;
  beforeEach(() => {
    jest.useFakeTimers();
    congestion = new Congestion(() => idleTime);
    congestion.noteArrival();
  });
  afterEach(() => void jest.useRealTimers());

  /** Lets votes arrive at a node that is busy for this share of the time. Returns after how many it reports a delay. */
  function vote(count: number, busyShare: number, interval = 200): number {
    let reports = 0;
    for (let index = 0; index < count; index += 1) {
      jest.advanceTimersByTime(interval);
      idleTime += interval * (1 - busyShare);
      congestion.noteArrival();
      if (congestion.isDelaying) reports += 1;
    }
    return reports;
  }

  it("reports nothing on a mostly idle node, also if votes arrive in the same moment", () => {
    expect([vote(100, 0.4), vote(100, 0.4, 10), vote(20, 1, 1)]).toEqual([0, 0, 0]);
  });

  it("lets short bursts pass", () => {
    expect([vote(4, 1), vote(1, 0), vote(4, 1)]).toEqual([0, 0, 0]);
  });

  it("reports a delay for a second after five votes have found the node busy", () => {
    expect([vote(4, 1), vote(1, 1), vote(20, 0.2)]).toEqual([0, 1, 4]);
  });

  it("ends the report when no more votes arrive, however long the last ones wait", () => {
    expect(vote(5, 1)).toBe(1);
    jest.advanceTimersByTime(250);
    expect(congestion.isDelaying).toBe(false);
  });

  it("doubles the period up to eight seconds while the load returns, and begins anew after it", () => {
    const secondsOfPeriod = (): number => {
      let reports = vote(5, 1);
      while (vote(1, 0.2) > 0) reports += 1;
      return reports / 5;
    };
    expect(Array.from({ length: 5 }, secondsOfPeriod)).toEqual([1, 2, 4, 8, 8]);
    vote(1, 0);
    expect(secondsOfPeriod()).toBe(1);
  });
});
