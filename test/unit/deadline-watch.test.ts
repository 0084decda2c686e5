import { afterEach, expect, it, jest } from "@jest/globals";
import { DeadlineWatch } from "../../src/domain/ballot/schedule/deadline-watch.js";

afterEach(() => jest.useRealTimers());

const DEADLINE = 30_000;

/** Checks once a second for a minute, and returns what became of the ballot. `pause` is how long the tenth read takes. */
async function outcomeWith(pause) {
  jest.useFakeTimers({ now: 0 });
  let [reads, outcome] = [0, null];
  const transactions = {
    async read() {
      const now = Date.now();
      if ((reads += 1) === 10) jest.advanceTimersByTime(pause);
      return [{ now, due: now >= DEADLINE ? [{ id: "ballot", closesAt: DEADLINE }] : null }];
    },
    run: async () => void (outcome = "dropped"),
  };
  const watch = new DeadlineWatch(transactions, { missingKeys: [] }, 1_000);
  await watch.start();
  for (; !outcome && Date.now() < 60_000; jest.advanceTimersByTime(1_000))
    await watch.check(async (ids) => void (ids.length > 0 && (outcome = "closed")));
  return outcome;
}

it.each([
  ["no pause", 0, "closed"],
  ["a pause that ends before it", 15_000, "closed"],
  ["a pause that outlasts it, and begins while the answer of the database is on its way", 40_000, "dropped"],
])("a deadline after %s", async (_name, pause, expected) => {
  expect(await outcomeWith(pause)).toBe(expected);
});
