import type { AuditedTable } from "../../event-log/audit-rows.js";

/**
 * The columns that the audit trail keeps. They never change after the insert, and src/verification/trail/tables.ts has
 * the same list. The texts are kept as salted hashes. So is the paragraph: the first entry of a trail has a hash over the
 * readable columns of older comments, which another readable column would change.
 */
export const COMMENT_ROWS: AuditedTable = {
  table: "comment",
  columns: [
    "id",
    "recommendation_id",
    "parent_id",
    "author_id",
    "body",
    "audience",
    "posted_at",
    "paragraph_id",
    "quote",
  ],
  hidden: ["body", "paragraph_id", "quote"],
};

export const COMMENT_EDIT_ROWS: AuditedTable = {
  table: "comment_edit",
  columns: ["id", "comment_id", "number", "body", "edited_at"],
  hidden: ["body"],
};
