import { afterEach, beforeEach, describe, expect, it, jest } from "@jest/globals";
import type { Client as Sockets } from "graphql-ws";
import type { Client } from "urql";
import { ServerClock } from "../../clients/web/src/live/clock.js";
import { type Phase, watchConnection } from "../../clients/web/src/live/connection.js";
import { EventThrottle } from "../../clients/web/src/live/throttle.js";
import { noteOutdated } from "../../clients/web/src/live/outdated.js";
import fc from "../support/fast-check.js";

beforeEach(() => void jest.useFakeTimers());
afterEach(() => void jest.useRealTimers());

interface Event {
  readonly __typename: string;
  readonly seq: number;
  readonly ballot?: { readonly id: string };
  readonly eligibleDelegation?: object | null;
}
const vote = (seq: number, ballot = "b1", voter: object | null = { seq }): Event => ({
  __typename: seq % 2 ? "VoteCastEvent" : "VoteChangedEvent",
  seq,
  ballot: { id: ballot },
  eligibleDelegation: voter,
});
const other = (seq: number): Event => ({ __typename: "BallotClosedEvent", seq, ballot: { id: "b1" } });

/**
 * Returns an EventThrottle and a list of the events that it delivers, with the time and the voters and seats
 * that it has added.
 */
function throttled() {
  const delivered: { at: number; seq: number; voters: number[]; seats: object[] }[] = [];
  const throttle = new EventThrottle((result) => {
    const { seq, voters = [], seats = [] } = result.data!["roundTableEvents"];
    delivered.push({ at: performance.now(), seq, voters: voters.map((voter: Event) => voter.seq), seats });
  });
  return { throttle, delivered, add: (event: Event) => throttle.add({ data: { roundTableEvents: event } }) };
}

describe("votes that arrive very fast", () => {
  it("are shown at once, then at most four times a second, and the last one always", () => {
    const { delivered, add } = throttled();
    const start = performance.now();
    for (let seq = 1; seq <= 100; seq += 1) {
      add(vote(seq));
      jest.advanceTimersByTime(10);
    }
    jest.advanceTimersByTime(1_000);
    expect(delivered[0]).toMatchObject({ at: start, seq: 1 });
    expect(delivered.at(-1)!.seq).toBe(100);
    expect(delivered.length).toBeLessThanOrEqual(6);
    delivered.slice(1).forEach(({ at }, index) => expect(at - delivered[index]!.at).toBeGreaterThanOrEqual(250));
  });

  it("keep the voters of dropped events, even if the last event has none", () => {
    const { delivered, add } = throttled();
    [vote(1), vote(2), vote(3), vote(4, "b1", null)].forEach(add);
    jest.advanceTimersByTime(1_000);
    expect(delivered.map(({ seq }) => seq)).toEqual([1, 4]);
    expect(delivered.map(({ voters }) => voters)).toEqual([[1], [2, 3]]);
  });

  it("are throttled together with check-ins and check-outs, of which all seats are kept", () => {
    const { delivered, add } = throttled();
    const presence = (seq: number): Event & { seat: object } => ({
      __typename: seq % 2 ? "DelegateCheckedInEvent" : "DelegateCheckedOutEvent",
      seq,
      seat: { id: `s${seq}` },
    });
    [presence(1), presence(2), presence(3), vote(4), presence(5)].forEach(add);
    jest.advanceTimersByTime(250);
    expect(delivered.map(({ seq }) => seq)).toEqual([1, 4, 5]);
    expect(delivered.flatMap(({ seats }) => seats)).toEqual(["s1", "s2", "s3", "s5"].map((id) => ({ id })));
  });

  it("are delivered before any later event", () => {
    const { delivered, add } = throttled();
    [vote(1), vote(2), vote(3), other(4), vote(5)].forEach(add);
    expect(delivered.map(({ seq }) => seq)).toEqual([1, 3, 4]);
    jest.advanceTimersByTime(250);
    expect(delivered.map(({ seq }) => seq)).toEqual([1, 3, 4, 5]);
  });

  it("are delivered for each ballot, in the order of the last votes, and at once when the page is closed", () => {
    const { throttle, delivered, add } = throttled();
    [vote(1), vote(2, "b1"), vote(3, "b2"), vote(4, "b1")].forEach(add);
    throttle.flush();
    expect(delivered.map(({ seq }) => seq)).toEqual([1, 3, 4]);
    jest.advanceTimersByTime(10_000);
    expect(delivered).toHaveLength(3);
  });

  it("lead to the same result as without throttling, for any order and timing", async () => {
    const step = fc.record({
      wait: fc.integer({ min: 0, max: 400 }),
      kind: fc.constantFrom("vote", "vote", "vote", "silent", "other"),
      ballot: fc.constantFrom("b1", "b2"),
    });
    await fc.assert(
      fc.property(fc.array(step, { maxLength: 60 }), (steps) => {
        const { delivered, add } = throttled();
        const events = steps.map(({ kind, ballot }, seq) =>
          kind === "other" ? other(seq) : vote(seq, ballot, kind === "silent" ? null : { seq }),
        );
        events.forEach((event, index) => {
          jest.advanceTimersByTime(steps[index]!.wait);
          add(event);
        });
        jest.advanceTimersByTime(1_000);
        const received = events.map(({ seq }) => seq);
        const seqs = delivered.map(({ seq }) => seq);
        // Expects the original order, all events that are not votes, the last vote of each ballot, and each voter
        // once.
        expect(seqs).toEqual([...seqs].sort((a, b) => a - b));
        expect(new Set(seqs).size).toBe(seqs.length);
        expect(
          received.filter((seq) => events[seq]!.__typename === "BallotClosedEvent" && !seqs.includes(seq)),
        ).toEqual([]);
        for (const ballot of ["b1", "b2"]) {
          const last = events.findLast(
            (event) => event.ballot?.id === ballot && event.__typename !== "BallotClosedEvent",
          );
          if (last) expect(seqs).toContain(last.seq);
        }
        const voters = delivered.flatMap((one) => one.voters);
        expect(voters.sort((a, b) => a - b)).toEqual(
          events.filter(({ eligibleDelegation }) => eligibleDelegation).map(({ seq }) => seq),
        );
      }),
      { numRuns: 150 },
    );
  });
});

