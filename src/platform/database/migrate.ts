import { setTimeout as sleep } from "node:timers/promises";
import type { ClientBase } from "pg";
import { DataSource, type DataSourceOptions } from "typeorm";
import { sqlState } from "./errors.js";
import { migrationState } from "./migration-state.js";
import { MIGRATION_LOCK, NewerTables, otherNodes, UpgradeRefused } from "./other-releases.js";
import { sessionsWith } from "./pool-options.js";

const POLL_MS = 100;
/** The connections of a node that has just stopped can take a moment to end. */
const OTHER_NODES_PATIENCE_MS = 2_000;
const LOCK_TIMEOUT_MS = 10_000;
const LOCK_NOT_AVAILABLE = "55P03";

/**
 * Runs all pending migrations and returns their names. Throws `NewerTables` if a later release has changed the tables, and
 * `UpgradeRefused` if a node of another release is connected or a table stays locked.
 */
export async function migrate(options: DataSourceOptions): Promise<readonly string[]> {
  // Without a statement timeout, because a migration of a large database may take long.
  const extra = { max: 2, ...sessionsWith({ statement_timeout: 0, lock_timeout: LOCK_TIMEOUT_MS }) };
  // The default logger would print a failure a second time.
  const source = await new DataSource({ ...options, logger: "debug", extra } as DataSourceOptions).initialize();
  try {
    const client: ClientBase = await source.createQueryRunner().connect();
    await takeMigrationLock(client);
    const { pending, isNewer } = await migrationState(client);
    if (isNewer) throw new NewerTables();
    if (pending.length === 0) return [];
    await requireNoOtherNodes(client, (options as { url: string }).url);
    await source.runMigrations({ transaction: "each" });
    return pending;
  } catch (error) {
    if (sqlState(error) !== LOCK_NOT_AVAILABLE) throw error;
    throw new UpgradeRefused(
      "The tables must be updated, but another program, such as a backup, keeps one of them locked. Wait until it has ended, and try again.",
    );
  } finally {
    await source.destroy(); // this also releases the lock
  }
}

/** Asks for the lock repeatedly, because a statement that waits for it would block CREATE INDEX CONCURRENTLY. */
async function takeMigrationLock(client: ClientBase): Promise<void> {
  while (!(await client.query("SELECT WHERE pg_try_advisory_lock($1)", [MIGRATION_LOCK])).rowCount)
    await sleep(POLL_MS);
}

async function requireNoOtherNodes(client: ClientBase, url: string): Promise<void> {
  for (let waited = 0; ; waited += POLL_MS) {
    const advice = await otherNodes(client, url);
    if (advice === null) return;
    if (waited >= OTHER_NODES_PATIENCE_MS) throw new UpgradeRefused(`The tables were not updated. ${advice}`);
    await sleep(POLL_MS);
  }
}
