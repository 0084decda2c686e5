import type { EntityManager } from "typeorm";
import { type AuditedContent, ContentChanges } from "../../event-log/audit-content.js";
import type { AuditRows } from "../../event-log/audit-rows.js";
import type { Transaction } from "../../event-log/transactions.js";
import { CONFERENCE_CONTENT } from "../conference/conference.audit.js";
import { Conference } from "../conference/conference.entity.js";
import { StructureRecordedEvent } from "../conference/conference.events.js";
import { DELEGATION_CONTENT, MEMBERSHIP_CONTENT } from "../conference/delegations/delegation.audit.js";
import { AMENDMENT_CONTENT } from "../recommendation/amendments/amendment.audit.js";
import { PARAGRAPHS_CONTENT, TEXT_CONTENT } from "../recommendation/recommendation.audit.js";
import { ROUND_TABLE_CONTENT } from "../round-table/round-table.audit.js";

/**
 * Returns the content of a new conference as the record of its own event. `tx.auditNew()` would not do, because one
 * transaction can import several conferences, each with its own audit trail.
 */
export function readImportedContent(tx: EntityManager, conferenceId: string): Promise<AuditRows> {
  return readContent(tx, conferenceId, [...STRUCTURE, ...TEXTS]);
}

/** Records the structure of a conference that an earlier release has created, as if it were new. */
export async function recordStructure(tx: Transaction, id: string): Promise<void> {
  tx.publish(StructureRecordedEvent, id, {}, { record: await readContent(tx, id, STRUCTURE) });
  await tx.update(Conference, { id }, { isStructureAudited: true });
}

/** Kinds of content, each with the SQL condition for the rows of a conference ($1). */
type Selection = readonly (readonly [AuditedContent, string])[];

async function readContent(tx: EntityManager, conferenceId: string, selection: Selection): Promise<AuditRows> {
  const changes = new ContentChanges();
  for (const [content, condition] of selection) {
    const rows: { id: string }[] = await tx.query(`SELECT id FROM ${content.table} WHERE ${condition}`, [conferenceId]);
    for (const { id } of rows) changes.addNew(content, id);
  }
  return { content: await changes.read(tx) };
}

const AT_ROUND_TABLE = "round_table_id IN (SELECT id FROM round_table WHERE conference_id = $1)";
const OF_TEXT = `recommendation_id IN (SELECT id FROM recommendation WHERE ${AT_ROUND_TABLE})`;

const STRUCTURE: Selection = [
  [CONFERENCE_CONTENT, "id = $1"],
  [DELEGATION_CONTENT, "conference_id = $1"],
  [MEMBERSHIP_CONTENT, "conference_id = $1"],
  [ROUND_TABLE_CONTENT, "conference_id = $1"],
];

const TEXTS: Selection = [
  [TEXT_CONTENT, AT_ROUND_TABLE],
  [PARAGRAPHS_CONTENT, OF_TEXT],
  [AMENDMENT_CONTENT, OF_TEXT],
];
