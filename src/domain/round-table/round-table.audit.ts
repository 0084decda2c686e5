import type { AuditedContent } from "../../event-log/audit-content.js";

const micros = (column: string): string => `(extract(epoch FROM ${column}) * 1000000)::bigint`;

export const ROUND_TABLE_CONTENT: AuditedContent = {
  kind: "seats",
  table: "round_table",
  values: `x.kind, x.region_id, x.code, x.title, x.title_translations,
    ARRAY(SELECT jsonb_build_array(s.id, s.delegation_id, s.delegation_kind, ${micros("s.began_at")}, ${micros("s.ended_at")})
          FROM seat s WHERE s.round_table_id = x.id ORDER BY s.id)`,
};
