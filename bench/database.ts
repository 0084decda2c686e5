import { randomBytes } from "node:crypto";
import pg from "pg";
import { postgresUrl } from "./settings.js";

/** A temporary database for one run. */
export interface BenchDatabase {
  readonly url: string;
  drop(): Promise<void>;
}

/** Creates an empty database on a PostgreSQL server. Returns null if there is no server. */
export async function makeDatabase(serverUrl = postgresUrl()): Promise<BenchDatabase | null> {
  const name = `rotunda_bench_${randomBytes(6).toString("hex")}`;
  try {
    await asAdmin(serverUrl, `CREATE DATABASE ${name} TEMPLATE template0`);
  } catch (error) {
    if ((error as { code?: string }).code === "ECONNREFUSED") return null;
    throw error;
  }
  const url = new URL(serverUrl);
  url.pathname = `/${name}`;
  return { url: url.href, drop: () => asAdmin(serverUrl, `DROP DATABASE IF EXISTS ${name} WITH (FORCE)`) };
}

async function asAdmin(serverUrl: string, statement: string): Promise<void> {
  const client = new pg.Client({ connectionString: serverUrl, connectionTimeoutMillis: 3_000 });
  await client.connect();
  try {
    await client.query(statement);
  } finally {
    await client.end();
  }
}
