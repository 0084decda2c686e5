import { createHash } from "node:crypto";
import { canonical, isObject, type JsonObject } from "./canonical.js";
import type { Chain } from "./chain.js";
import type { Findings } from "./findings.js";
import { type AuditedTable, ERASED_AMENDMENTS, ERASED_DRAFTS, IS_AFTER_CLOSING, type Query } from "./tables.js";

/** Checks that a row with a recorded erasure has no other text instead. Returns the erased columns. */
export function checkErased(
  { name, erasure }: AuditedTable,
  key: string,
  row: JsonObject,
  findings: Findings,
): string[] {
  for (const [column, value] of Object.entries(erasure!.values))
    if (row[column] !== null && row[column] !== value)
      findings.add(`${name}: the erasure of the row ${key} is recorded, but its column ${column} has a text.`);
  return Object.keys(erasure!.values);
}

/**
 * After an erasure, a row no longer matches its hash in the first entry. That entry also has `keptHash`, a hash of all its rows
 * without the erasable columns, which proves the other columns.
 */
export class KeptColumns {
  private readonly hash = createHash("sha256");
  private hasErasedRow = false;

  constructor(private readonly table: AuditedTable) {}

  add(row: JsonObject, isErased: boolean): void {
    if (!this.table.erasure) return;
    const erasable = Object.keys(this.table.erasure.values).map((column): [string, null] => [column, null]);
    this.hash.update(`${canonical({ ...row, ...Object.fromEntries(erasable) })}\n`);
    this.hasErasedRow ||= isErased;
  }

  compare(chain: Chain, findings: Findings): void {
    const summary = chain.existed[this.table.name];
    const expected = isObject(summary) ? summary["keptHash"] : undefined;
    if (this.hasErasedRow && expected !== undefined && expected !== this.hash.digest("hex"))
      findings.add(`${this.table.name}: rows from before the first entry were changed by more than an erasure.`);
  }
}

/**
 * A first entry of an earlier release has one hash for all imported rows of a table, which the erasure of one changes. Its record
 * has the hash before and after, and counts only if the one before is the expected one. So it excuses no earlier change.
 */
export async function followRenewedHashes(
  query: Query,
  { name }: AuditedTable,
  chain: Chain,
  findings: Findings,
): Promise<void> {
  const summary = chain.existed[name];
  if (!isObject(summary) || summary["each"]) return;
  const rows = (await query(
    `SELECT renewed_hashes #>> ARRAY[$2, 'before'] AS before, renewed_hashes #>> ARRAY[$2, 'after'] AS after,
            ${IS_AFTER_CLOSING} AS "isLate"
     FROM personal_data_record WHERE conference_id = $1 AND renewed_hashes ? $2
       AND (subject_id IN ${ERASED_DRAFTS} AND subject_id IN (SELECT recommendation_id FROM recommendation_version)
         OR $2 = 'amendment' AND subject_id IN ${ERASED_AMENDMENTS})`,
    [chain.scope, name],
  )) as { before: string; after: string; isLate: boolean }[];
  const next = new Map<unknown, string>(rows.map(({ before, after }) => [before, after]));
  for (let hash = summary["hash"]; next.has(hash); hash = summary["hash"]) {
    summary["hash"] = next.get(hash)!;
    next.delete(hash);
  }
  if (rows.some(({ isLate }) => isLate))
    findings.note(
      `${name}: an imported draft was erased after the closing entry, so the other rows from before the first entry are no longer proved.`,
    );
}

export async function noteLateRecords(query: Query, chain: Chain, findings: Findings): Promise<void> {
  const rows = (await query(
    `SELECT kind, subject_id AS subject, recorded_at::text AS at FROM personal_data_record
     WHERE conference_id = $1 AND ${IS_AFTER_CLOSING} ORDER BY id`,
    [chain.scope],
  )) as { kind: string; subject: string; at: string }[];
  for (const { kind, subject, at } of rows)
    findings.note(`${kind} of ${subject} was recorded at ${at}, after the closing entry. No signed head covers it.`);
}
