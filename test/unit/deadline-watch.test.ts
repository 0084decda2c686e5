import { afterEach, expect, it, jest } from "@jest/globals";
import { DeadlineWatch } from "../../src/domain/ballot/schedule/deadline-watch.js";

afterEach(() => jest.useRealTimers());

const DEADLINE = 30_000;

/**
 * Checks once a second, and returns what became of the ballot. In the given second, one part of the check stands still.
 * A closing that does so fails.
 */
async function outcomeWith(part, second, seconds) {
  jest.useFakeTimers({ now: 0 });
  let outcome = null;
  const standsStill = (here) => {
    if (here !== part || Date.now() !== second * 1_000) return false;
    jest.advanceTimersByTime(seconds * 1_000);
    return true;
  };
  const transactions = {
    async read() {
      const now = Date.now();
      standsStill("reading");
      return [{ now, due: now >= DEADLINE ? [{ id: "ballot", closesAt: DEADLINE }] : null }];
    },
    run: async () => void (outcome = "dropped"),
  };
  const watch = new DeadlineWatch(transactions, { missingKeys: [] }, 1_000);
  await watch.start();
  for (; !outcome && Date.now() < 90_000; jest.advanceTimersByTime(1_000))
    await watch.check(async (ids) => {
      if (!standsStill("closing") && ids.length > 0) outcome = "closed";
    });
  return outcome;
}

it.each([
  ["closed", "reading", 10, 15],
  ["closed", "closing", 10, 15],
  ["dropped", "reading", 10, 40],
  ["dropped", "closing", 10, 40],
  ["closed", "closing", 30, 40],
])("a deadline in second 30 is %s if the %s in second %i takes %i seconds", async (expected, part, second, seconds) => {
  expect(await outcomeWith(part, second, seconds)).toBe(expected);
});
