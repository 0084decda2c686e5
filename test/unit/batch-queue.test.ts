import { describe, expect, it, jest } from "@jest/globals";
import { BatchQueue, type Outcome } from "../../src/platform/kernel/batch-queue.js";

interface Job {
  readonly items: readonly number[];
  finish(): void;
  fail(error: Error): void;
}

/** Creates a queue whose batches end only when the test finishes them. */
function controlled(most = 100, patience = 1_000): { batches: BatchQueue<number, number>; jobs: Job[] } {
  const jobs: Job[] = [];
  const batches = new BatchQueue<number, number>(
    (_key, items) =>
      new Promise((resolve, reject) => {
        const outcomes = items.map((item): Outcome<number> =>
          item < 0 ? { error: new Error(`bad ${item}`) } : { value: item * 10 },
        );
        jobs.push({ items, finish: () => resolve(outcomes), fail: reject });
      }),
    { maximumBatchSize: most, timeoutMilliseconds: patience },
  );
  return { batches, jobs };
}
const settle = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

describe("BatchQueue", () => {
  it("refuses an item at once if too many of its key wait", async () => {
    const batches = new BatchQueue((_key, items) => Promise.resolve(items.map((value) => ({ value }))), {
      maximumBatchSize: 9,
      maximumWaiting: 2,
    });
    const results = ["a", "a", "a", "b"].map((key, item) => batches.run(key, item).catch(({ name }) => name));
    expect(await Promise.all(results)).toEqual([0, 1, "Overloaded", 3]);
  });

  it("starts a single item at once, and combines those that arrive while it runs", async () => {
    const { batches, jobs } = controlled();
    const first = batches.run("a", 1);
    await settle();
    const others = [2, 3, 4].map((item) => batches.run("a", item));
    await settle();
    expect(jobs.map((job) => job.items)).toEqual([[1]]);
    jobs[0]!.finish();
    await settle();
    expect(jobs.map((job) => job.items)).toEqual([[1], [2, 3, 4]]);
    jobs[1]!.finish();
    expect(await Promise.all([first, ...others])).toEqual([10, 20, 30, 40]);
  });

  it("combines items that arrive in the same turn of the event loop", async () => {
    const { batches, jobs } = controlled();
    const results = [1, 2, 3].map((item) => batches.run("a", item));
    await settle();
    expect(jobs.map((job) => job.items)).toEqual([[1, 2, 3]]);
    jobs[0]!.finish();
    expect(await Promise.all(results)).toEqual([10, 20, 30]);
  });

  it("lets each batch wait for further items if it has a delay", async () => {
    const sizes: number[] = [];
    const work = async (_key: string, items: readonly number[]): Promise<Outcome<number>[]> => {
      sizes.push(items.length);
      return items.map((value) => ({ value }));
    };
    const batches = new BatchQueue<number, number>(work, { maximumBatchSize: 4, delayOf: () => 30 });
    const results = [batches.run("a", 1), batches.run("a", 2)];
    await settle();
    results.push(...[3, 4, 5].map((item) => batches.run("a", item)));
    expect(await Promise.all(results)).toEqual([1, 2, 3, 4, 5]);
    expect(sizes).toEqual([4, 1]);
  });

  it("starts the first item after a quiet moment at once, and paces those that follow", async () => {
    jest.useFakeTimers();
    try {
      const start = performance.now();
      const batches: [number, readonly number[]][] = [];
      const work = async (_key: string, items: readonly number[]): Promise<Outcome<number>[]> => {
        batches.push([performance.now() - start, items]);
        return items.map((value) => ({ value }));
      };
      const delayOf = (item: number): number => (item < 1_000 ? 0 : 100);
      const queue = new BatchQueue(work, { maximumBatchSize: 9, intervalMilliseconds: 100, delayOf });
      for (const at of [0, 30, 60, 150, 400, 1_000, 1_050]) {
        await jest.advanceTimersByTimeAsync(start + at - performance.now());
        void queue.run("a", at);
      }
      await jest.runAllTimersAsync();
      expect(batches).toEqual([
        [0, [0]],
        [100, [30, 60]],
        [200, [150]],
        [400, [400]],
        [1_100, [1_000, 1_050]],
      ]);
    } finally {
      jest.useRealTimers();
    }
  });

  it("limits the size of a batch, and runs different keys in parallel", async () => {
    const { batches, jobs } = controlled(2);
    const results = [1, 2, 3, 4, 5].map((item) => batches.run("a", item));
    const other = batches.run("b", 9);
    await settle();
    expect(jobs.map((job) => job.items)).toEqual([[1, 2], [9]]);
    jobs[1]!.finish();
    expect(await other).toBe(90);
    for (const turn of [0, 2, 3]) {
      jobs[turn]!.finish();
      await settle();
    }
    expect(jobs.map((job) => job.items)).toEqual([[1, 2], [9], [3, 4], [5]]);
    expect(await Promise.all(results)).toEqual([10, 20, 30, 40, 50]);
  });

  it("runs two batches at a time, while the items of other keys form larger batches that take turns", async () => {
    const { batches, jobs } = controlled(2);
    const results = [1, 2, 3].map((item) => batches.run("a", item));
    results.push(batches.run("b", 4), batches.run("c", 5));
    await settle();
    results.push(batches.run("c", 6));
    await settle();
    expect(jobs.map((job) => job.items)).toEqual([[1, 2], [4]]);
    for (const turn of [0, 1, 2, 3]) {
      jobs[turn]!.finish();
      await settle();
    }
    expect(jobs.map((job) => job.items)).toEqual([[1, 2], [4], [5, 6], [3]]);
    expect(await Promise.all(results)).toEqual([10, 20, 30, 40, 50, 60]);
  });

  it("returns a result or an error for each item, and continues after a failed batch", async () => {
    const { batches, jobs } = controlled();
    const first = batches.run("a", 1);
    await settle();
    const rest = [-2, 3].map((item) => batches.run("a", item).catch((error: Error) => error.message));
    jobs[0]!.fail(new Error("lost"));
    await expect(first).rejects.toThrow("lost");
    await settle();
    jobs[1]!.finish();
    expect(await Promise.all(rest)).toEqual(["bad -2", 30]);
    const again = batches.run("a", 4);
    await settle();
    jobs[2]!.finish();
    expect(await again).toBe(40);
  });

  it("rejects an item that has waited too long without running it", async () => {
    const { batches, jobs } = controlled(100, 20);
    const first = batches.run("a", 1);
    await settle();
    await expect(batches.run("a", 2)).rejects.toMatchObject({ code: "53300" });
    const third = batches.run("a", 3);
    jobs[0]!.finish();
    await first;
    await settle();
    expect(jobs[1]!.items).toEqual([3]);
    jobs[1]!.finish();
    expect(await third).toBe(30);
  });
});
