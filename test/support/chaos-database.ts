import pg from "pg";
import { readSeed } from "./seed.js";

/** How many notifications and transactions were disturbed in a database. */
export interface ChaosCounts {
  readonly sent: number;
  readonly dropped: number;
  readonly duplicated: number;
  readonly rolledBack: number;
}

// Sequences are counters that keep their value when a transaction is rolled back. A notification with a single id is
// the heartbeat and stays undisturbed. PostgreSQL delivers identical payloads only once per transaction, so the
// duplicate repeats its last topic to differ.
const CHAOS = `
  CREATE SCHEMA chaos;
  CREATE SEQUENCE chaos.sent;
  CREATE SEQUENCE chaos.dropped;
  CREATE SEQUENCE chaos.duplicated;
  CREATE SEQUENCE chaos.rolled_back;
  CREATE FUNCTION chaos.pg_notify(channel text, payload text) RETURNS void LANGUAGE plpgsql AS $$
    DECLARE choice float;
    BEGIN
      IF length(payload) > 22 THEN
        choice := (hashint8extended(nextval('chaos.sent'), ${readSeed({ variable: "CHAOS_SEED" })}) & 1023) / 1024.0;
        IF choice < 0.3 THEN PERFORM nextval('chaos.dropped'); RETURN; END IF;
        IF choice > 0.8 THEN
          PERFORM nextval('chaos.duplicated'), pg_catalog.pg_notify(channel, payload || right(payload, 22));
        END IF;
      END IF;
      PERFORM pg_catalog.pg_notify(channel, payload);
    END $$;
  CREATE FUNCTION chaos.at_commit() RETURNS trigger LANGUAGE plpgsql AS $$
    BEGIN
      -- The same for all rows of one transaction.
      IF (hashtext(pg_current_xact_id()::text) & 2147483647) % 10 = 0 THEN
        PERFORM nextval('chaos.rolled_back');
        RAISE EXCEPTION 'chaos: rolled back at commit';
      END IF;
      RETURN NULL;
    END $$`;

/**
 * Makes a database drop 30 % of the notifications between servers and duplicate 20 %. Call it on an empty database,
 * before any server starts.
 */
export async function loseNotifications(databaseUrl: string): Promise<void> {
  const name = new URL(databaseUrl).pathname.slice(1);
  await query(databaseUrl, CHAOS);
  // `public` comes first, so that tables are still created there.
  await query(databaseUrl, `ALTER DATABASE ${name} SET search_path = public, chaos, pg_catalog`);
}

/** From now on, 10 % of the transactions that publish events fail at their commit. */
export async function rollBackTransactions(databaseUrl: string): Promise<void> {
  await query(
    databaseUrl,
    "CREATE CONSTRAINT TRIGGER chaos_at_commit AFTER INSERT ON live_event DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION chaos.at_commit()",
  );
}

export async function readChaosCounts(databaseUrl: string): Promise<ChaosCounts> {
  const count = (name: string): string => `coalesce(pg_sequence_last_value('chaos.${name}'), 0)::int`;
  const [row] = await query<ChaosCounts>(
    databaseUrl,
    `SELECT ${count("sent")} AS sent, ${count("dropped")} AS dropped, ${count("duplicated")} AS duplicated, ${count("rolled_back")} AS "rolledBack"`,
  );
  return row!;
}

/** Runs one statement on its own connection. */
export async function query<Row = Record<string, unknown>>(
  databaseUrl: string,
  text: string,
  values: readonly unknown[] = [],
): Promise<Row[]> {
  const client = new pg.Client({ connectionString: databaseUrl });
  await client.connect();
  try {
    return (await (values.length > 0 ? client.query(text, [...values]) : client.query(text))).rows as Row[];
  } finally {
    await client.end();
  }
}
