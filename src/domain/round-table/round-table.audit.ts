import { type AuditedContent, microseconds } from "../../event-log/audit-content.js";

export const ROUND_TABLE_CONTENT: AuditedContent = {
  kind: "seats",
  table: "round_table",
  values: `x.kind, x.region_id, x.code, x.title, x.title_translations,
    ARRAY(SELECT jsonb_build_array(s.id, s.delegation_id, s.delegation_kind, ${microseconds("s.began_at")}, ${microseconds("s.ended_at")})
          FROM seat s WHERE s.round_table_id = x.id ORDER BY s.id)`,
};
