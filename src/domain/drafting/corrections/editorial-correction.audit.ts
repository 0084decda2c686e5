import { type AuditedContent, microseconds } from "../../../event-log/audit-content.js";

export const EDITORIAL_CONTENT: AuditedContent = {
  kind: "editorial",
  table: "editorial_correction",
  key: "version_id",
  values: `x.recommendation_id, x.version, x.paragraph_id, x.paragraph_number, x.former_words, x.words, x.level, ${microseconds("x.undone_at")}`,
};
