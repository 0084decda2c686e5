import { EventEmitter } from "node:events";
import { FairQueue } from "../../platform/kernel/fair-queue.js";
import { LIVE_QUERY_SHARES } from "./limits.js";

/** A longer read has mostly waited for the database, which takes no time from votes. */
const MAX_COUNTED_MS = 3_000;

/** Whose time a read takes: that of the room if many people share it, or else that of one of the few. */
export type Payer = { readonly topicId: string } | { readonly accountId: string };

/**
 * Limits the time that the live queries of a node take, however many and costly they are. It must not ask whether votes
 * are waiting: the delay of a result would then tell the moment of a secret vote.
 */
export class ReadQueue {
  private readonly topics: TimeShare;
  private readonly allTopics = inTurns(LIVE_QUERY_SHARES.parallelTopics);
  private readonly accounts: TimeShare;
  private readonly allAccounts: TimeShare;

  constructor(burst: number) {
    this.topics = new TimeShare(LIVE_QUERY_SHARES.ofTopic, burst);
    this.accounts = new TimeShare(LIVE_QUERY_SHARES.ofAccount, burst);
    this.allAccounts = new TimeShare(LIVE_QUERY_SHARES.ofAllAccounts, burst, LIVE_QUERY_SHARES.parallelAccounts);
  }

  /** `read` must not reject. If `document` emits "close" while it waits, the promise may never settle. */
  async run(payer: Payer, document: EventEmitter, read: () => Promise<void>): Promise<void> {
    const timed = async (): Promise<number> => {
      const start = performance.now();
      await read();
      return Math.min(performance.now() - start, MAX_COUNTED_MS);
    };
    // The inner wait must always end, or the payer would never get another turn.
    const lasting = new EventEmitter();
    if ("topicId" in payer)
      await this.topics.run(payer.topicId, document, () => this.allTopics.run("", lasting, timed));
    else await this.accounts.run(payer.accountId, document, () => this.allAccounts.run("", lasting, timed));
  }
}

/** Runs the work of each key in turn, for a share of the time. A key can use its share of `burst` milliseconds in advance. */
class TimeShare {
  private readonly turns: FairQueue;
  /** Until when each key has used its share, by `performance.now()`. */
  private readonly usedUntil = new Map<string, number>();

  constructor(
    private readonly share: number,
    private readonly burst: number,
    parallel = 1,
  ) {
    this.turns = inTurns(parallel);
  }

  /** `work` returns its duration. */
  run(key: string, client: EventEmitter, work: () => Promise<number>): Promise<number> {
    return this.turns.run(key, client, async () => {
      for (let wait = this.waitOf(key); wait > 0; wait = this.waitOf(key))
        await new Promise((resolve) => setTimeout(resolve, wait).unref());
      const start = performance.now();
      for (const [other, until] of this.usedUntil) if (until < start) this.usedUntil.delete(other);
      const from = this.usedUntil.get(key) ?? start;
      const duration = await work();
      this.usedUntil.set(key, Math.max(from, this.usedUntil.get(key) ?? 0) + duration / this.share);
      return duration;
    });
  }

  private waitOf(key: string): number {
    return (this.usedUntil.get(key) ?? 0) - performance.now() - this.burst;
  }
}

function inTurns(parallel: number): FairQueue {
  return new FairQueue({ limitFor: () => parallel, hasPriorityWork: () => false });
}
