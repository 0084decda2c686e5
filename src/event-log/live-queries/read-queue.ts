import { EventEmitter } from "node:events";
import { FairQueue } from "../../platform/kernel/fair-queue.js";
import { LIVE_QUERY_SHARES } from "./limits.js";

/** A longer read has mostly waited or paused, which takes no time from votes. */
const MAX_COUNTED_MS = 1_000;

/** Whose time a read takes: that of the room if many people share it, or else that of one of the few. */
export type Payer = { readonly topicId: string } | { readonly accountId: string };

/**
 * Limits the time that the live queries of a node take, however many and costly they are. It must not ask whether votes
 * are waiting: the delay of a result would then tell the moment of a secret vote.
 */
export class ReadQueue {
  private readonly topics: TimeShare;
  private readonly accounts: TimeShare;
  private readonly allAccounts: TimeShare;

  constructor(burst: number) {
    this.topics = new TimeShare(LIVE_QUERY_SHARES.ofTopic, burst);
    this.accounts = new TimeShare(LIVE_QUERY_SHARES.ofAccount, burst);
    this.allAccounts = new TimeShare(LIVE_QUERY_SHARES.ofAllAccounts, burst);
  }

  /** `read` must not reject. If `document` emits "close" while it waits, the promise may never settle. */
  async run(payer: Payer, document: EventEmitter, read: () => Promise<void>): Promise<void> {
    const timed = async (): Promise<number> => {
      const start = performance.now();
      await read();
      return Math.min(performance.now() - start, MAX_COUNTED_MS);
    };
    if ("topicId" in payer) await this.topics.run(payer.topicId, document, timed);
    // The inner wait must always end, or the account would never get another turn.
    else await this.accounts.run(payer.accountId, document, () => this.allAccounts.run("", new EventEmitter(), timed));
  }
}

/** Runs the work of each key in turn, for a share of the time. A key can use its share of `burst` milliseconds in advance. */
class TimeShare {
  private readonly turns = new FairQueue({ limitFor: () => 1, hasPriorityWork: () => false });
  /** Until when each key has used its share, by `performance.now()`. */
  private readonly usedUntil = new Map<string, number>();

  constructor(
    private readonly share: number,
    private readonly burst: number,
  ) {}

  /** `work` returns its duration. */
  run(key: string, client: EventEmitter, work: () => Promise<number>): Promise<number> {
    return this.turns.run(key, client, async () => {
      const now = performance.now();
      for (const [other, until] of this.usedUntil) if (until < now) this.usedUntil.delete(other);
      const from = this.usedUntil.get(key) ?? now;
      const wait = from - now - this.burst;
      if (wait > 0) await new Promise((resolve) => setTimeout(resolve, wait).unref());
      const duration = await work();
      this.usedUntil.set(key, from + duration / this.share);
      return duration;
    });
  }
}
