import type pg from "pg";

const TABLES = `
  SELECT table_name AS name, string_agg(quote_ident(column_name), ', ') AS columns, string_agg(CASE data_type
      WHEN 'uuid' THEN format('md5(%I || '' '' || copy)::uuid', column_name)
      WHEN 'bytea' THEN format('CASE WHEN length(%1$I) = 32 THEN sha256(%1$I || int4send(copy)) ELSE %1$I END', column_name)
      ELSE quote_ident(column_name) END, ', ') AS copied,
    EXISTS (SELECT FROM pg_index WHERE indrelid = quote_ident(table_name)::regclass AND NOT indimmediate) AS deferred
  FROM information_schema.columns JOIN information_schema.tables USING (table_schema, table_name)
  WHERE table_schema = 'public' AND table_type = 'BASE TABLE' AND is_generated = 'NEVER'
  GROUP BY table_name HAVING bool_or(data_type = 'uuid')`;

/** Copies all rows with other ids and hashes, and renews the statistics. Needs a transaction. Returns the new rows by table. */
export async function multiplyRows(client: pg.Client, copies: number): Promise<Map<string, number>> {
  await client.query("SET LOCAL session_replication_role = replica");
  const { rows } = await client.query<{ name: string; columns: string; copied: string; deferred: boolean }>(TABLES);
  const added = new Map<string, number>();
  for (const { name, columns, copied, deferred } of rows) {
    const { rowCount } = await client.query(
      `INSERT INTO "${name}" (${columns}) SELECT ${copied} FROM generate_series(1, ${copies}) copy, "${name}"
       ${deferred ? "" : "ON CONFLICT DO NOTHING"}`,
    );
    added.set(name, rowCount!);
  }
  await client.query("ANALYZE");
  return added;
}
