import type { TestServer } from "./server.js";

type Database = Pick<TestServer, "sql">;

async function tablesOf(server: Database): Promise<string[]> {
  const rows = await server.sql("SELECT tablename FROM pg_tables WHERE schemaname = current_schema() ORDER BY 1");
  return rows.map(({ tablename }) => tablename);
}

/** Returns the tables in which any column of any row contains one of the words. */
export async function tablesWith(server: Database, ...words: string[]): Promise<string[]> {
  const parts = (await tablesOf(server)).map(
    (table) => `SELECT '${table}' AS name WHERE EXISTS (SELECT FROM ${table} x WHERE x::text ILIKE ANY ($1))`,
  );
  const rows = await server.sql(parts.join(" UNION ALL "), [words.map((word) => `%${word}%`)]);
  return rows.map(({ name }) => name).sort();
}

export async function rowCounts(server: Database): Promise<Record<string, number>> {
  const parts = (await tablesOf(server)).map((table) => `SELECT '${table}' AS name, count(*)::int FROM ${table}`);
  return Object.fromEntries((await server.sql(parts.join(" UNION ALL "))).map(({ name, count }) => [name, count]));
}
