import type { EntityManager } from "typeorm";
import { queryPrepared } from "../platform/database/prepared-statements.js";
import type { Database } from "../platform/database/database.js";
import { sqlState } from "../platform/database/errors.js";

/**
 * Loading a dump elsewhere, restoring to a point in time and promoting a standby change the identity of a database.
 * Restoring a disk snapshot does not; then `LiveEvent.mark` reveals that events were replaced.
 */
export interface DatabaseIdentity {
  /** The system identifier of the PostgreSQL cluster, which its standbys share. */
  readonly cluster: string;
  /** Grows with each promotion and each restore to a point in time. Null if the host does not show it. */
  readonly timeline: number | null;
  /** The OID of the database. */
  readonly database: string;
  /** The identity that the database has stored, as text; null before the first check. */
  readonly stored: string | null;
}

const STORED = "SELECT identity FROM live_incarnation";
// Every name of the identity has its schema. Otherwise the owner of the database could feign a failover with a function in `search_path`.
const identityWith = (walFile: string): string => `
  SELECT s.system_identifier::pg_catalog.text AS cluster, ${walFile} AS "walFile", d.oid::pg_catalog.text AS database,
         (${STORED}) AS stored
  FROM pg_catalog.pg_control_system() s, pg_catalog.pg_database d
  WHERE d.datname OPERATOR(pg_catalog.=) pg_catalog.current_database() AND NOT pg_catalog.pg_is_in_recovery()`;
const WAL_FILE = "pg_catalog.pg_walfile_name(pg_catalog.pg_current_wal_lsn())";
/** A function is forbidden, missing or not supported, or needs another `wal_level`, as on Amazon Aurora. */
const NOT_OFFERED = /^(42501|42883|0A000|55000)$/;
const LOCK = "SELECT pg_advisory_xact_lock(hashtextextended('live_incarnation', 0))";

/** Reads as much of the identity as the host shows. Cheap enough to run every second. */
export class IdentityReader {
  /** A query that the host has refused is not sent again, because PostgreSQL would log each attempt. */
  private readonly queries = new Map([
    ["identity", identityWith(WAL_FILE)],
    ["identity_without_timeline", identityWith("NULL")],
  ]);

  /** Returns null if the host shows nothing. Call it outside of a transaction first, because a refused query ends one. */
  async read(tx: EntityManager): Promise<DatabaseIdentity | null> {
    for (const [name, sql] of this.queries) {
      try {
        const [row]: (Omit<DatabaseIdentity, "timeline"> & { walFile: string | null })[] = await queryPrepared(
          tx,
          name,
          sql,
          [],
        );
        if (!row) return null;
        // The name of a WAL file begins with the timeline, as eight hexadecimal digits.
        const timeline = row.walFile === null ? null : Number.parseInt(row.walFile.slice(0, 8), 16);
        return { cluster: row.cluster, timeline, database: row.database, stored: row.stored };
      } catch (error) {
        if (!NOT_OFFERED.test(sqlState(error) ?? "")) throw error;
        this.queries.delete(name);
      }
    }
    return null;
  }
}

/**
 * Compares the identity of the database with the stored one. If it changed, raises all epochs, so that older cursors
 * are rejected with `EPOCH_CHANGED` and all clients reload at once. Does nothing if the identity cannot be read.
 */
export async function checkIdentity(database: Database, reader: IdentityReader): Promise<void> {
  if (!(await database.read((tx) => newIdentity(tx, reader)))) return;
  await database.transaction(async (tx) => {
    await tx.query(LOCK);
    const identity = await newIdentity(tx, reader);
    if (!identity) return; // another node has done this already
    await raiseEpochs(tx);
    await tx.query(
      "INSERT INTO live_incarnation (identity) VALUES ($1) ON CONFLICT (one) DO UPDATE SET identity = EXCLUDED.identity",
      [identity],
    );
  });
}

/** Returns the stored identity of the database; null if the role may not read it. */
export async function storedIdentity(tx: EntityManager): Promise<string | null> {
  const [row]: { identity: string }[] = await queryPrepared(tx, "stored_identity", STORED, []);
  return row?.identity ?? null;
}

/** Raises the epoch of every topic. All existing cursors are then rejected with `EPOCH_CHANGED`. */
export async function raiseEpochs(tx: EntityManager): Promise<void> {
  await tx.query(
    `UPDATE live_topic SET epoch = epoch + 1 FROM (
       SELECT topic_id FROM live_topic ORDER BY topic_id FOR NO KEY UPDATE
     ) l WHERE live_topic.topic_id = l.topic_id`,
  );
}

/** Returns the identity as the text to store; null if it is stored already or cannot be read. */
async function newIdentity(tx: EntityManager, reader: IdentityReader): Promise<string | null> {
  const now = await reader.read(tx);
  if (!now) return null;
  const { stored } = now;
  // A node that cannot read the timeline accepts the stored one. Otherwise two nodes could raise the epochs in turn.
  const timeline = now.timeline?.toString(16).toUpperCase().padStart(8, "0") ?? stored?.split(":")[1] ?? "";
  const identity = `${now.cluster}:${timeline}:${now.database}`;
  return identity === stored ? null : identity;
}
