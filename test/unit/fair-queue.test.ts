import { EventEmitter } from "node:events";
import { afterEach, beforeEach, describe, expect, it, jest } from "@jest/globals";
import { FairQueue } from "../../src/platform/kernel/fair-queue.js";

describe("FairQueue", () => {
  let hasPriorityWork = false;
  beforeEach(() => {
    jest.useFakeTimers();
    hasPriorityWork = false;
  });
  afterEach(() => void jest.useRealTimers());

  /** Starts pieces of work that end only when the test finishes them. */
  function start(
    queue: FairQueue,
    key: string,
    count: number,
    client = new EventEmitter(),
  ): { started: string[]; finish: (name: string) => void } {
    const started: string[] = [];
    const ends = new Map<string, () => void>();
    for (let index = 1; index <= count; index += 1) {
      const name = `${key}${index}`;
      const work = (): Promise<void> => {
        started.push(name);
        return new Promise((resolve) => ends.set(name, resolve));
      };
      void queue.run(key, client, work);
    }
    return { started, finish: (name) => ends.get(name)!() };
  }
  const newQueue = (): FairQueue => new FairQueue({ limitFor: () => 2, hasPriorityWork: () => hasPriorityWork });
  const settle = (milliseconds = 0): Promise<void> => jest.advanceTimersByTimeAsync(milliseconds);

  it("runs a limited number of one key at the same time and the others in order, without delaying other keys", async () => {
    const queue = newQueue();
    const a = start(queue, "a", 4);
    const b = start(queue, "b", 1);
    expect([a.started, b.started]).toEqual([["a1", "a2"], ["b1"]]);
    a.finish("a2");
    await settle();
    expect(a.started).toEqual(["a1", "a2", "a3"]);
    a.finish("a1");
    await settle();
    expect(a.started).toEqual(["a1", "a2", "a3", "a4"]);
  });

  it("forgets the waiting work of a client that disconnects, and tells the others that they have waited", async () => {
    const queue = newQueue();
    const gone = new EventEmitter();
    const a = start(queue, "a", 2);
    const b = start(queue, "a", 3, gone);
    const last = queue.run("a", new EventEmitter(), async (hasWaited) => hasWaited);
    gone.emit("close");
    a.finish("a1");
    expect([await last, b.started, gone.listenerCount("close")]).toEqual([true, [], 0]);
    expect(await queue.run("b", gone, async (hasWaited) => hasWaited)).toBe(false);
  });

  it("continues with the next work after a failure, and returns the result or the failure to its caller", async () => {
    const queue = new FairQueue({ limitFor: () => 1, hasPriorityWork: () => false });
    const failed = queue.run("a", new EventEmitter(), () => Promise.reject(new Error("no")));
    const next = queue.run("a", new EventEmitter(), async () => 5);
    await expect(failed).rejects.toThrow("no");
    expect(await next).toBe(5);
  });

  it("while there is priority work, runs waiting work one at a time with pauses, but starts other keys at once", async () => {
    const queue = newQueue();
    const a = start(queue, "a", 4);
    hasPriorityWork = true;
    await settle(10);
    a.finish("a1");
    a.finish("a2");
    await settle(79);
    expect(a.started).toEqual(["a1", "a2"]);
    expect(start(queue, "b", 1).started).toEqual(["b1"]);
    await settle(1);
    expect(a.started).toEqual(["a1", "a2", "a3"]);
  });

  it("ends a pause soon after the priority work, and does not add its rest to the next one", async () => {
    const a = start(newQueue(), "a", 5);
    hasPriorityWork = true;
    await settle(500);
    a.finish("a1");
    a.finish("a2");
    await settle();
    hasPriorityWork = false;
    await settle(50);
    expect(a.started).toHaveLength(4);
    hasPriorityWork = true;
    a.finish("a3");
    a.finish("a4");
    await settle();
    expect(a.started).toHaveLength(5);
  });
});
