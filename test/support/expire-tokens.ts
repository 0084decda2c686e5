import pg from "pg";

/**
 * Lets all access tokens expire that a server has issued so far, by moving the clock of its tokens, which `advanceClock` leaves
 * alone. It never goes back, so the database must belong to the test file.
 */
export async function expireTokens(databaseUrl: string): Promise<void> {
  const database = new pg.Client({ connectionString: databaseUrl });
  await database.connect();
  try {
    await database.query(`
      CREATE TABLE IF NOT EXISTS test_clock.expiry ();
      INSERT INTO test_clock.expiry DEFAULT VALUES;
      CREATE OR REPLACE FUNCTION public.statement_timestamp() RETURNS timestamptz LANGUAGE sql STABLE PARALLEL SAFE
        AS 'SELECT pg_catalog.statement_timestamp() + count(*) * interval ''11 minutes'' FROM test_clock.expiry';
      -- A change of any schema makes prepared statements look up their functions again.
      CREATE SCHEMA passing;
      DROP SCHEMA passing`);
  } finally {
    await database.end();
  }
}
