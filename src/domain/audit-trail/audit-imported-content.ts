import type { AuditedContent } from "../../event-log/audit-content.js";
import type { Transaction } from "../../event-log/transactions.js";
import { DELEGATION_CONTENT } from "../conference/delegations/delegation.audit.js";
import { AMENDMENT_CONTENT } from "../recommendation/amendments/amendment.audit.js";
import { PARAGRAPHS_CONTENT, TEXT_CONTENT } from "../recommendation/recommendation.audit.js";

/** Adds the content of a conference that this transaction has created to its audit trail. */
export async function auditImportedContent(tx: Transaction, conferenceId: string): Promise<void> {
  for (const [content, condition] of IMPORTED) {
    const rows: { id: string }[] = await tx.query(`SELECT id FROM ${content.table} WHERE ${condition}`, [conferenceId]);
    for (const { id } of rows) tx.auditNew(content, id);
  }
}

const AT_ROUND_TABLE = "round_table_id IN (SELECT id FROM round_table WHERE conference_id = $1)";
const OF_TEXT = `recommendation_id IN (SELECT id FROM recommendation WHERE ${AT_ROUND_TABLE})`;

const IMPORTED: readonly (readonly [AuditedContent, string])[] = [
  [DELEGATION_CONTENT, "conference_id = $1"],
  [TEXT_CONTENT, AT_ROUND_TABLE],
  [PARAGRAPHS_CONTENT, OF_TEXT],
  [AMENDMENT_CONTENT, OF_TEXT],
];
