import { createHash } from "node:crypto";
import type { EntityManager } from "typeorm";
import { type AuditedTable, type AuditRow, toAuditRow } from "../../event-log/audit-rows.js";
import { canonicalJson, type Json } from "../../platform/kernel/json.js";
import { AUDIENCE_QUESTION_ROWS } from "../presentations/audience-question.audit.js";
import { AMENDMENT_ROWS } from "../recommendation/amendments/amendment.audit.js";
import { BALLOT_ROWS, DECISION_ROWS, RESERVATION_ROWS, VOTE_ROWS } from "../ballot/ballot.audit.js";
import { IDEA_ROWS, IDEA_WORDING_ROWS, REPORTED_TOPIC_ROWS } from "../breakout/breakout.audit.js";
import { FORMER_VENUE_ROWS } from "../documents/masthead/former-venue.audit.js";
import { AGREEMENT_ROWS } from "../drafting/agreement.audit.js";
import { PUBLISHED_CONCLUSIONS_ROWS } from "../conclusions/conclusions.audit.js";
import { COMMENT_EDIT_ROWS, COMMENT_ROWS } from "../comments/comment.audit.js";
import { CORRIGENDUM_OUTCOME_ROWS, CORRIGENDUM_ROWS, LATE_TRANSLATION_ROWS } from "../corrigenda/corrigendum.audit.js";
import { CREDENTIAL_DECISION_ROWS, VOTING_RIGHT_ROWS } from "../conference/delegations/delegation.audit.js";
import { ENTERED_TEXT_ROWS, TEXT_ROWS, VERSION_ROWS } from "../recommendation/recommendation.audit.js";
import { PERSONAL_DATA_ROWS } from "../conference/personal-data.audit.js";
import { PROPOSAL_ROWS } from "../recommendation/proposals/proposal.audit.js";
import { SPOKEN_ENTRY_ROWS } from "../spoken-entries/spoken-entry.audit.js";

/**
 * A table that the audit trail covers. `key`: its primary key. `condition`: SQL that selects the rows of a conference
 * ($1).
 */
interface AuditTrailTable extends AuditedTable {
  readonly key: readonly string[];
  readonly condition: string;
  /** Whether a later mutation may replace a row. */
  readonly isReplaced?: boolean;
  /** The column that an erasure may change. The first entry of a trail also has one hash for all rows. */
  readonly erasable?: string;
}

const OF_BALLOT =
  "IN (SELECT b.id FROM ballot b JOIN round_table t ON t.id = b.round_table_id WHERE t.conference_id = $1)";
const AT_ROUND_TABLE = "round_table_id IN (SELECT id FROM round_table WHERE conference_id = $1)";
const OF_TEXT =
  "IN (SELECT r.id FROM recommendation r JOIN round_table t ON t.id = r.round_table_id WHERE t.conference_id = $1)";

/** The independent verifier has its own list in src/verification/trail/tables.ts. */
export const AUDITED_TABLES: readonly AuditTrailTable[] = [
  { ...BALLOT_ROWS, key: ["id"], condition: "round_table_id IN (SELECT id FROM round_table WHERE conference_id = $1)" },
  { ...DECISION_ROWS, key: ["ballot_id"], condition: `ballot_id ${OF_BALLOT}` },
  { ...VOTE_ROWS, key: ["ballot_id", "delegation_id", "number"], condition: `ballot_id ${OF_BALLOT}` },
  { ...AGREEMENT_ROWS, key: ["ballot_id"], condition: `ballot_id ${OF_BALLOT}` },
  { ...RESERVATION_ROWS, key: ["id"], condition: `ballot_id ${OF_BALLOT}` },
  { ...SPOKEN_ENTRY_ROWS, key: ["id"], condition: AT_ROUND_TABLE, isReplaced: true },
  { ...ENTERED_TEXT_ROWS, key: ["id"], condition: `${AT_ROUND_TABLE} AND entered_for_id IS NOT NULL` },
  // The hash in the first entry covers the titles, as in all releases.
  { ...VERSION_ROWS, hidden: [], erasable: "title", key: ["id"], condition: `recommendation_id ${OF_TEXT}` },
  {
    ...TEXT_ROWS,
    key: ["version_id", "locale"],
    condition: `version_id IN (SELECT id FROM recommendation_version WHERE recommendation_id ${OF_TEXT})`,
    isReplaced: true,
  },
  {
    ...AMENDMENT_ROWS,
    erasable: "text_hash",
    key: ["id"],
    condition: "round_table_id IN (SELECT id FROM round_table WHERE conference_id = $1)",
  },
  { ...PROPOSAL_ROWS, key: ["id"], condition: `recommendation_id ${OF_TEXT}` },
  { ...CORRIGENDUM_ROWS, key: ["id"], condition: `recommendation_id ${OF_TEXT}` },
  { ...CORRIGENDUM_OUTCOME_ROWS, key: ["corrigendum_id"], condition: `recommendation_id ${OF_TEXT}` },
  {
    ...LATE_TRANSLATION_ROWS,
    key: ["version_id", "locale"],
    condition: `version_id IN (SELECT id FROM recommendation_version WHERE recommendation_id ${OF_TEXT})`,
    isReplaced: true,
  },
  { ...CREDENTIAL_DECISION_ROWS, key: ["id"], condition: "conference_id = $1" },
  { ...VOTING_RIGHT_ROWS, key: ["id"], condition: "conference_id = $1" },
  {
    ...PUBLISHED_CONCLUSIONS_ROWS,
    key: ["conference_id"],
    condition: "conference_id = $1 AND published_at IS NOT NULL",
  },
  {
    ...COMMENT_ROWS,
    key: ["id"],
    condition: "round_table_id IN (SELECT id FROM round_table WHERE conference_id = $1)",
  },
  {
    ...COMMENT_EDIT_ROWS,
    key: ["id"],
    condition: `comment_id IN (SELECT id FROM comment WHERE recommendation_id ${OF_TEXT})`,
  },
  {
    ...AUDIENCE_QUESTION_ROWS,
    key: ["id"],
    condition: "round_table_id IN (SELECT id FROM round_table WHERE conference_id = $1)",
  },
  { ...PERSONAL_DATA_ROWS, key: ["id"], condition: "conference_id = $1" },
  { ...FORMER_VENUE_ROWS, key: ["id"], condition: "conference_id = $1" },
  { ...IDEA_ROWS, key: ["id"], condition: AT_ROUND_TABLE },
  { ...IDEA_WORDING_ROWS, key: ["id"], condition: `idea_id IN (SELECT id FROM idea WHERE ${AT_ROUND_TABLE})` },
  {
    ...REPORTED_TOPIC_ROWS,
    key: ["id"],
    condition: `report_id IN (SELECT id FROM priority_report WHERE ${AT_ROUND_TABLE})`,
  },
];

