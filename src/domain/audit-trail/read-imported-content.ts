import type { EntityManager } from "typeorm";
import { type AuditedContent, ContentChanges } from "../../event-log/audit-content.js";
import type { AuditRows } from "../../event-log/audit-rows.js";
import { DELEGATION_CONTENT } from "../conference/delegations/delegation.audit.js";
import { AMENDMENT_CONTENT } from "../recommendation/amendments/amendment.audit.js";
import { PARAGRAPHS_CONTENT, TEXT_CONTENT } from "../recommendation/recommendation.audit.js";

/**
 * Returns the content of a new conference as the record of its own event. `tx.auditNew()` would not do, because one
 * transaction can import several conferences, each with its own audit trail.
 */
export async function readImportedContent(tx: EntityManager, conferenceId: string): Promise<AuditRows> {
  const changes = new ContentChanges();
  for (const [content, condition] of IMPORTED) {
    const rows: { id: string }[] = await tx.query(`SELECT id FROM ${content.table} WHERE ${condition}`, [conferenceId]);
    for (const { id } of rows) changes.addNew(content, id);
  }
  return { content: await changes.read(tx) };
}

const AT_ROUND_TABLE = "round_table_id IN (SELECT id FROM round_table WHERE conference_id = $1)";
const OF_TEXT = `recommendation_id IN (SELECT id FROM recommendation WHERE ${AT_ROUND_TABLE})`;

const IMPORTED: readonly (readonly [AuditedContent, string])[] = [
  [DELEGATION_CONTENT, "conference_id = $1"],
  [TEXT_CONTENT, AT_ROUND_TABLE],
  [PARAGRAPHS_CONTENT, OF_TEXT],
  [AMENDMENT_CONTENT, OF_TEXT],
];
