import { Overloaded } from "./semaphore.js";

interface Waiting<Item, Result> {
  readonly item: Item;
  readonly resolve: (result: Result) => void;
  readonly reject: (error: unknown) => void;
  readonly timer: NodeJS.Timeout;
}

/** Without these, a batch starts as soon as possible. */
export interface BatchPacing<Item> {
  /** How long a batch that begins with this item waits for further ones. */
  readonly delayOf?: (item: Item) => number;
  /** The least time between the starts of two batches of a key. The first item after a quiet moment does not wait. */
  readonly intervalMilliseconds?: number;
}

export interface BatchQueueOptions<Item> extends BatchPacing<Item> {
  readonly maximumBatchSize: number;
  /** How many items of one key can wait. Further ones are refused at once. */
  readonly maximumWaiting?: number;
  /** How many batches of different keys run at the same time; 2 by default. With more, each has fewer items. */
  readonly parallelBatches?: number;
  /** 30 seconds by default: in a rush, a vote should wait rather than fail. Only a broken connection takes longer. */
  readonly timeoutMilliseconds?: number;
}

/** The result of one item, or the error that concerns only this item. */
export type Outcome<Result> = { readonly value: Result } | { readonly error: unknown };

/**
 * Processes the items of a key in batches. The first batch starts at the end of the current turn of the event loop.
 * Items that arrive while it runs form the next batch, so a single caller does not wait, and many share one transaction.
 * Batches of different keys take turns. Waiting items use no connection and no lock.
 */
export class BatchQueue<Item, Result> {
  /** The waiting items of each key. A key stays here while its last batch runs. */
  private readonly queues = new Map<string, Waiting<Item, Result>[]>();
  /** Keys whose next batch can start, in the order in which they take turns. */
  private readonly readyKeys: string[] = [];
  /** When the interval of a key ends, by `performance.now()`. It is forgotten then. */
  private readonly intervalEnds = new Map<string, number>();
  private runningBatches = 0;

  constructor(
    /** Returns an outcome for each item, in the same order. An exception applies to all items. */
    private readonly work: (key: string, items: readonly Item[]) => Promise<Outcome<Result>[]>,
    private readonly options: BatchQueueOptions<Item>,
  ) {}

  /** Whether a new item of this key would wait for a batch that is being processed. */
  isProcessing(key: string): boolean {
    return this.queues.has(key);
  }

  /** Rejects with `Overloaded` if too many wait, or if the item could not start in time. It is then never processed. */
  run(key: string, item: Item): Promise<Result> {
    return new Promise((resolve, reject) => {
      const waiting = this.queues.get(key) ?? [];
      if (waiting.length >= (this.options.maximumWaiting ?? Infinity)) return reject(new Overloaded());
      const timer = setTimeout(() => {
        waiting.splice(waiting.indexOf(one), 1);
        reject(new Overloaded());
      }, this.options.timeoutMilliseconds ?? 30_000);
      const one = { item, resolve, reject, timer };
      waiting.push(one);
      if (this.queues.has(key)) return;
      this.queues.set(key, waiting);
      const wait = this.waitOf(key, item);
      if (wait > 0) setTimeout(() => this.makeReady(key), wait);
      else setImmediate(() => this.makeReady(key));
    });
  }

  private waitOf(key: string, first: Item): number {
    return Math.max(this.options.delayOf?.(first) ?? 0, (this.intervalEnds.get(key) ?? 0) - performance.now());
  }

  private makeReady(key: string): void {
    this.readyKeys.push(key);
    this.startNext();
  }

  private startNext(): void {
    if (this.runningBatches >= (this.options.parallelBatches ?? 2)) return;
    const key = this.readyKeys.shift();
    if (key === undefined) return;
    this.runningBatches += 1;
    void this.runBatch(key, this.queues.get(key)!);
  }

  private async runBatch(key: string, waiting: Waiting<Item, Result>[]): Promise<void> {
    const batch = waiting.splice(0, this.options.maximumBatchSize);
    for (const { timer } of batch) clearTimeout(timer);
    this.startInterval(key);
    try {
      const items = batch.map(({ item }) => item);
      const outcomes = items.length > 0 ? await this.work(key, items) : []; // all items may have timed out
      for (const [index, { resolve, reject }] of batch.entries()) {
        const outcome = outcomes[index]!;
        if ("error" in outcome) reject(outcome.error);
        else resolve(outcome.value);
      }
    } catch (error) {
      for (const { reject } of batch) reject(error);
    }
    this.runningBatches -= 1;
    const wait = waiting[0] ? this.waitOf(key, waiting[0].item) : null;
    if (wait === null) this.queues.delete(key);
    else if (wait > 0) setTimeout(() => this.makeReady(key), wait);
    else this.readyKeys.push(key);
    this.startNext();
  }

  private startInterval(key: string): void {
    const { intervalMilliseconds } = this.options;
    if (!intervalMilliseconds) return;
    const end = performance.now() + intervalMilliseconds;
    this.intervalEnds.set(key, end);
    setTimeout(() => this.intervalEnds.get(key) === end && this.intervalEnds.delete(key), intervalMilliseconds).unref();
  }
}
