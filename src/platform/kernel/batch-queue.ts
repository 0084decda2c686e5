import { Overloaded } from "./semaphore.js";

interface Waiting<Item, Result> {
  readonly item: Item;
  readonly resolve: (result: Result) => void;
  readonly reject: (error: unknown) => void;
  readonly timer: NodeJS.Timeout;
}

export interface BatchQueueOptions {
  readonly maximumBatchSize: number;
  /** How many items of one key can wait. Further ones are refused at once. */
  readonly maximumWaiting?: number;
  /** How many batches of different keys run at the same time; 2 by default. With more, each has fewer items. */
  readonly parallelBatches?: number;
  /** How long a batch waits for further items before it can start. Without it, it starts as soon as possible. */
  readonly delayMilliseconds?: number;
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
  private runningBatches = 0;

  constructor(
    /** Returns an outcome for each item, in the same order. An exception applies to all items. */
    private readonly work: (key: string, items: readonly Item[]) => Promise<Outcome<Result>[]>,
    private readonly options: BatchQueueOptions,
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
      this.schedule(key);
    });
  }

  private schedule(key: string): void {
    const start = (): void => {
      this.readyKeys.push(key);
      this.startNext();
    };
    const { delayMilliseconds } = this.options;
    if (delayMilliseconds) setTimeout(start, delayMilliseconds);
    else setImmediate(start);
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
    if (waiting.length === 0) this.queues.delete(key);
    else if (this.options.delayMilliseconds) this.schedule(key);
    else this.readyKeys.push(key);
    this.startNext();
  }
}