/** Returns a connection with simulated time, the changes that it reports, and functions that simulate the server. */
function watchTestConnection() {
  const listeners = new Map<string, () => void>();
  const sockets = {
    on: (name: string, listener: () => void) => (listeners.set(name, listener), () => listeners.delete(name)),
  };
  const changes: { phase: Phase; upToDateUntil: number }[] = [];
  const connection = watchConnection(sockets as unknown as Sockets, (phase, upToDateUntil) =>
    changes.push({ phase, upToDateUntil }),
  );
  return {
    connection,
    changes,
    listeners,
    phases: () => changes.map(({ phase }) => phase),
    receive: (kind = "message") => listeners.get(kind)!(),
    /** Advances the time while the server responds to a ping every 5 seconds. */
    healthy: (seconds: number) => {
      for (let second = 1; second <= seconds; second += 1) {
        jest.advanceTimersByTime(1_000);
        if (second % 5 === 0) listeners.get("pong")!();
      }
    },
    silent: (seconds: number) => jest.advanceTimersByTime(seconds * 1_000),
  };
}

describe("the state of the connection", () => {
  it("is live as soon as the feed is, and is reported once", () => {
    const { connection, phases, healthy, receive } = watchTestConnection();
    receive("connected");
    connection.setState("live");
    healthy(60);
    expect(phases()).toEqual(["live"]);
  });

  it("is not live while a part of the page is behind, and keeps the time since which", () => {
    const { connection, changes, phases, healthy } = watchTestConnection();
    connection.setState("live");
    healthy(5);
    const since = performance.now();
    noteOutdated("text", true);
    healthy(30);
    noteOutdated("text", false);
    healthy(1);
    expect([phases(), changes[1]!.upToDateUntil]).toEqual([["live", "outdated", "live"], since]);
  });

  it("does not change when the connection is back within seconds", () => {
    const { connection, phases, healthy, silent, receive } = watchTestConnection();
    receive("connected");
    connection.setState("live");
    healthy(10);
    connection.setState("connecting");
    silent(5);
    receive("connected");
    connection.setState("catching up");
    connection.setState("live");
    healthy(20);
    expect(phases()).toEqual(["live"]);
  });

  it("is checking after 7 seconds of silence, behind after 10 with the time of the last message, and back before it is live again", () => {
    const { connection, changes, phases, healthy, silent, receive } = watchTestConnection();
    receive("connected");
    connection.setState("live");
    healthy(10);
    const heardLast = performance.now();
    silent(9);
    expect(phases()).toEqual(["live", "checking"]);
    silent(6);
    const behind = changes.filter(({ phase }) => phase === "behind");
    expect(behind.length).toBeGreaterThanOrEqual(5);
    expect(behind.every(({ upToDateUntil }) => upToDateUntil === heardLast)).toBe(true);
    receive("connected");
    connection.setState("live");
    expect(phases().at(-1)).toBe("back");
    healthy(10);
    expect(phases().slice(phases().lastIndexOf("behind"))).toEqual(["behind", "back", "live"]);
  });

  it("is behind when the WebSocket is connected but the feed does not recover", () => {
    const { connection, phases, healthy, receive } = watchTestConnection();
    receive("connected");
    connection.setState("live");
    healthy(5);
    connection.setState("reloading");
    healthy(15);
    expect(phases().at(-1)).toBe("behind");
  });

  const storm = (seconds: number, receive: () => void): void => {
    for (let tick = 0; tick < seconds * 10; tick += 1) {
      jest.advanceTimersByTime(100);
      receive();
    }
  };

  it("is live during a constant stream of events, although the feed never finishes catching up", () => {
    const { connection, phases, receive } = watchTestConnection();
    receive("connected");
    connection.setState("live");
    storm(2, receive);
    connection.setState("catching up");
    storm(30, receive);
    expect(phases()).toEqual(["live"]);
  });

  it("is live soon after an interruption during many events, but not before the missed events have arrived", () => {
    const { connection, phases, receive, silent } = watchTestConnection();
    receive("connected");
    connection.setState("live");
    storm(2, receive);
    connection.setState("connecting");
    silent(15);
    expect(phases().at(-1)).toBe("behind");
    receive("connected");
    connection.setState("catching up");
    storm(2, receive);
    expect(phases().at(-1)).toBe("behind");
    storm(2, receive);
    expect(phases().at(-1)).toBe("back");
    storm(10, receive);
    expect(phases().at(-1)).toBe("live");
  });

  it("is starting for 10 seconds, and behind if nothing has arrived by then", () => {
    const { phases, silent } = watchTestConnection();
    silent(9);
    expect(phases()).toEqual([]);
    silent(3);
    expect(phases()[0]).toBe("behind");
  });

  it("removes its listeners when the page is closed", () => {
    const { connection, listeners, changes, silent } = watchTestConnection();
    connection.stop();
    silent(60);
    expect([listeners.size, changes.length]).toEqual([0, 0]);
  });
});

