import type { Pool } from "pg";
import type { DataSource, EntityManager } from "typeorm";
import type { PostgresDriver } from "typeorm/driver/postgres/PostgresDriver.js";
import { giveWay } from "../kernel/give-way.js";
import { Semaphore } from "../kernel/semaphore.js";
import { TimeSlices } from "../kernel/time-slices.js";
import { ConnectionShares, type TransactionKind, WAITING_LIMITS, withTurn } from "./connection-shares.js";
import { isDiskFull, isReadOnly, sqlState } from "./errors.js";
import { type Batch, MergedReads, type Reader } from "./merged-reads.js";

export type { Reader };

/** A Reader with one REPEATABLE READ transaction, which lasts from the first read until `release`. */
export interface SnapshotReader extends Reader {
  release(): Promise<void>;
}

const DEADLOCK = "40P01";
const ATTEMPTS = 3;

/**
 * All access to the database: transactions, plain reads and snapshots. Transactions and snapshots share three quarters
 * of the connection pool (`ConnectionShares`), and snapshots use at most half of these. The rest is for plain reads. In a
 * rush, the work waits here, because the pool itself gives up after two seconds.
 */
export class Database implements Reader {
  private readonly transactions: ConnectionShares;
  private readonly reads: Semaphore;
  private readonly mergedReads: MergedReads;
  private readonly snapshots: Semaphore;
  private readonly snapshotSlices = new TimeSlices();
  /** When a transaction last failed because a disk was full, in milliseconds of `performance.now()`. */
  diskFullAt = -Infinity;

  constructor(
    readonly source: DataSource,
    poolSize: number,
    /** Called for each transaction that a deadlock ended. Nobody else notices it, because the transaction is repeated. */
    private readonly onDeadlock: (error: unknown) => void = () => undefined,
  ) {
    const forReads = Math.max(1, Math.floor(poolSize / 4));
    const forTransactions = Math.max(1, poolSize - forReads);
    this.reads = new Semaphore(forReads, WAITING_LIMITS.connectionMilliseconds);
    this.mergedReads = new MergedReads(this.reads, source.manager);
    this.transactions = new ConnectionShares(forTransactions);
    this.snapshots = new Semaphore(Math.max(1, Math.floor(forTransactions / 2)), WAITING_LIMITS.connectionMilliseconds);
  }

  /**
   * Runs `work` in a READ COMMITTED transaction, which an exception rolls back. Repeats it after a deadlock, at most
   * twice, and after it had to wait in a line, so it must change nothing outside of the transaction. `work` must use only
   * `tx`, and await each query or give it to `inOneRoundTrip`.
   * Mutations use `Transactions.run` instead, which also stores and publishes their events.
   */
  async transaction<T>(work: (tx: EntityManager) => Promise<T>, kind: TransactionKind = "ahead"): Promise<T> {
    for (let attempt = 1; ; attempt += 1) {
      try {
        return await this.transactions.run(kind, (turn) => this.source.transaction((tx) => work(withTurn(tx, turn))));
      } catch (error) {
        if (isDiskFull(error)) this.diskFullAt = performance.now();
        if (isReadOnly(error)) this.closeIdleConnections();
        if (sqlState(error) !== DEADLOCK) throw error;
        this.onDeadlock(error);
        if (attempt >= ATTEMPTS) throw error;
      }
    }
  }

  read<T>(work: (manager: EntityManager) => Promise<T>): Promise<T> {
    return this.reads.run(() => work(this.source.manager)).finally(giveWay);
  }

  /** Calls the batch function of a loader, perhaps with the keys of other requests. See `MergedReads`. */
  readBatch<K, V>(batch: Batch<K, V>, keys: readonly K[], isUrgent: boolean): Promise<V[]> {
    return this.mergedReads.read(batch, keys, isUrgent);
  }

  /** Returns whether the table exists, and accepts rows from this role. It waits neither for other reads nor for locks. */
  async isWritable(table: string): Promise<boolean> {
    const rows: { mayInsert: boolean | null }[] = await this.readUrgently((tx) =>
      tx.query(
        `SELECT has_table_privilege(to_regclass($1), 'INSERT') AS "mayInsert"
         WHERE current_setting('transaction_read_only') = 'off'`,
        [table],
      ),
    );
    if (rows.length === 0) this.closeIdleConnections();
    return rows[0]?.mayInsert === true;
  }

  /** Like `read`, but before all reads that wait. Only for short reads of which one runs at a time, such as the check of sessions. */
  readUrgently<T>(work: (manager: EntityManager) => Promise<T>): Promise<T> {
    return this.reads.run(() => work(this.source.manager), true);
  }

  /**
   * Returns a reader whose reads all see the state of the database at the first read. Those that wait together share a round
   * trip, so that the connection is soon free again.
   */
  snapshot(): SnapshotReader {
    const runner = this.source.createQueryRunner();
    let begun: Promise<void> | null = null;
    let allReads: Promise<unknown> = Promise.resolve();
    let isActive = false;
    const acquired: (() => void)[] = [];
    const begin = async (): Promise<void> => {
      acquired.push(await this.snapshots.acquire());
      acquired.push(await this.transactions.acquire());
      await runner.query("START TRANSACTION ISOLATION LEVEL REPEATABLE READ READ ONLY");
      isActive = true;
    };
    return {
      read: (work) => {
        // If the transaction could not start, all reads fail.
        const result = (begun ??= begin()).then(() => work(runner.manager));
        allReads = Promise.all([allReads, result.catch(() => undefined)]);
        return result.finally(() => giveWay(this.snapshotSlices));
      },
      release: async () => {
        await allReads;
        try {
          // If this fails, the connection is lost, which has ended the transaction as well.
          if (isActive) await runner.query("ROLLBACK").catch(() => undefined);
        } finally {
          await runner.release();
          for (const release of acquired) release();
        }
      },
    };
  }

  /** Reads keep connections to a read-only server open for ever, although its address may lead to the new primary by now. */
  private closeIdleConnections(): void {
    const pool = (this.source.driver as PostgresDriver).master as Pool | undefined;
    for (let count = pool?.idleCount ?? 0; count > 0; count -= 1)
      pool!.connect((_error, client) => client?.release(true));
  }
}
