import type { AuditedContent } from "../../event-log/audit-content.js";

/** The first record of this kind in an audit trail also has all delegations and round tables that exist at that time. */
export const CONFERENCE_CONTENT: AuditedContent = {
  kind: "conference",
  table: "conference",
  values: `x.series_id, x.number, x.title, x.title_translations, x.theme, x.city, x.starts_on, x.ends_on, x.time_zone,
    x.working_languages, x.rule_set_id, x.requires_credentials, (SELECT s.code FROM series s WHERE s.id = x.series_id),
    ARRAY(SELECT jsonb_build_array(r.id, r.code, r.names) FROM region r WHERE r.conference_id = x.id ORDER BY r.id)`,
};
