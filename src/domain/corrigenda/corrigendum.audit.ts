import type { AuditedTable } from "../../event-log/audit-rows.js";

export const CORRIGENDUM_ROWS: AuditedTable = {
  table: "corrigendum",
  columns: [
    ..."id recommendation_id version_id locale reason origin_id proposed_by_id proposed_as proposed_at".split(" "),
    "encode(sha256(convert_to(changes::text, 'UTF8')), 'hex') AS changes_hash",
  ],
  hidden: ["reason"],
};

export const CORRIGENDUM_OUTCOME_ROWS: AuditedTable = {
  table: "corrigendum_outcome",
  columns: ["corrigendum_id", "recommendation_id", "state", "number", "is_left_behind", "settled_by_id", "settled_at"],
};

/** A later filing replaces the row, so only its newest audit entry is valid. */
export const LATE_TRANSLATION_ROWS: AuditedTable = {
  table: "late_translation",
  columns: [
    ..."version_id locale is_checked filed_by_id filed_at".split(" "),
    "encode(sha256(convert_to(words::text, 'UTF8')), 'hex') AS words_hash",
  ],
};
