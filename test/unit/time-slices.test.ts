import { afterEach, expect, it, jest } from "@jest/globals";
import { TimeSlices } from "../../src/platform/kernel/time-slices.js";

afterEach(() => void jest.useRealTimers());

it("resumes work in order, and lets the event loop turn after two milliseconds of it", async () => {
  jest.useFakeTimers({ doNotFake: ["nextTick", "setImmediate"] });
  const slices = new TimeSlices();
  const done: string[] = [];
  const work = async (name: string): Promise<void> => {
    await slices.waitForTurn();
    await Promise.resolve();
    jest.advanceTimersByTime(1);
    done.push(name);
  };
  const all = Promise.all(["a", "b", "c"].map(work));
  setImmediate(() => done.push("vote"));
  await all;
  expect(done).toEqual(["a", "b", "vote", "c"]);
});
