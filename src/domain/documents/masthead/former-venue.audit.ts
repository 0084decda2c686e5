import type { AuditedTable } from "../../../event-log/audit-rows.js";

export const FORMER_VENUE_ROWS: AuditedTable = {
  table: "former_venue",
  columns: ["id", "conference_id", "city", "starts_on", "ends_on", "time_zone", "replaced_at"],
  hidden: ["city"],
};
