import type { AuditedTable } from "../../event-log/audit-rows.js";
import type { Transaction } from "../../event-log/transactions.js";

/** The columns of a version that the audit trail keeps. `hash` is the hash that ballots on this version store. */
export const VERSION_ROWS: AuditedTable = {
  table: "recommendation_version",
  columns: ["id", "recommendation_id", "number", "title", "original_locale", "hash", "created_at", "created_by_id"],
  hidden: ["title"],
};

/**
 * The text in one language, as a hash. A draft translation can be replaced, so only the newest audit entry is valid.
 */
export const TEXT_ROWS: AuditedTable = {
  table: "recommendation_text",
  columns: [
    "version_id",
    "locale",
    "conformity",
    "filed_by_id",
    "encode(sha256(convert_to(text, 'UTF8')), 'hex') AS text_hash",
  ],
};

/** Who typed a text for which delegation. Other texts are not recorded here. */
export const ENTERED_TEXT_ROWS: AuditedTable = {
  table: "recommendation",
  columns: ["id", "entered_for_id", "submitted_by_id"],
};

export async function auditVersion(tx: Transaction, versionId: string): Promise<void> {
  await tx.audit(VERSION_ROWS, { id: versionId });
  await tx.audit(TEXT_ROWS, { version_id: versionId });
}
