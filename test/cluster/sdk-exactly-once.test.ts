// Covers: clients/sdk/
import { describe, expect, it } from "@jest/globals";
import { type Live, type LiveState, resume } from "../../clients/sdk/live.js";
import { cursorOf, FakeFeed, soon, until } from "../client/fake-feed.js";
import fc from "../support/fast-check.js";

/** An app that stores the number of the last event and records an error for each event that is not the next one. */
class App {
  position = 0;
  readonly unexpectedEvents: string[] = [];
  readonly states: LiveState[] = [];
  reloads = 0;
  firstLoaded: number | null = null;
  handled = 0;
  readonly live: Live;

  constructor(
    readonly feed: FakeFeed,
    slowness: number,
    maxPending: number,
  ) {
    this.live = resume<{ seq: number }>({
      subscribe: feed.subscribe,
      query: "subscription",
      load: async () => {
        if (slowness > 0) await soon(slowness);
        this.reloads += 1;
        this.position = feed.head;
        this.firstLoaded ??= feed.head;
        return cursorOf(feed.head, feed.epoch);
      },
      onEvent: ({ data }) => {
        if (data?.seq !== this.position + 1) this.unexpectedEvents.push(`${data?.seq} behind ${this.position}`);
        this.position = data?.seq ?? NaN;
        this.handled += 1;
        return slowness > 0 && this.handled % 7 === 0 ? soon(slowness) : undefined;
      },
      onState: (state) => void this.states.push(state),
      maxPending,
      backoff: { from: 0, to: 1 },
      quiet: 1,
    });
  }

  /** Delivers all events without further failures, and waits until the app has handled them. */
  async catchUp(): Promise<void> {
    await until(
      () => {
        this.feed.current?.deliver(1_000);
        return this.position === this.feed.head && this.live.state === "live";
      },
      `number ${this.feed.head}`,
      2_000,
    );
  }
}

type Step = (app: App) => unknown;
const step = (name: string, run: Step): fc.Arbitrary<{ name: string; run: Step }> => fc.constant({ name, run });
const small = fc.integer({ min: 1, max: 6 });
const steps = (damagesLog: boolean): fc.Arbitrary<{ name: string; run: Step }[]> =>
  fc.array(
    fc.oneof(
      { weight: 6, arbitrary: small.map((n) => ({ name: `+${n}`, run: ({ feed }: App) => (feed.head += n) })) },
      {
        weight: 6,
        arbitrary: small.map((n) => ({ name: `send ${n}`, run: ({ feed }: App) => feed.current?.deliver(n) })),
      },
      { weight: 4, arbitrary: step("wait", () => soon(1)) },
      small.map((n) => ({ name: `skip ${n}`, run: ({ feed }: App) => feed.current?.skip(n) })),
      small.map((n) => ({ name: `repeat ${n}`, run: ({ feed }: App) => feed.current?.repeat(n) })),
      step("start again as sent", ({ feed }) => feed.current?.restart(feed.requestedCursors.at(-1))),
      step("start again as it is", ({ feed }) => feed.current?.restart(feed.current.payload.variables["after"])),
      step("lose 1006", ({ feed }) => feed.current?.lose(1006)),
      step("lose 1012", ({ feed }) => feed.current?.lose(1012)),
      step("close event", ({ feed }) => feed.current?.sink.error({ code: 1013, reason: "slow" })),
      step("network error", ({ feed }) => feed.current?.sink.error(new Error("network"))),
      fc.boolean().map((asError) => ({
        name: "UNAVAILABLE",
        run: ({ feed }: App) => feed.current?.refuse("UNAVAILABLE", asError),
      })),
      ...(damagesLog
        ? [
            step("expire", ({ feed }) => (feed.low = feed.head + 1)),
            step("restore", ({ feed }) => {
              feed.epoch += 1;
              feed.current?.lose(1006);
            }),
            step("lose the tail", ({ feed }) => {
              feed.head = Math.max(0, feed.head - 2);
              feed.low = Math.min(feed.low, feed.head + 1);
              feed.epoch += 1;
              feed.current?.lose(1012);
            }),
          ]
        : []),
    ),
    { minLength: 5, maxLength: 60 },
  );

const runRandomSteps = (damagesLog: boolean) =>
  fc.asyncProperty(
    steps(damagesLog),
    fc.boolean(),
    fc.constantFrom(0, 0, 2),
    fc.constantFrom(1, 3, 1_000),
    async (script, tellsStart, slowness, maxPending) => {
      const feed = new FakeFeed();
      feed.sendsFirstPrevious = tellsStart;
      feed.head = 3;
      const app = new App(feed, slowness, maxPending);
      for (const { run } of script) await run(app);
      await app.catchUp();
      app.live.stop();
      const ended = await app.live.ended;
      expect(app.unexpectedEvents).toEqual([]);
      expect(ended).toEqual({ reason: "STOPPED", problem: null, cursor: cursorOf(feed.head, feed.epoch) });
      if (damagesLog) return;
      expect(app.reloads).toBe(1);
      expect(app.handled).toBe(feed.head - app.firstLoaded!);
    },
  );

describe("resume, with random network failures", () => {
  it("delivers each event exactly once, in order and without gaps", async () => {
    await fc.assert(runRandomSteps(false), { numRuns: 250 });
  }, 60_000);

  it("continues from the newly loaded state if the event log expires, loses events or is restored", async () => {
    await fc.assert(runRandomSteps(true), { numRuns: 250 });
  }, 60_000);
});
