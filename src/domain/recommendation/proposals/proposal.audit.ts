import type { AuditedTable } from "../../../event-log/audit-rows.js";

/** The columns that never change, with which a delegation can prove its own words against the desk's wording. */
export const PROPOSAL_ROWS: AuditedTable = {
  table: "proposal",
  columns: "id recommendation_id paragraph_id locale text proposed_by_id submitted_by_id proposed_at".split(" "),
  hidden: ["text"],
};
