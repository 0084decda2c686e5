import { expect, it } from "@jest/globals";
import { Semaphore } from "../../src/platform/kernel/semaphore.js";

it("a semaphore starts urgent work before other work, and both in order of arrival", async () => {
  const semaphore = new Semaphore(1, 10_000);
  const release = await semaphore.acquire();
  const order: string[] = [];
  const add = (name: string, isUrgent: boolean): Promise<unknown> =>
    semaphore.run(async () => order.push(name), isUrgent);
  const all = [add("read 1", false), add("check 1", true), add("read 2", false), add("check 2", true)];
  release();
  await Promise.all(all);
  expect(order).toEqual(["check 1", "check 2", "read 1", "read 2"]);
});

it("a semaphore gives every fourth turn to other work while urgent work keeps coming", async () => {
  const semaphore = new Semaphore(1, 10_000);
  let order = "";
  await Promise.all([..."abc12345678"].map((name) => semaphore.run(async () => (order += name), /\d/.test(name))));
  expect(order).toBe("a123b456c78");
});
