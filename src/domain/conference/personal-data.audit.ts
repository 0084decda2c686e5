import type { AuditedTable } from "../../event-log/audit-rows.js";

export const PERSONAL_DATA_ROWS: AuditedTable = {
  table: "personal_data_record",
  columns: ["id", "kind", "subject_id", "recorded_by_id", "recorded_at", "renewed_hashes"],
};
