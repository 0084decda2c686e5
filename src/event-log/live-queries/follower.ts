import type { Context } from "../../platform/graphql/context.js";
import type { LiveCounters } from "../counters.js";
import { SubscriptionEnd } from "../subscription-end.js";
import type { Attributes, Sink } from "../subscription.types.js";
import { WHOLE_RESULTS } from "./limits.js";
import type { LiveQuery, SharedResult } from "./shared-result.js";

/** What a client can read besides whole results as JSON. It says so in the `extensions` of its request. */
export interface Encodings {
  readonly patches: boolean;
  readonly gzip: boolean;
}

export interface FollowerOptions {
  readonly query: LiveQuery;
  readonly accountId: string;
  readonly context: Context;
  readonly sink: Sink;
  readonly accepts: Encodings;
  /** Whether it must wait after a result, for longer the larger that was. */
  readonly isPaced: boolean;
  readonly counters: LiveCounters;
}

/** One subscription to a live query. It has no queue: a client that was too slow gets the newest whole result. */
export class Follower {
  readonly end = new SubscriptionEnd();
  /** Null until a read has checked the admission. */
  attributes: Attributes | null = null;
  hasLeft = false;
  private sent: { readonly result: SharedResult; readonly revision: number } | null = null;
  private isWaiting = false;
  /** By `performance.now()`. */
  private pausedUntil = 0;

  constructor(readonly options: FollowerOptions) {}

  /** Whether the client can receive this result, and has no revision of it yet. */
  isNewTo(result: SharedResult): boolean {
    return !this.isWaiting && this.sent?.result !== result;
  }

  /** Returns whether the client is up to date. If not, it calls `retry` when the client can receive more. */
  send(result: SharedResult, retry: () => void): boolean {
    const { sink, counters, isPaced } = this.options;
    if (this.hasLeft || this.isWaiting) return false;
    const missed = this.sent?.result === result ? result.revision - this.sent.revision : Infinity;
    if (missed === 0) return true;
    const pause = this.pausedUntil - performance.now();
    if (pause > 0) {
      setTimeout(this.waitFor(retry), pause + 1).unref();
      return false;
    }
    if (sink.isReady() && sink.write(this.messageFor(result, missed))) {
      this.sent = { result, revision: result.revision };
      if (isPaced) this.pausedUntil = performance.now() + pauseAfter(result.bytes);
      counters.deliveries += 1;
      return true;
    }
    counters.lags += 1;
    sink.whenReady(this.waitFor(retry));
    return false;
  }

  fail(error: Error): void {
    this.end.leave();
    this.end.fail(error);
  }

  complete(): void {
    this.end.leave();
    this.end.complete();
  }

  /** Sends nothing until the returned function is called. */
  private waitFor(retry: () => void): () => void {
    this.isWaiting = true;
    return () => {
      this.isWaiting = false;
      retry();
    };
  }

  private messageFor(result: SharedResult, missedRevisions: number): readonly Buffer[] {
    const { patches, gzip } = this.options.accepts;
    if (patches && missedRevisions === 1) return result.patch;
    return gzip ? result.compressed : result.whole;
  }
}

function pauseAfter(bytes: number): number {
  return Math.min((bytes / WHOLE_RESULTS.bytesPerSecond) * 1_000, WHOLE_RESULTS.longestPauseMs);
}
