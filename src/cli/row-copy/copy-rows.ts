import type { Writable } from "node:stream";
import { pipeline } from "node:stream/promises";
import { createGzip } from "node:zlib";
import pg from "pg";
import { type Batch, type Header, SIGNATURE, type Table, TABLES } from "./format.js";

const BATCH_BYTES = 1_000_000;

/**
 * Writes the rows of one snapshot. Unlike the files of the database, they contain neither erased words nor the papers of
 * closed secret ballots.
 */
export async function copyRows(client: pg.Client, output: Writable): Promise<void> {
  output.write(SIGNATURE);
  await pipeline(linesOf(client), createGzip(), output);
}

async function* linesOf(client: pg.Client): AsyncIterable<string> {
  await client.query("BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY");
  // Every server reads these forms in the same way.
  await client.query("SET LOCAL DateStyle = ISO");
  await client.query("SET LOCAL IntervalStyle = postgres");
  const { rows: migrations } = await client.query<{ name: string }>("SELECT name FROM migration ORDER BY id");
  yield lineOf({ migrations: migrations.map(({ name }) => name) });
  for (const { name, types } of (await client.query<Table>(TABLES)).rows) {
    const columns = Object.keys(types);
    const values = columns.map((column) => `${pg.escapeIdentifier(column)}::text`).join(", ");
    await client.query(`DECLARE copied CURSOR FOR SELECT ${values} FROM ${pg.escapeIdentifier(name)}`);
    const text = `FETCH ${await batchSizeOf(client, name)} FROM copied`;
    for (;;) {
      const { rows } = await client.query<(string | null)[]>({ text, rowMode: "array" });
      if (rows.length === 0) break;
      yield lineOf({ table: name, columns, rows });
    }
    await client.query("CLOSE copied");
  }
  await client.query("COMMIT");
}

/** One row can be a whole file of slides, so the largest row decides how many are in memory together. */
async function batchSizeOf(client: pg.Client, table: string): Promise<number> {
  const { rows } = await client.query<{ bytes: number | null }>(
    `SELECT max(octet_length((t.*)::text)) AS bytes FROM ${pg.escapeIdentifier(table)} t`,
  );
  return Math.ceil(BATCH_BYTES / (rows[0]!.bytes ?? BATCH_BYTES));
}

const lineOf = (content: Header | Batch): string => `${JSON.stringify(content)}\n`;
