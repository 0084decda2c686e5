import { setTimeout as sleep } from "node:timers/promises";
import { DataSource, type DataSourceOptions, MigrationExecutor } from "typeorm";
import { sqlState } from "./errors.js";
import { sessionsWith } from "./pool-options.js";

// Prevents two servers from migrating the same database at the same time. The number is arbitrary but must not change.
const MIGRATION_LOCK = 7_686_832;
const MIGRATION_LOCK_POLL_MS = 100;

/**
 * While a migration waits for a table, all statements of the running servers on this table wait behind it. So it gives
 * up long before they do, and before PostgreSQL would end one of them to resolve a deadlock (after one second).
 */
const LOCK_TIMEOUT_MS = 200;
/** The running servers catch up in this time. */
const RETRY_AFTER_MS = 1_000;
const LOCK_NOT_AVAILABLE = "55P03";

/**
 * Runs all pending migrations and returns their names. If a table is in use for long, for example by a backup, the
 * migration is rolled back and repeated until it succeeds. `log` is called once for each migration that must wait.
 */
export async function migrate(
  options: DataSourceOptions,
  log: (message: string, error: unknown) => void = () => undefined,
): Promise<string[]> {
  // Without a statement timeout, because a migration of a large database may take long.
  const extra = { max: 2, ...sessionsWith({ statement_timeout: 0, lock_timeout: LOCK_TIMEOUT_MS }) };
  // The default logger would print each attempt as a failure.
  const source = await new DataSource({ ...options, logger: "debug", extra } as DataSourceOptions).initialize();
  const ran: string[] = [];
  let waiting: string | undefined;
  try {
    for (;;) {
      const blocked = await withMigrationLock(source, () => runPending(source, ran));
      if (!blocked) return ran;
      if (blocked.name !== waiting)
        log(`the migration ${blocked.name} waits for a table that is in use`, blocked.error);
      waiting = blocked.name;
      await sleep(RETRY_AFTER_MS); // without the lock, so that servers of the previous release can start
    }
  } finally {
    await source.destroy();
  }
}

/** Adds the names of the migrations that it has run to `ran`. Returns the migration that got no lock, if there is one. */
async function runPending(source: DataSource, ran: string[]): Promise<{ name: string; error: unknown } | null> {
  const pending = async (): Promise<string[]> =>
    (await new MigrationExecutor(source).getPendingMigrations()).map(({ name }) => name);
  const names = await pending();
  try {
    await source.runMigrations({ transaction: "each" });
    ran.push(...names);
    return null;
  } catch (error) {
    if (sqlState(error) !== LOCK_NOT_AVAILABLE) throw error;
    const remaining = await pending();
    ran.push(...names.filter((name) => !remaining.includes(name)));
    return { name: remaining[0]!, error };
  }
}

/** Asks for the lock repeatedly, because a statement that waits for it would block CREATE INDEX CONCURRENTLY. */
async function withMigrationLock<T>(source: DataSource, work: () => Promise<T>): Promise<T> {
  const connection = source.createQueryRunner();
  const tryLock = (): Promise<{ locked: boolean }[]> =>
    connection.query("SELECT pg_try_advisory_lock($1) AS locked", [MIGRATION_LOCK]);
  try {
    while (!(await tryLock())[0]!.locked) await sleep(MIGRATION_LOCK_POLL_MS);
    try {
      return await work();
    } finally {
      await connection.query("SELECT pg_advisory_unlock($1)", [MIGRATION_LOCK]);
    }
  } finally {
    await connection.release();
  }
}
