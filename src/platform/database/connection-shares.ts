import type { EntityManager } from "typeorm";
import { Overloaded, Semaphore } from "../kernel/semaphore.js";
import { sqlState } from "./errors.js";

export const WAITING_LIMITS = {
  /** Transactions of one line that have a connection. They mostly wait for the same lock, so more would gain little. */
  runningInLine: 4,
  /** Requests that wait in one line, or for the batches of one subject. */
  lineLength: 1_000,
  lineMilliseconds: 30_000,
  /** How long work waits for a connection, and an urgent transaction for its locks. */
  connectionMilliseconds: 10_000,
} as const;

/** The options of a `BatchQueue` whose batches take locks. One that waits must not hold up those of other subjects. */
export const LOCKING_BATCHES = {
  maximumBatchSize: 200,
  parallelBatches: Infinity,
  maximumWaiting: WAITING_LIMITS.lineLength,
  timeoutMilliseconds: WAITING_LIMITS.lineMilliseconds,
} as const;

/**
 * - "urgent": votes. They go first and may use the reserve, but must call `leaveReserve()` before they wait for a lock.
 * - "lockless": signing in, which waits for no round table and may therefore use the reserve as snapshots do.
 * - "request": a single request, which joins a line at its end.
 * - "ahead": batches and the server's own work, which join a line at its front. The requests for the next batch have no
 *   place in the line yet, so the close of their poll would overtake them if a batch waited long.
 */
export type TransactionKind = "urgent" | "lockless" | "request" | "ahead";

/**
 * Decides who gets a connection (reasons: docs/decisions/0051-waiting-for-locks.md). A third of them is a reserve for
 * work that waits for no lock: urgent transactions, and snapshots, which never take all of it. One line gets only a few
 * of the others. What has to wait does so in memory, and fails with `Overloaded` at one of the `WAITING_LIMITS`.
 */
export class ConnectionShares {
  private readonly all: Semaphore;
  private readonly notUrgent: Semaphore;
  private readonly unreserved: Semaphore;
  private readonly lines = new Map<string, Semaphore>();
  private readonly runningInLine: number;

  constructor(connections: number) {
    const unreserved = connections - Math.round(connections / 3);
    this.all = new Semaphore(connections, WAITING_LIMITS.connectionMilliseconds);
    this.notUrgent = new Semaphore(
      Math.max(1, connections - Math.ceil(connections / 8)),
      WAITING_LIMITS.connectionMilliseconds,
    );
    this.unreserved = new Semaphore(unreserved, WAITING_LIMITS.connectionMilliseconds);
    this.runningInLine = Math.min(WAITING_LIMITS.runningInLine, Math.ceil(unreserved / 2));
  }

  /** Calls `attempt` when it may use a connection, and again after it has given the connection up to wait. */
  run<T>(kind: TransactionKind, attempt: Attempt<T>): Promise<T> {
    if (kind === "urgent") return this.runUrgently(attempt);
    return kind === "lockless" ? this.runConnected(attempt, {}) : this.runInLine(attempt, kind === "ahead");
  }

  /** Waits for a connection, for work that takes no lock. Returns the function that gives it back. */
  async acquire(): Promise<Release> {
    const releaseShare = await this.notUrgent.acquire();
    const releaseConnection = await this.all.acquire().catch((error: unknown) => {
      releaseShare();
      throw error;
    });
    return () => {
      releaseConnection();
      releaseShare();
    };
  }

  private async runConnected<T>(attempt: Attempt<T>, turn: Turn): Promise<T> {
    const release = await this.acquire();
    return attempt(turn).finally(release);
  }

  private async runInLine<T>(attempt: Attempt<T>, isAhead: boolean): Promise<T> {
    const run = (turn: Turn): Promise<T> => this.unreserved.run(() => this.runConnected(attempt, turn));
    let key: string | undefined;
    let release: Release | null | undefined;
    const joinLine = (given: string): void => {
      key ??= given;
      release ??= this.lineOf(key).tryAcquire();
      if (!release) throw new MustWait();
    };
    try {
      return await run({ joinLine });
    } catch (error) {
      if (!(error instanceof MustWait)) throw error;
      const line = this.lineOf(key!);
      if (!isAhead && line.waitingCount >= WAITING_LIMITS.lineLength) throw new Overloaded();
      return await line.run(() => run({}), isAhead);
    } finally {
      release?.();
      if (key && this.lines.get(key)?.isIdle) this.lines.delete(key);
    }
  }

  private lineOf(key: string): Semaphore {
    let line = this.lines.get(key);
    if (!line) this.lines.set(key, (line = new Semaphore(this.runningInLine, WAITING_LIMITS.lineMilliseconds)));
    return line;
  }

  private async runUrgently<T>(attempt: Attempt<T>): Promise<T> {
    const giveUpAt = performance.now() + WAITING_LIMITS.connectionMilliseconds;
    // To wait for a lock, it needs what other transactions have.
    const shares = [this.unreserved, this.notUrgent];
    const held: Release[] = [];
    const leaveReserve = (): void => {
      for (const share of shares.slice(held.length)) {
        const release = share.tryAcquire();
        if (!release) throw new MustWait();
        held.push(release);
      }
    };
    try {
      while (performance.now() < giveUpAt)
        try {
          return await this.all.run(() => attempt({ leaveReserve }), true);
        } catch (error) {
          if (held.length === shares.length && sqlState(error) === LOCK_TIMEOUT) continue;
          if (!(error instanceof MustWait)) throw error;
          // Its own lock may become free long before another connection does, so it soon tries again in any case.
          const release = await shares[held.length]!.acquire(true, RETRY_MS).catch(() => null);
          if (release) held.push(release);
        }
      throw new Overloaded();
    } finally {
      for (const release of held) release();
    }
  }
}

/**
 * Call this before a lock that many requests may want at once, with the id of what is locked. If enough of them have a
 * connection, the transaction is rolled back, waits for its turn, and runs again. Only the first line of a transaction counts.
 */
export function joinLine(tx: EntityManager, key: string): void {
  turnOf(tx).joinLine?.(key);
}

/** Lets an urgent transaction wait for a lock. If only the reserve is left, it is rolled back and runs again later. */
export function leaveReserve(tx: EntityManager): void {
  turnOf(tx).leaveReserve?.();
}

/** Connects a transaction to the turn that its attempt was given. */
export function withTurn(tx: EntityManager, turn: Turn): EntityManager {
  turns.set(tx.queryRunner!, turn);
  return tx;
}

interface Turn {
  joinLine?(key: string): void;
  leaveReserve?(): void;
}

type Attempt<T> = (turn: Turn) => Promise<T>;
type Release = () => void;

const LOCK_TIMEOUT = "55P03";
const RETRY_MS = 50;

const turns = new WeakMap<object, Turn>();
const turnOf = ({ queryRunner }: EntityManager): Turn => (queryRunner && turns.get(queryRunner)) ?? {};

/** Rolls back a transaction that must wait without its connection. */
class MustWait extends Error {}
