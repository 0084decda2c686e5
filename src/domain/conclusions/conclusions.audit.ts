import type { AuditedContent } from "../../event-log/audit-content.js";
import type { AuditedTable } from "../../event-log/audit-rows.js";

/** The columns that the audit trail keeps of published conclusions. The verifier computes `hash` again. */
export const PUBLISHED_CONCLUSIONS_ROWS: AuditedTable = {
  table: "conclusions",
  columns: ["conference_id", "version", "published_at", "published_by_id", "hash"],
};

export const CONCLUSIONS_CONTENT: AuditedContent = {
  kind: "conclusions",
  table: "conclusions",
  key: "conference_id",
  values: "x.paragraphs_hash",
};