describe("the server's time", () => {
  /**
   * Returns a server whose clock differs from the device's. `trips` are the round-trip times, and `way` is the part of
   * them before the server reads its clock.
   */
  function server(offset: number, trips: readonly number[], way = 0.5) {
    const started = { device: Date.now(), ticks: performance.now() };
    const wrong = { offset };
    let requestCount = 0;
    const truth = (): number => started.device + wrong.offset + (performance.now() - started.ticks);
    const query = () => ({
      toPromise: async () => {
        const trip = trips[requestCount % trips.length]!;
        requestCount += 1;
        await jest.advanceTimersByTimeAsync(trip * way);
        const serverTime = new Date(truth()).toISOString();
        await jest.advanceTimersByTimeAsync(trip * (1 - way));
        return trip > 5_000 ? {} : { data: { serverTime } };
      },
    });
    return { clock: new ServerClock({ query } as unknown as Client), truth, wrong, requestCount: () => requestCount };
  }
  const HOUR = 3_600_000;

  it.each([-7 * HOUR, -1_500, 0, 3 * HOUR])("is known on a device whose clock is wrong by %d ms", async (offset) => {
    const { clock, truth } = server(offset, [80]);
    await clock.measure();
    expect(Math.abs(clock.now() - truth())).toBeLessThanOrEqual(2);
    await jest.advanceTimersByTimeAsync(HOUR);
    expect(Math.abs(clock.now() - truth())).toBeLessThanOrEqual(2);
  });

  it.each([
    ["the shortest of five round trips", [900, 700, 320, 800, 600], 5, 160],
    ["the first short round trip", [900, 300, 20], 2, 150],
  ])("is taken from %s", async (_, trips, requests, error) => {
    // All of the delay is before the server reads its clock, so the error is half of the round trip.
    const { clock, truth, requestCount } = server(0, trips, 1);
    await clock.measure();
    expect([requestCount(), clock.now() - truth()]).toEqual([requests, error]);
  });

  it("is the time of the device until the server has responded", async () => {
    const { clock } = server(HOUR, [6_000]);
    await clock.measure();
    expect(clock.now()).toBe(Date.now());
  });

  it("is corrected by at most 100 ms per second and never runs backwards", async () => {
    const { clock, truth, wrong } = server(0, [20]);
    await clock.measure();
    clock.now();
    for (const change of [-1_000, 1_500]) {
      wrong.offset += change;
      await clock.measure();
      let before = clock.now();
      for (let tick = 0; tick < 100; tick += 1) {
        await jest.advanceTimersByTimeAsync(200);
        const now = clock.now();
        expect(now - before).toBeGreaterThanOrEqual(179);
        expect(now - before).toBeLessThanOrEqual(221);
        before = now;
      }
      expect(Math.abs(clock.now() - truth())).toBeLessThanOrEqual(2);
    }
  });

  it("is corrected at once after the device has slept", async () => {
    const { clock, truth, wrong } = server(0, [20]);
    await clock.measure();
    clock.now();
    wrong.offset += 5 * 60_000;
    await clock.measure();
    expect(Math.abs(clock.now() - truth())).toBeLessThanOrEqual(2);
  });

  it("is requested once for simultaneous calls", async () => {
    const { clock, requestCount } = server(0, [20]);
    await Promise.all([clock.measure(), clock.measure()]);
    expect(requestCount()).toBe(1);
  });
});
