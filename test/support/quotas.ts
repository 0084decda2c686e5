import { readFileSync } from "node:fs";
import { join } from "node:path";
import { packageRoot } from "../../src/platform/package-root.js";
import type { TestServer } from "./server.js";

const [quotas, rates] = readFileSync(join(packageRoot(), "docs/reference/limits.md"), "utf8")
  .split("\n## Quotas\n")[1]!
  .split("\n### ");

const rowsOf = (text: string) =>
  [...text.matchAll(/^\| (.+?) \| ([\d,]+) \|(?: `(\w+)` \|)?$/gm)].map(([, what, limit, reason]) => ({
    what: what!,
    limit: Number(limit!.replaceAll(",", "")),
    reason: reason ?? "TOO_FREQUENT",
  }));

/** The rows of docs/reference/limits.md. */
export const QUOTAS = rowsOf(quotas!);
export const RATES = rowsOf(rates!);

/** SQL for a new id of each copy `n`. Copies of rows that refer to each other get the same ids. */
export const copiedId = (column: string): string => `md5(${column}::text || n)::uuid`;

/**
 * Copies the rows `r` that match `where`, once for each `n` from `from` to `to`. `changes`: SQL for the columns that differ.
 * This takes milliseconds where the API would take minutes.
 */
export async function copyRows(
  server: Pick<TestServer, "sql">,
  table: string,
  where: string,
  [from, to]: readonly [number, number],
  changes: Record<string, string>,
): Promise<void> {
  const pairs = Object.entries(changes).map(([column, value]) => `'${column}', ${value}`);
  await server.sql(
    `INSERT INTO ${table} SELECT copy.* FROM ${table} r, generate_series(${from}, ${to}) n,
       jsonb_populate_record(r, jsonb_build_object(${pairs.join(", ")})) copy WHERE ${where}`,
  );
}

/** Copies a text with one version until its round table has `total` texts. The copies count for no delegation. */
export async function fillWithTexts(server: Pick<TestServer, "sql">, textId: string, total: number): Promise<void> {
  const [table] = await server.sql(
    `SELECT t.id, t.last_recommendation AS last, count(*)::int AS count FROM round_table t
     JOIN recommendation r ON r.round_table_id = t.id AND r.removed_at IS NULL
     WHERE t.id = (SELECT round_table_id FROM recommendation WHERE id = $1) GROUP BY t.id`,
    [textId],
  );
  const numbers = [table.last + 1, table.last + total - table.count] as const;
  await server.sql("UPDATE round_table SET last_recommendation = $2 WHERE id = $1", [table.id, numbers[1]]);
  await copyRows(server, "recommendation", `r.id = '${textId}'`, numbers, {
    id: copiedId("r.id"),
    number: "n",
    symbol: "regexp_replace(r.symbol, '\\d+$', n::text)",
    submitted_by_id: "NULL",
  });
  const ofText = { id: copiedId("r.id"), recommendation_id: copiedId("r.recommendation_id") };
  for (const name of ["recommendation_version", "sponsorship"])
    await copyRows(server, name, `r.recommendation_id = '${textId}'`, numbers, ofText);
  const ofVersion = `r.version_id = (SELECT id FROM recommendation_version WHERE recommendation_id = '${textId}')`;
  for (const name of ["recommendation_text", "recommendation_paragraph", "paragraph_text"])
    await copyRows(server, name, ofVersion, numbers, { version_id: copiedId("r.version_id") });
}
