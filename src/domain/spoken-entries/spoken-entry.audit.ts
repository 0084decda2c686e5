import type { AuditedTable } from "../../event-log/audit-rows.js";

/** A row is recorded again when its state changes. */
export const SPOKEN_ENTRY_ROWS: AuditedTable = {
  table: "spoken_entry",
  columns: ["id", "round_table_id", "delegation_id", "kind", "subject_id", "state", "entered_by_id", "entered_at"],
};
