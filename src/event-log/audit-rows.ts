import { createHash, randomBytes } from "node:crypto";
import type { Json } from "../platform/kernel/json.js";

/** A database row as the audit trail stores it: values by column name, times in UTC with microseconds. */
export type AuditRow = { readonly [column: string]: Json };

/** The rows that a mutation wrote, by table. */
export type AuditRows = { readonly [table: string]: readonly AuditRow[] };

/** Which columns of a table the audit trail stores. `hidden`: columns with free text, stored as a salted hash. */
export interface AuditedTable {
  readonly table: string;
  readonly columns: readonly string[];
  readonly hidden?: readonly string[];
}

/** Returns SQL for RETURNING, whose value `toAuditRow` takes. It saves frequent mutations the read of `Transaction.audit`. */
export function auditRowOf({ columns }: AuditedTable): string {
  return `jsonb_build_object(${columns.map((column) => `'${column}', ${column}`).join(", ")})`;
}

/** Converts a row that PostgreSQL's `to_jsonb` returned. */
export function toAuditRow(row: { readonly [column: string]: Json }, hidden: readonly string[] = []): AuditRow {
  const columns = Object.entries(row);
  return Object.fromEntries(
    columns.map(([name, value]) => [name, hidden.includes(name) ? saltedHash(value) : normalized(value)]),
  );
}

/** Hashes a text with a random salt. Without the text, the hash reveals nothing, so the text can be erased later. */
export function saltedHash(text: Json): Json {
  if (typeof text !== "string") return text;
  const salt = randomBytes(16).toString("hex");
  return { salt, hash: createHash("sha256").update(salt).update(text).digest("hex") };
}

/** The time format of the audit trail, for PostgreSQL's `to_char`. */
export const TIMESTAMP_FORMAT = `'YYYY-MM-DD"T"HH24:MI:SS.US"Z"'`;
const POSTGRES_TIMESTAMP = /^(\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d)(?:\.(\d{1,6}))?([+-]\d\d:\d\d)$/;

/** Converts a time to UTC with six decimals. PostgreSQL uses the time zone of the session and drops trailing zeros. */
function normalized(value: Json): Json {
  const match = typeof value === "string" ? POSTGRES_TIMESTAMP.exec(value) : null;
  if (!match) return value;
  const [, seconds, fraction = "", zone] = match;
  return `${new Date(`${seconds}${zone}`).toISOString().slice(0, 19)}.${fraction.padEnd(6, "0")}Z`;
}
