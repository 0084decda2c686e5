import { afterEach, beforeEach, describe, expect, it, jest } from "@jest/globals";
import { ConnectionShares, WAITING_LIMITS } from "../../src/platform/database/connection-shares.js";

let shares;
/** The transactions that have a connection, by name, with the functions that end them. */
let running;
let outcomes;
beforeEach(() => {
  jest.useFakeTimers();
  [shares, running, outcomes] = [new ConnectionShares(15), new Map(), new Map()];
});
afterEach(() => void jest.useRealTimers());

const pass = (milliseconds = 0) => jest.advanceTimersByTimeAsync(milliseconds);
const names = (prefix, count) => Array.from({ length: count }, (_, index) => `${prefix}${index}`);
const inLine = (key) => (turn) => turn.joinLine?.(key);
const waitsForLock = (turn) => turn.leaveReserve();

async function start(kind, all, begin = () => undefined) {
  for (const name of [all].flat())
    void shares
      .run(kind, async (turn) => {
        begin(turn);
        await new Promise((end, fail) => running.set(name, { end, fail })).finally(() => running.delete(name));
        return "done";
      })
      .catch((error) => error.name)
      .then((outcome) => outcomes.set(name, outcome));
  await pass();
}

async function end(name, code) {
  if (code) running.get(name).fail(Object.assign(new Error(code), { code, name: code }));
  else running.get(name).end();
  await pass();
}

describe("a line", () => {
  it("has four connections, keeps its order, and leaves the others to other lines", async () => {
    await start("request", names("a", 50), inLine("a"));
    await start("request", "b", inLine("b"));
    expect([...running.keys()]).toEqual(["a0", "a1", "a2", "a3", "b"]);
    await end("a1");
    await start("request", "late", inLine("a"));
    await end("a0", "23505");
    expect([...running.keys()]).toEqual(["a2", "a3", "b", "a4", "a5"]);
    while (running.size > 0) await end([...running.keys()][0]);
    expect(outcomes.size).toBe(52);
    expect(shares.lines.size).toBe(0);
  });

  it("refuses at once when it is full, and those that have waited too long", async () => {
    await start("request", [...names("a", 4 + WAITING_LIMITS.lineLength), "extra"], inLine("a"));
    expect([...outcomes]).toEqual([["extra", "Overloaded"]]);
    await pass(WAITING_LIMITS.lineMilliseconds);
    expect(outcomes.size).toBe(WAITING_LIMITS.lineLength + 1);
    await end("a0");
    expect([...running.keys()]).toEqual(["a1", "a2", "a3"]);
  });

  it("takes a batch at its front, and does not stop a request that is in another line already", async () => {
    await start("request", names("a", 9), inLine("a"));
    await start("ahead", "batch", inLine("a"));
    await start("request", "both", (turn) => ["b", "a"].forEach(turn.joinLine));
    await end("a0");
    expect([...running.keys()]).toEqual(["a1", "a2", "a3", "both", "batch"]);
  });

  it("works with a single connection", async () => {
    shares = new ConnectionShares(1);
    await start("request", names("a", 3), inLine("a"));
    await start("urgent", "vote", waitsForLock);
    while (running.size > 0) await end([...running.keys()][0]);
    expect([...outcomes.values()]).toEqual(["done", "done", "done", "done"]);
  });
});

describe("an urgent transaction", () => {
  it("finds the reserve free, however many others wait for locks", async () => {
    await start("request", names("other", 30));
    await start("urgent", names("blocked", 30), waitsForLock);
    await start("urgent", names("vote", 5));
    expect([...running.keys()]).toEqual([...names("other", 10), ...names("vote", 5)]);
    await end("other0");
    expect([...running.keys()].at(-1)).toBe("blocked0");
  });

  it("shares the reserve with snapshots, which leave it two connections", async () => {
    await start("urgent", names("blocked", 2), waitsForLock);
    await start("request", names("other", 30));
    let snapshots = 0;
    for (let count = 0; count < 7; count += 1) void shares.acquire().then(() => (snapshots += 1));
    await pass();
    await start("urgent", names("vote", 3));
    expect([snapshots, ...[...running.keys()].slice(10)]).toEqual([3, "vote0", "vote1"]);
  });

  it("goes on when its own lock is free, although no other connection is", async () => {
    let isLocked = true;
    await start("request", names("other", 10));
    await start("urgent", "vote", (turn) => isLocked && turn.leaveReserve());
    await pass(500);
    expect(running.has("vote")).toBe(false);
    isLocked = false;
    await pass(50);
    expect(running.has("vote")).toBe(true);
  });

  it("waits for its lock five times as long as PostgreSQL does, and then gives its connection back", async () => {
    await start("urgent", "vote", waitsForLock);
    for (let attempt = 0; attempt < 5; attempt += 1) {
      await pass(2_000);
      await end("vote", "55P03");
    }
    expect(outcomes.get("vote")).toBe("Overloaded");
    await start("request", names("other", 15));
    expect(running.size).toBe(10);
  });

  it("is not repeated if it may have been committed", async () => {
    await start("urgent", "vote", waitsForLock);
    await end("vote", "ECONNRESET");
    expect(outcomes.get("vote")).toBe("ECONNRESET");
  });
});
