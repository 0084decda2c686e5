import { EventEmitter } from "node:events";
import { afterEach, beforeEach, describe, expect, it, jest } from "@jest/globals";
import { LiveCounters } from "../../src/event-log/counters.js";
import { Follower } from "../../src/event-log/live-queries/follower.js";
import { LiveDocument } from "../../src/event-log/live-queries/live-document.js";
import { MovingFollower } from "../../src/event-log/live-queries/moving-follower.js";
import { Outlet } from "../../src/event-log/live-queries/outlet.js";
import { type Payer, ReadQueue } from "../../src/event-log/live-queries/read-queue.js";

beforeEach(() => void jest.useFakeTimers());
afterEach(() => void jest.useRealTimers());

const pass = (milliseconds: number) => new Promise<void>((resolve) => setTimeout(resolve, milliseconds));

describe("reads of live queries", () => {
  /** Each payer has a document that is always due. Returns the per cent of 100 seconds that each has read. */
  async function sharesOf(payers: readonly Payer[], burst = 0): Promise<number[]> {
    const queue = new ReadQueue(burst);
    const reads = payers.map(() => 0);
    const repeat = async (payer: Payer, index: number) => {
      for (;;) await queue.run(payer, new EventEmitter(), () => pass(500).then(() => void (reads[index]! += 1)));
    };
    payers.forEach((payer, index) => void repeat(payer, index));
    await jest.advanceTimersByTimeAsync(100_000);
    return reads.map((count) => count / 2);
  }

  it("take a quarter of the time for one account, however many documents it has, and leave another its quarter", async () => {
    expect(await sharesOf([...Array(5).fill({ accountId: "a" }), { accountId: "b" }])).toEqual([5, 5, 5, 5, 5, 25]);
  });

  it("take half of it for all accounts, and do not hold up what a room shares", async () => {
    const accounts = [..."abcde"].map((accountId) => ({ accountId }));
    const shares = await sharesOf([{ topicId: "a" }, { topicId: "a" }, ...accounts]);
    expect(shares.splice(0, 2)).toEqual([25, 25]);
    expect(shares.reduce((sum, share) => sum + share)).toBe(50);
    expect(Math.min(...shares)).toBeGreaterThan(5);
  });

  it("do not wait for one long read of another account", async () => {
    const [queue, read] = [new ReadQueue(0), jest.fn(() => pass(10))];
    for (const duration of [9_000, 9_000]) void queue.run({ accountId: "a" }, new EventEmitter(), () => pass(duration));
    void queue.run({ accountId: "b" }, new EventEmitter(), read);
    await jest.advanceTimersByTimeAsync(1);
    expect(read).toHaveBeenCalled();
  });

  it("are shared for one set of variables of each account", () => {
    const document = new LiveDocument({ intervals: { liveQueryRefresh: 30_000 } } as any);
    const [english, french, arabic] = [{}, {}, {}];
    const follower = (accountId: string, query: object): any => ({ options: { accountId, query } });
    document.followers.add(follower("a", english)).add(follower("b", french));
    const newcomers = [follower("a", french), follower("a", arabic), follower("c", arabic)];
    expect(newcomers.map((newcomer) => document.hasRoomFor(newcomer))).toEqual([true, false, true]);
  });

  it("can use their share in advance", async () => {
    expect(await sharesOf([{ accountId: "a" }], 4_000)).toEqual([26]);
  });

  it("go on for an account whose waiting document has ended", async () => {
    const [queue, ended, read] = [new ReadQueue(0), new EventEmitter(), jest.fn(() => pass(100))];
    for (const accountId of "ac") void queue.run({ accountId }, new EventEmitter(), () => pass(100));
    for (const document of [ended, ended]) void queue.run({ accountId: "b" }, document, () => pass(100));
    ended.emit("close");
    void queue.run({ accountId: "b" }, new EventEmitter(), read);
    await jest.advanceTimersByTimeAsync(2_000);
    expect(read).toHaveBeenCalledTimes(1);
  });
});

it.each([
  [64, 1_000],
  [8_000, 5_000],
])("after a whole result of %i KiB, a paced client gets the newest one %i ms later", (kibibytes, pause) => {
  const result: any = { revision: 1, bytes: kibibytes * 1024 };
  const sent: number[] = [];
  const sink = { isReady: () => true, write: () => sent.push(result.revision) > 0 };
  const outlet = new Outlet(sink as any, new LiveCounters(), true);
  const follower = new Follower({ outlet, receives: { patches: false, gzip: false } } as any);
  const send = () => follower.send(result, send);
  for (result.revision of [1, 2, 3]) send();
  jest.advanceTimersByTime(pause - 10);
  expect(sent).toEqual([1]);
  jest.advanceTimersByTime(20);
  expect(sent).toEqual([1, 3]);
});

it("a person's results are paced, but the first one after a move does not wait", async () => {
  const stays: Follower[] = [];
  const moving = new MovingFollower({
    terms: { termsAt: async (objectId: string) => ({ objectId }) },
    sink: { isReady: () => true, write: () => true },
    counters: new LiveCounters(),
    queryAt: () => ({}),
    attach: (follower: Follower) => stays.push(follower),
  } as any);
  const sendsAtOnce = (digest: string) =>
    stays.at(-1)!.send({ revision: 1, bytes: 64 * 1024, digest, within: () => [] } as any, () => undefined);
  await moving.moveTo("plenary");
  expect([sendsAtOnce("open"), sendsAtOnce("suspended")]).toEqual([true, false]);
  await moving.moveTo("africa");
  expect(sendsAtOnce("africa")).toBe(true);
});
