import type { AuditedTable } from "../../event-log/audit-rows.js";

export const AGREEMENT_ROWS: AuditedTable = { table: "agreement", columns: ["ballot_id", "wording_hash"] };
