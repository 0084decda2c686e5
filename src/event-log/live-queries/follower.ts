import type { Context } from "../../platform/graphql/context.js";
import { SubscriptionEnd } from "../subscription-end.js";
import type { Attributes } from "../subscription.types.js";
import type { Outlet } from "./outlet.js";
import type { PersonalResult } from "./personal-result.js";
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
  readonly outlet: Outlet;
  /** A personal result is always sent whole. */
  readonly receives: Encodings | PersonalResult;
}

/** One subscription to one live object. It has no queue: a client that was too slow gets the newest whole result. */
export class Follower {
  readonly end = new SubscriptionEnd();
  /** Null until a read has checked the admission. */
  attributes: Attributes | null = null;
  hasLeft = false;
  private sent: { readonly result: SharedResult; readonly revision: number } | null = null;

  constructor(readonly options: FollowerOptions) {}

  get personal(): PersonalResult | null {
    const { receives } = this.options;
    return "patches" in receives ? null : receives;
  }

  /** Whether the client can receive this result, and has no revision of it yet. */
  isNewTo(result: SharedResult): boolean {
    return !this.options.outlet.isWaiting && this.sent?.result !== result;
  }

  /** Returns whether the client is up to date. If not, it calls `retry` when the client can receive more. */
  send(result: SharedResult, retry: () => void): boolean {
    const { outlet, receives } = this.options;
    if (this.hasLeft || outlet.isWaiting) return false;
    const missed = this.sent?.result === result ? result.revision - this.sent.revision : Infinity;
    const isCurrent =
      "patches" in receives
        ? missed === 0 || outlet.write(() => messageFor(result, missed, receives), result.bytes, retry)
        : receives.send(result, outlet, retry);
    if (isCurrent) this.sent = { result, revision: result.revision };
    return isCurrent;
  }

  fail(error: Error): void {
    this.end.leave();
    this.end.fail(error);
  }

  complete(): void {
    this.end.leave();
    this.end.complete();
  }
}

function messageFor(result: SharedResult, missedRevisions: number, { patches, gzip }: Encodings): readonly Buffer[] {
  if (patches && missedRevisions === 1) return result.patch;
  return gzip ? result.compressed : result.whole;
}
