import pg from "pg";
import { begin, verifyDatabase } from "../../src/verification/trail/audit.js";
import type { VerificationResult } from "../../src/verification/trail/file.js";
import { eventually } from "./eventually.js";
import { publicKeyOf, type TestServer } from "./server.js";

/**
 * Waits until the audit trail of a conference contains all events so far. Returns the result of the independent
 * verifier.
 */
export async function verifiedTrail(server: TestServer, conferenceId: string): Promise<VerificationResult> {
  await waitForCompleteTrail(server, conferenceId);
  const client = new pg.Client({ connectionString: server.databaseUrl });
  await client.connect();
  try {
    const query = async (sql: string, parameters: readonly unknown[]): Promise<unknown[]> =>
      (await client.query(sql, [...parameters])).rows as unknown[];
    await begin(query);
    return await verifyDatabase(query, conferenceId, { key: publicKeyOf(server), lagSeconds: 5 });
  } finally {
    await client.end();
  }
}

/**
 * Waits until the server has chained all events of a conference so far and signed a first head. It does so shortly after each
 * commit.
 */
export async function waitForCompleteTrail(server: TestServer, conferenceId: string): Promise<void> {
  // Writes may go on, so the positions to reach are fixed first.
  const targets = await server.sql(
    "SELECT topic_id, last_seq FROM live_topic WHERE parent_id IS NULL AND scope_id = $1",
    [conferenceId],
  );
  const complete = `SELECT WHERE EXISTS (SELECT FROM trail_head WHERE scope_id = $1) AND NOT EXISTS (
    SELECT FROM json_to_recordset($2::json) AS t(topic_id uuid, last_seq bigint) LEFT JOIN live_taken k USING (topic_id)
    WHERE t.last_seq > coalesce(k.seq, 0))`;
  const values = [conferenceId, JSON.stringify(targets)];
  await eventually(async () => (await server.sql(complete, values)).length > 0, 10_000, "a complete trail");
}

/** Verifies the audit trail after a statement, which is then rolled back. */
export async function findingsAfter(server: TestServer, conferenceId: string, statement: string): Promise<string> {
  const client = new pg.Client({ connectionString: server.databaseUrl });
  await client.connect();
  try {
    const query = async (sql: string, values: readonly unknown[]) => (await client.query(sql, [...values])).rows;
    await begin((sql, values) => query(sql.replace(" READ ONLY", ""), values));
    if ((await client.query(statement)).rowCount !== 1) throw new Error(`This must change one row: ${statement}`);
    return (await verifyDatabase(query, conferenceId, { key: null })).findings.join("\n");
  } finally {
    await client.end();
  }
}
