import { afterEach, beforeEach, expect, it, jest } from "@jest/globals";
import { Congestion } from "../../src/platform/kernel/congestion.js";

let congestion, idle;
beforeEach(() => {
  jest.useFakeTimers();
  idle = 0;
  congestion = new Congestion(() => idle);
});
afterEach(() => void jest.useRealTimers());

/** Sends five votes a second. Returns a "D" for each after which other work is slowed, and otherwise a dot. */
async function vote(count, { busy, milliseconds, outcome = () => Promise.resolve() }) {
  let marks = "";
  while (marks.length < count) {
    idle += 200 * (1 - busy);
    congestion.watch(new Promise((resolve) => setTimeout(resolve, milliseconds)).then(outcome)).catch(() => undefined);
    await jest.advanceTimersByTimeAsync(200);
    marks += congestion.isDelaying ? "D" : ".";
  }
  return marks;
}

const QUIET = { busy: 0.1, milliseconds: 40 };
const FLOOD = { busy: 1, milliseconds: 150 };

it.each([
  ["a busy node whose votes stay quick", { busy: 0.9, milliseconds: 70 }],
  ["votes that wait for a lock on an idle node", { busy: 0.1, milliseconds: 190 }],
  ["refused votes", { ...FLOOD, outcome: () => Promise.reject(new Error("refused")) }],
])("slows nobody for %s", async (_, load) => {
  await vote(3, QUIET);
  expect(await vote(20, load)).not.toContain("D");
});

it("slows nobody for short bursts", async () => {
  for (let burst = 0; burst < 3; burst += 1) expect((await vote(4, QUIET)) + (await vote(4, FLOOD))).toBe("........");
});

it("slows others from the fifth delayed vote, for longer while the load returns", async () => {
  await vote(3, QUIET);
  const periods = [];
  for (const count of [5, 10, 20, 40, 40]) {
    expect(await vote(5, FLOOD)).toBe("....D");
    periods.push((await vote(count, QUIET)).indexOf(".") + 1);
  }
  expect(periods).toEqual([5, 10, 20, 40, 40]);
  await vote(10, QUIET);
  expect((await vote(5, FLOOD)) + (await vote(5, QUIET))).toBe("....DDDDD.");
});

it("notices a flood that began before the first vote, and ends soon after the last", async () => {
  expect(await vote(6, FLOOD)).toBe(".....D");
  await jest.advanceTimersByTimeAsync(50);
  expect(congestion.isDelaying).toBe(false);
});
