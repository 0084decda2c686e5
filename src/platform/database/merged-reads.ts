import type { EntityManager } from "typeorm";
import { giveWay } from "../kernel/give-way.js";
import { Semaphore } from "../kernel/semaphore.js";
import { WAITING_LIMITS } from "./connection-shares.js";
import { isTemporary } from "./errors.js";

/** Runs read-only queries, either on the connection pool or in a snapshot. Loaders do not need to know which. */
export interface Reader {
  read<T>(work: (manager: EntityManager) => Promise<T>): Promise<T>;
}

/** Returns a value for each key, in order. A value must not depend on the other keys, which may be those of other viewers. */
export type Batch<K, V> = (reader: Reader, keys: readonly K[]) => Promise<V[]>;

/** The calls of one batch function that wait for a connection together. */
interface Group<K, V> {
  readonly keys: Set<K>;
  readonly values: Promise<Map<K, V>>;
  callCount: number;
}

/** Batch functions whose calls are never merged: their keys share a budget, or are so costly that a statement can time out. */
export const unmergedBatches = new WeakSet<Batch<never, unknown>>();

/** Larger calls stay apart, so that a small one never waits for a long statement. */
const MAX_KEYS = 200;

/**
 * Runs the batch functions of loaders. While a call waits for a connection, later calls of the same function add their keys
 * to it. So the queue of a busy node grows with the number of different reads, and not with the number of requests. No call
 * joins a read that has begun, so no value is older than its call.
 */
export class MergedReads {
  private readonly waiting = new Map<unknown, Group<unknown, unknown>>();
  private readonly waitingUrgently = new Map<unknown, Group<unknown, unknown>>();
  /** Lets one urgent group at a time overtake, so that it delays the checks of sessions by one read at most. */
  private readonly overtaking = new Semaphore(1, WAITING_LIMITS.connectionMilliseconds);

  constructor(
    /** The connections for plain reads. */
    private readonly connections: Semaphore,
    private readonly manager: EntityManager,
  ) {}

  async read<K, V>(batch: Batch<K, V>, keys: readonly K[], isUrgent: boolean): Promise<V[]> {
    const group = this.groupFor(batch, keys.length, isUrgent);
    for (const key of keys) group.keys.add(key);
    group.callCount += 1;
    try {
      const values = await group.values;
      if (!isUrgent) await giveWay();
      return keys.map((key) => values.get(key)!);
    } catch (error) {
      if (group.callCount === 1 || isTemporary(error)) throw error;
      // The key of another call may be the cause.
      return batch({ read: (work) => this.connections.run(() => work(this.manager)) }, keys);
    }
  }

  private groupFor<K, V>(batch: Batch<K, V>, keyCount: number, isUrgent: boolean): Group<K, V> {
    const groups = isUrgent ? this.waitingUrgently : this.waiting;
    const known = groups.get(batch) as Group<K, V> | undefined;
    if (known && !unmergedBatches.has(batch) && known.keys.size + keyCount <= MAX_KEYS) return known;
    const keys = new Set<K>();
    const connection = isUrgent
      ? this.overtaking.run(() => this.connections.acquire(true))
      : this.connections.acquire();
    const values = connection
      .finally(() => groups.get(batch) === group && groups.delete(batch))
      .then((release) => this.run(batch, [...keys], release));
    const group: Group<K, V> = { keys, values, callCount: 0 };
    groups.set(batch, group);
    return group;
  }

  /** The first read of the function gets the connection. A further one waits for its own. */
  private async run<K, V>(batch: Batch<K, V>, keys: readonly K[], release: () => void): Promise<Map<K, V>> {
    let isFirst = true;
    const reader: Reader = {
      read: async (work) => {
        if (!isFirst) return this.connections.run(() => work(this.manager));
        isFirst = false;
        try {
          return await work(this.manager);
        } finally {
          release();
        }
      },
    };
    try {
      const values = await batch(reader, keys);
      return new Map(keys.map((key, index) => [key, values[index]!]));
    } finally {
      release();
    }
  }
}
