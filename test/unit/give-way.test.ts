import { setImmediate as nextTurn } from "node:timers/promises";
import { expect, it } from "@jest/globals";
import { giveWay } from "../../src/platform/kernel/give-way.js";

function work(milliseconds: number): void {
  for (const end = performance.now() + milliseconds; performance.now() < end;);
}

it("lets the first work of a turn go on at once, and later work of a long turn wait in order", async () => {
  const steps: string[] = [];
  expect(giveWay()).toBeUndefined();
  work(3);
  const waiting = ["a", "b", "c"].map(async (name) => {
    await giveWay();
    steps.push(name);
    work(3);
  });
  for (const _ of waiting) await nextTurn().then(() => steps.push("turn"));
  await Promise.all(waiting);
  expect(steps.join(" ")).toBe("a turn b turn c turn");
  await nextTurn();
  expect(giveWay()).toBeUndefined();
});
