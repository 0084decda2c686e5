import type { LiveCounters } from "../counters.js";
import type { Sink } from "../subscription.types.js";
import { WHOLE_RESULTS } from "./limits.js";

/** Writes the results of a live query when the client can receive them. It has no queue. */
export class Outlet {
  /** True until it calls `retry`. */
  isWaiting = false;
  /** By `performance.now()`. */
  private pausedUntil = 0;

  constructor(
    private readonly sink: Sink,
    private readonly counters: LiveCounters,
    /** Whether it must wait after a result, for longer the larger that was. */
    private readonly isPaced: boolean,
  ) {}

  /** Returns whether it has written the message. If not, it calls `retry` when the client can receive more. */
  write(message: () => readonly Buffer[], resultBytes: number, retry: () => void): boolean {
    const { sink, counters } = this;
    const pause = this.pausedUntil - performance.now();
    if (pause > 0) {
      setTimeout(this.waitFor(retry), pause + 1).unref();
      return false;
    }
    if (sink.isReady() && sink.write(message())) {
      if (this.isPaced) this.pausedUntil = performance.now() + pauseAfter(resultBytes);
      counters.deliveries += 1;
      return true;
    }
    counters.lags += 1;
    sink.whenReady(this.waitFor(retry));
    return false;
  }

  private waitFor(retry: () => void): () => void {
    this.isWaiting = true;
    return () => {
      this.isWaiting = false;
      retry();
    };
  }
}

function pauseAfter(bytes: number): number {
  return Math.min((bytes / WHOLE_RESULTS.bytesPerSecond) * 1_000, WHOLE_RESULTS.longestPauseMs);
}
