import type { AuditedTable } from "../../../event-log/audit-rows.js";
import { type AuditedContent, microseconds } from "../../../event-log/audit-content.js";

/** Columns of decisions on delegations that the audit trail records. The reasons are recorded as salted hashes. */
export const CREDENTIAL_DECISION_ROWS: AuditedTable = {
  table: "credential_decision",
  columns: ["id", "delegation_id", "number", "before", "decision", "reason", "decided_by_id", "at"],
  hidden: ["reason"],
};

export const VOTING_RIGHT_ROWS: AuditedTable = {
  table: "voting_right_record",
  columns: ["id", "delegation_id", "number", "reason", "decided_by_id", "at"],
  hidden: ["reason"],
};

export const DELEGATION_CONTENT: AuditedContent = {
  kind: "delegation",
  table: "delegation",
  batchSize: 1_000,
  values: "x.kind, x.country_code, x.country_names, x.organisation",
};

export const MEMBERSHIP_CONTENT: AuditedContent = {
  kind: "membership",
  table: "delegation",
  batchSize: 1_000,
  values: `x.conference_id, x.region_id, x.bureau, ${microseconds("x.withdrawn_at")}`,
};
