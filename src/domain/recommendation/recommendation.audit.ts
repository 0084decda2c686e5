import type { AuditedTable } from "../../event-log/audit-rows.js";
import type { Transaction } from "../../event-log/transactions.js";
import type { AuditedContent } from "../../event-log/audit-content.js";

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

export const TEXT_CONTENT: AuditedContent = {
  kind: "text",
  table: "recommendation",
  values: `x.round_table_id, x.symbol, x.title, x.title_translations, x.current_version,
    ARRAY(SELECT jsonb_build_array(o.position, o.origin_id) FROM recommendation_origin o WHERE o.recommendation_id = x.id ORDER BY o.position)`,
};

/** The paragraphs of a version in all languages, also in those that are incomplete. */
export const PARAGRAPHS_CONTENT: AuditedContent = {
  kind: "paragraphs",
  table: "recommendation_version",
  values: `ARRAY(SELECT jsonb_build_array(p.paragraph_id, p.position, p.kind, p.level, p.place) FROM recommendation_paragraph p
      WHERE p.version_id = x.id ORDER BY p.position),
    ARRAY(SELECT jsonb_build_array(t.paragraph_id, t.locale, t.text) FROM paragraph_text t
      WHERE t.version_id = x.id ORDER BY t.paragraph_id, t.locale COLLATE "C")`,
};

export async function auditVersion(tx: Transaction, versionId: string): Promise<void> {
  tx.auditNew(PARAGRAPHS_CONTENT, versionId);
  await tx.audit(VERSION_ROWS, { id: versionId });
  await tx.audit(TEXT_ROWS, { version_id: versionId });
}