/**
 * Returns a summary of the rows that no event recorded, because they were imported from a file or are older than the
 * audit trail: for each table the number of rows and a hash over them, sorted by key. Texts that may have to be erased
 * are left out.
 */
export async function existingRows(tx: EntityManager, conferenceId: string): Promise<Json> {
  const found: { [table: string]: Json } = {};
  for (const table of AUDITED_TABLES) {
    const rows = (await rowsWithoutEvents(tx, table, conferenceId)).map((row) => toAuditRow(row));
    if (rows.length === 0) continue;
    // If rows can change, each row has its own hash, so that the others can still be verified.
    const { isReplaced, erasable } = table;
    found[table.table] = {
      rows: rows.length,
      ...((isReplaced || erasable) && {
        each: Object.fromEntries(rows.map((row) => [keyOf(table, row), hashOf(row)])),
      }),
      ...(!isReplaced && { hash: hashOfRows(rows) }),
      // It proves the other columns of erased rows.
      ...(erasable && { keptHash: hashOfRows(rows.map((row) => ({ ...row, [erasable]: null }))) }),
    };
  }
  return found;
}

export function hashOfRows(rows: readonly AuditRow[]): string {
  const hash = createHash("sha256");
  for (const row of rows) hash.update(`${canonicalJson(row)}\n`);
  return hash.digest("hex");
}

/** Returns the rows that the first entry summarises, at any later time. The key of the table must be `id`. */
export async function unrecordedRows(tx: EntityManager, name: string, conferenceId: string): Promise<AuditRow[]> {
  const { columns, hidden = [], condition } = AUDITED_TABLES.find(({ table }) => table === name)!;
  const visible = columns.filter((column) => !hidden.includes(column));
  const rows: { row: { [column: string]: Json } }[] = await tx.query(
    `WITH recorded AS MATERIALIZED (
       SELECT (f ->> 'id')::uuid AS id FROM (
         SELECT content::jsonb -> 'record' AS record FROM trail_entry WHERE scope_id = $1 AND content LIKE '%"${name}":[%'
         UNION ALL SELECT e.record FROM live_topic t JOIN live_event e USING (topic_id) WHERE t.scope_id = $1 AND e.record ? '${name}'
       ) r, jsonb_array_elements(record -> '${name}') f)
     SELECT to_jsonb(r) AS row FROM (SELECT ${visible.join(", ")} FROM ${name} WHERE ${condition}) r
     WHERE NOT EXISTS (SELECT FROM recorded WHERE recorded.id = r.id) ORDER BY r.id`,
    [conferenceId],
  );
  return rows.map(({ row }) => toAuditRow(row));
}

function keyOf({ key }: AuditTrailTable, row: AuditRow): string {
  return key.map((column) => row[column] as string).join("|");
}

function hashOf(row: AuditRow): string {
  return createHash("sha256").update(canonicalJson(row)).digest("hex");
}

async function rowsWithoutEvents(
  tx: EntityManager,
  { table, columns, hidden = [], key, condition }: AuditTrailTable,
  conferenceId: string,
): Promise<{ [column: string]: Json }[]> {
  const visible = columns.filter((column) => !hidden.includes(column));
  const hasSameKey = key.map((column) => `f ->> '${column}' = r.${column}::text`).join(" AND ");
  const rows: { row: { [column: string]: Json } }[] = await tx.query(
    `SELECT to_jsonb(r) AS row FROM (SELECT ${visible.join(", ")} FROM ${table} WHERE ${condition}) r
     WHERE NOT EXISTS (
       SELECT FROM live_topic t JOIN live_event e USING (topic_id), jsonb_array_elements(e.record -> '${table}') f
       WHERE t.scope_id = $1 AND t.parent_id IS NULL AND e.record ? '${table}' AND ${hasSameKey}
     ) ORDER BY ${key.map((column) => `r.${column}`).join(", ")}`,
    [conferenceId],
  );
  return rows.map(({ row }) => row);
}
