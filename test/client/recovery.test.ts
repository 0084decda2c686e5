import { afterEach, describe, expect, it, jest } from "@jest/globals";
import { cursorOf, FakeFeed, soon, until } from "./fake-feed.js";
import { follow, isSubscribed, stopAll } from "./follow-feed.js";

describe("a subscription that was rejected or interrupted", () => {
  afterEach(() => {
    jest.useRealTimers();
    jest.restoreAllMocks();
  });
  afterEach(stopAll);

  it.each([
    ["CURSOR_EXPIRED", false],
    ["CURSOR_EXPIRED", true],
    ["CURSOR_AHEAD", false],
    ["EPOCH_CHANGED", true],
  ])(
    "after %s (sent as an error: %s) loads the state again, reports it, and continues from its cursor",
    async (code, asError) => {
      const feed = new FakeFeed();
      feed.head = 5;
      const calls: string[] = [];
      const { seqs, live } = follow(feed, {
        load: async (why) => {
          calls.push(`load ${why}`);
          return cursorOf(4);
        },
        onReload: (why) => void calls.push(`reloaded ${why}`),
      });
      await isSubscribed(feed);
      feed.current!.refuse(code, asError);
      await until(() => feed.requestedCursors.length === 2, "another subscription");
      feed.current!.deliver(10);
      await until(() => live.state === "live", "live");
      expect(calls).toEqual([`load ${code}`, `reloaded ${code}`]);
      expect([feed.requestedCursors, seqs]).toEqual([[cursorOf(0), cursorOf(4)], [5]]);
    },
  );

  it("after UNAVAILABLE subscribes again from the same cursor, after the delay that the server requested", async () => {
    const feed = new FakeFeed();
    follow(feed);
    await isSubscribed(feed);
    const before = Date.now();
    feed.current!.refuse("UNAVAILABLE", false, { retryAfterSeconds: 0.2 });
    await until(() => feed.requestedCursors.length === 2, "another subscription");
    expect(Date.now() - before).toBeGreaterThanOrEqual(195);
    expect(feed.requestedCursors).toEqual([cursorOf(0), cursorOf(0)]);
  });

  it("increases its delay while all attempts fail", async () => {
    jest.useFakeTimers({ doNotFake: ["queueMicrotask"] });
    jest.spyOn(Math, "random").mockReturnValue(0.5);
    const feed = new FakeFeed();
    const times: number[] = [];
    follow(feed, {
      backoff: { from: 10, to: 10_000 },
      subscribe: (_payload, sink) => {
        times.push(Date.now());
        queueMicrotask(() => sink.error(new Error("no network")));
        return () => undefined;
      },
    });
    await jest.advanceTimersByTimeAsync(200);
    const waits = times.slice(1).map((time, index) => time - times[index]!);
    expect(waits).toEqual([15, 25, 45, 85]); // halfway between 10 and 20, 40, 80 and 160
  });

  it("after a gap subscribes again from the last correct event", async () => {
    const feed = new FakeFeed();
    feed.head = 9;
    const { seqs, live } = follow(feed);
    await isSubscribed(feed);
    feed.current!.deliver(2);
    feed.current!.skip(3);
    expect(feed.current).toBeNull();
    await until(() => feed.current !== null, "another subscription");
    expect(feed.requestedCursors).toEqual([cursorOf(0), cursorOf(2)]);
    expect(seqs).toEqual([1, 2]);
    feed.current!.deliver(99);
    await until(() => live.state === "live", "live");
    expect(seqs).toEqual([1, 2, 3, 4, 5, 6, 7, 8, 9]);
  });

  it("drops repeated events without subscribing again", async () => {
    const feed = new FakeFeed();
    feed.head = 3;
    const { seqs, live } = follow(feed);
    await isSubscribed(feed);
    feed.current!.deliver(2);
    feed.current!.repeat(2);
    feed.current!.deliver(1);
    await until(() => live.state === "live", "live");
    expect([seqs, feed.requestedCursors]).toEqual([[1, 2, 3], [cursorOf(0)]]);
  });

  it("treats a later message without `previous` as a gap, because the transport may have started again elsewhere", async () => {
    const feed = new FakeFeed();
    feed.sendsFirstPrevious = false;
    feed.head = 4;
    const { seqs, live } = follow(feed);
    await isSubscribed(feed);
    feed.current!.deliver(2);
    feed.current!.restart(cursorOf(3));
    feed.current!.deliver(1);
    await until(() => feed.current !== null, "another subscription");
    expect(feed.requestedCursors).toEqual([cursorOf(0), cursorOf(2)]);
    feed.current!.deliver(9);
    await until(() => live.state === "live", "live");
    expect(seqs).toEqual([1, 2, 3, 4]);
  });

  it("accepts a first message without `previous`", async () => {
    const feed = new FakeFeed();
    feed.sendsFirstPrevious = false;
    feed.head = 3;
    const { seqs } = follow(feed);
    await isSubscribed(feed);
    feed.current!.deliver(3);
    await until(() => seqs.length === 3, "three events");
    expect(feed.requestedCursors).toEqual([cursorOf(0)]);
  });

  it("updates `after` in the payload with each event, for transports that send the payload again", async () => {
    const feed = new FakeFeed();
    feed.head = 4;
    follow(feed);
    await isSubscribed(feed);
    feed.current!.deliver(4);
    expect(feed.current!.payload.variables["after"]).toBe(cursorOf(4));
  });

  it("after 4401 subscribes once more with a new token, and ends if the next attempt also gets 4401", async () => {
    const feed = new FakeFeed();
    const { live } = follow(feed);
    await isSubscribed(feed);
    feed.current!.lose(4401);
    await isSubscribed(feed);
    await until(() => live.state === "live", "live");
    feed.current!.lose(4401);
    await isSubscribed(feed);
    feed.current!.lose(4401);
    expect(await live.ended).toMatchObject({ reason: "UNAUTHENTICATED", problem: { code: "CLOSE_4401" } });
    expect(feed.requestedCursors.length).toBe(3);
  });

  it("after 4429 does not reconnect at once, because this would disconnect another window", async () => {
    const feed = new FakeFeed();
    const { live } = follow(feed);
    await isSubscribed(feed);
    feed.current!.lose(4429);
    await soon(200);
    expect([feed.requestedCursors.length, live.state]).toEqual([1, "connecting"]);
  });
});
