import { setImmediate as nextTurn } from "node:timers/promises";
import { expect, it } from "@jest/globals";
import type { EntityManager } from "typeorm";
import { type Batch, MergedReads, unmergedBatches } from "../../src/platform/database/merged-reads.js";
import { Overloaded, Semaphore } from "../../src/platform/kernel/semaphore.js";

/** Reads with one connection, which is taken until `free` is called. */
async function busyNode() {
  const connections = new Semaphore(1, 60_000);
  const statements: string[] = [];
  const loader =
    (name: string, during = async (_keys: readonly number[]): Promise<unknown> => null): Batch<number, string> =>
    (reader, keys) =>
      reader.read(async () => {
        statements.push(`${name} ${keys.join()}`);
        await during(keys);
        return keys.map((key) => name + key);
      });
  const reads = new MergedReads(connections, {} as EntityManager);
  return { connections, statements, loader, reads, free: await connections.acquire() };
}

it("merges the waiting calls of a function, and gives each its own values", async () => {
  const { statements, loader, reads, free } = await busyNode();
  const [a, b] = [loader("a"), loader("b")];
  const results = [reads.read(a, [1, 2], false), reads.read(b, [1], false), reads.read(a, [3, 2], false)];
  free();
  expect(await Promise.all(results)).toEqual([["a1", "a2"], ["b1"], ["a3", "a2"]]);
  expect(statements).toEqual(["a 1,2,3", "b 1"]);
});

it("lets no call join a read that has begun", async () => {
  const { statements, loader, reads, free } = await busyNode();
  const running = Promise.withResolvers<void>();
  const a = loader("a", () => running.promise);
  const first = reads.read(a, [1], false);
  free();
  await nextTurn();
  const second = reads.read(a, [1], false);
  running.resolve();
  await Promise.all([first, second]);
  expect(statements).toEqual(["a 1", "a 1"]);
});

it("keeps a large call apart", async () => {
  const { statements, loader, reads, free } = await busyNode();
  const [a, many] = [loader("a"), Array.from({ length: 200 }, (_, key) => key)];
  const results = [reads.read(a, many, false), reads.read(a, [-1], false)];
  free();
  await Promise.all(results);
  expect(statements.at(-1)).toBe("a -1");
});

it("keeps the calls of a marked function apart", async () => {
  const { statements, loader, reads, free } = await busyNode();
  const a = loader("a");
  unmergedBatches.add(a);
  const results = [reads.read(a, [1], false), reads.read(a, [2], false)];
  free();
  await Promise.all(results);
  expect(statements).toEqual(["a 1", "a 2"]);
});

it("fails only the call whose key is the cause, and repeats nothing on an overloaded database", async () => {
  const { statements, loader, reads, free } = await busyNode();
  const a = loader("a", async (keys) => keys.includes(13) && Promise.reject(new Error("bad key")));
  const b = loader("b", () => Promise.reject(new Overloaded()));
  const results = Promise.allSettled([a, b].flatMap((batch) => [1, 13].map((key) => reads.read(batch, [key], false))));
  free();
  expect((await results).map(({ status }) => status)).toEqual(["fulfilled", "rejected", "rejected", "rejected"]);
  expect(statements.toSorted()).toEqual(["a 1", "a 1,13", "a 13", "b 1,13"]);
});

it("runs urgent calls first, but only one of them before the check of a session", async () => {
  const { connections, statements, loader, reads, free } = await busyNode();
  const results = [reads.read(loader("phone"), [1], false)];
  results.push(reads.read(loader("chair"), [1], true), reads.read(loader("chair"), [2], true));
  await nextTurn();
  const session = connections.run(async () => statements.push("session"), true);
  free();
  await Promise.all([...results, session]);
  expect(statements).toEqual(["chair 1", "session", "chair 2", "phone 1"]);
});

it("needs only one connection for a function with several reads, or with none", async () => {
  const { connections, loader, reads, free } = await busyNode();
  free();
  const both: Batch<number, string> = async (reader, keys) =>
    (await Promise.all([loader("a")(reader, keys), loader("b")(reader, keys)]))[1];
  expect(await reads.read(both, [1], false)).toEqual(["b1"]);
  expect(await reads.read(async (_reader, keys) => [...keys], [1], false)).toEqual([1]);
  expect(connections.isIdle).toBe(true);
});
