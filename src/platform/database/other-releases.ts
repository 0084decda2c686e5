/** Keeps the nodes of one release away from the tables of another. */
import type { ClientBase } from "pg";
import { LAST_MIGRATION } from "../../../migrations/index.js";

/** What the connections of a server, or of a command that writes, call themselves. */
export const CONNECTION_NAME = `rotunda ${LAST_MIGRATION}`;

/** Held alone while the tables are changed. The number is arbitrary, but all releases must agree on it. */
export const MIGRATION_LOCK = 7_686_832;

/**
 * SQL: a row of `pg_stat_activity` belongs to a node on this database. Nodes up to release 0.6.0 give no number, and
 * those up to 0.2.0 name only the connection that listens for events.
 */
export const IS_NODE = "datname = current_database() AND application_name ~ '^rotunda( [0-9]+| notify| doorbell)?$'";

/** The tables were not changed. The message says what to do. */
export class UpgradeRefused extends Error {}

export class NewerTables extends Error {
  /** PostgreSQL's "cannot connect now", so that clients of a running node try again, and reach another one. */
  readonly code = "57P03";

  constructor() {
    super(
      "A newer release of Rotunda has changed the tables, so this one cannot use them. Run that release instead. To go back, restore the backup from before the upgrade.",
    );
  }
}

/** Returns whether a server, or a command that writes, is connected to the same database. A server always is. */
export async function isInUse(client: ClientBase): Promise<boolean> {
  return (await client.query(`SELECT FROM pg_stat_activity WHERE ${IS_NODE} LIMIT 1`)).rowCount === 1;
}

/** Returns what to do if nodes of another release are connected; otherwise null. */
export async function otherNodes(client: ClientBase, url: string): Promise<string | null> {
  // A name in the URL replaces that of a node up to release 0.6.0.
  const nameInUrl = URL.parse(url)?.searchParams.get("application_name") || null;
  const { rows } = await client.query<{ address: string | null }>(
    `SELECT DISTINCT host(client_addr) AS address FROM pg_stat_activity
     WHERE (${IS_NODE} OR datname = current_database() AND application_name = $2) AND application_name <> $1 ORDER BY 1`,
    [CONNECTION_NAME, nameInUrl],
  );
  if (rows.length === 0) return null;
  const addresses = rows.flatMap(({ address }) => address ?? []).join(", "); // PostgreSQL hides those of other roles
  return `A node of another release is connected to the database${addresses && `, from ${addresses}`}. Stop all nodes, make a backup, and then start this release.`;
}

/**
 * Throws `NewerTables` if a later release has migrated the database. Call it on each new connection, after it has its name:
 * a migration then either sees the connection and does not begin, or ends before this check.
 */
export async function refuseNewerTables(client: ClientBase): Promise<void> {
  const results = await client.query(
    `SELECT pg_advisory_xact_lock_shared(${MIGRATION_LOCK}); SELECT FROM migration WHERE timestamp > ${LAST_MIGRATION}`,
  );
  // With several statements, `pg` returns a list.
  if ([results].flat().at(-1)!.rowCount) throw new NewerTables();
}
