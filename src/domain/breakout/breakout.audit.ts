import type { AuditedTable } from "../../event-log/audit-rows.js";

/**
 * The columns that the audit trail keeps. They never change after the insert, and src/verification/trail/tables.ts has
 * the same lists. The text of an idea is kept as a salted hash.
 */
export const IDEA_ROWS: AuditedTable = {
  table: "idea",
  columns: ["id", "breakout_id", "delegation_id", "is_entered_by_staff", "posted_at"],
};

export const IDEA_WORDING_ROWS: AuditedTable = {
  table: "idea_wording",
  columns: ["id", "idea_id", "number", "kind", "body", "locale", "author_id", "written_at"],
  hidden: ["body"],
};

export const REPORTED_TOPIC_ROWS: AuditedTable = {
  table: "reported_topic",
  columns: ["id", "report_id", "topic_id", "title", "rank", "count"],
  hidden: ["title"],
};
