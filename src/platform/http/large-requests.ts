import { CONNECTION_LIMITS } from "./limits.js";

/** Counts the requests above `LIMITS.payloadBytes` that each account has in memory. Any number of smaller ones may wait. */
export class LargeRequests {
  private readonly counts = new Map<string, number>();

  /** Returns a function that must be called once when the request has ended; null if the account has too many. */
  admit(accountId: string): (() => void) | null {
    const count = this.counts.get(accountId) ?? 0;
    if (count >= CONNECTION_LIMITS.largeRequestsPerIdentity) return null;
    this.counts.set(accountId, count + 1);
    return () => {
      const left = this.counts.get(accountId)! - 1;
      if (left === 0) this.counts.delete(accountId);
      else this.counts.set(accountId, left);
    };
  }
}
