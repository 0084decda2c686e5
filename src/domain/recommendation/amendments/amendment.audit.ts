import type { AuditedTable } from "../../../event-log/audit-rows.js";
import type { AuditedContent } from "../../../event-log/audit-content.js";

/** The columns that the audit trail keeps. They never change after the amendment is proposed. */
export const AMENDMENT_ROWS: AuditedTable = {
  table: "amendment",
  columns: [
    ..."id recommendation_id round_table_id number kind paragraph_id parent_id".split(" "),
    ..."proposed_by_id submitted_by_id proposed_at".split(" "),
    "encode(sha256(convert_to(text, 'UTF8')), 'hex') AS text_hash",
  ],
};

/** What an amendment changes and where, which follows the text while it is open, and how it has ended. */
export const AMENDMENT_CONTENT: AuditedContent = {
  kind: "amendment",
  table: "amendment",
  values: `x.changes, x.amended_text, x.edits, x.place, x.after_paragraph_id, x.paragraph_kind,
    CASE WHEN x.settled_at IS NOT NULL THEN jsonb_build_array(x.state, x.base_version) END`,
};
