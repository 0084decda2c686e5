import { createHash, type Hash } from "node:crypto";
import { canonical, isObject, isSame, type JsonObject, type Value } from "./canonical.js";
import type { Chain } from "./chain.js";
import { checkErased, followRenewedHashes, KeptColumns, noteLateRecords } from "./erasures.js";
import type { Findings } from "./findings.js";
import type { AuditedTable, Query } from "./tables.js";

interface RecordedRow {
  readonly key: string;
  readonly number: string;
  readonly fact: JsonObject;
}

interface Row {
  readonly key: string;
  readonly row: JsonObject;
  readonly isErased: boolean;
}

const PAGE = 1_000;
/** Added to the number of events that are not in the audit trail yet, so that they are sorted after all entries. */
export const WAITING = 1_000_000_000_000_000;
const STAMP = /^(\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d)(?:\.(\d{1,6}))?\+00:00$/;

/** Reads the result of a query with a cursor, a thousand rows at a time. */
export async function* stream<T>(
  query: Query,
  name: string,
  sql: string,
  parameters: readonly unknown[],
): AsyncGenerator<T> {
  await query(`DECLARE ${name} NO SCROLL CURSOR FOR ${sql}`, parameters);
  for (;;) {
    const rows = (await query(`FETCH ${PAGE} FROM ${name}`, [])) as T[];
    yield* rows;
    if (rows.length < PAGE) break;
  }
  await query(`CLOSE ${name}`, []);
}

/** Compares the rows that entries recorded with the current rows, and reports missing ones on both sides. */
export async function compareRows(
  query: Query,
  table: AuditedTable,
  chain: Chain,
  findings: Findings,
  lagSeconds: number,
): Promise<void> {
  if (table.erasure) await followRenewedHashes(query, table, chain, findings);
  if (table.name === "personal_data_record") await noteLateRecords(query, chain, findings);
  await compareTable(query, table, chain, findings, lagSeconds);
}

/**
 * Selects the recent events ($3 seconds) that are not in the audit trail yet, because a running server always has some.
 * `compareLog` reports those that have waited too long. Omitted ($2) and skipped ones, and those after the end, never enter it.
 */
export const waitingEvents = (isClosed: boolean): string => `
  SELECT e.* FROM live_event e JOIN live_topic t ON t.topic_id = e.topic_id AND t.parent_id IS NULL
  WHERE t.scope_id = $1 AND NOT ${isClosed} AND e.kind <> ALL ($2::text[])
    AND e.at > clock_timestamp() - make_interval(secs => $3) AND e.at < clock_timestamp() + make_interval(secs => $3)
    AND e.seq > greatest((SELECT max(topic_seq) FROM trail_entry n WHERE n.topic_id = e.topic_id), (SELECT k.seq FROM live_taken k WHERE k.topic_id = e.topic_id), 0)`;

const keySql = (key: readonly string[], of: (column: string) => string): string =>
  `concat_ws('|', ${key.map((one) => (one.startsWith("#") ? `lpad(${of(one.slice(1))}, 10, '0')` : of(one))).join(", ")}) COLLATE "C"`;

/** Selects the recorded rows of a table, also those of waiting events, sorted by key. */
function recordedRowsSql({ name, recordedAs = name, key }: AuditedTable, isClosed: boolean): string {
  const keyed = keySql(key, (column) => `f.fact ->> '${column}'`);
  return `SELECT ${keyed} AS key, n.number, f.fact FROM trail_entry n,
    jsonb_array_elements(CASE WHEN n.content LIKE '%"${recordedAs}":[%' THEN n.content::jsonb -> 'record' -> '${recordedAs}' END) AS f(fact)
    WHERE n.scope_id = $1
    UNION ALL SELECT ${keyed} AS key, ${WAITING} + e.seq, f.fact
    FROM (${waitingEvents(isClosed)}) e, jsonb_array_elements(e.record -> '${recordedAs}') AS f(fact)
    ORDER BY 1, 2`;
}

function rowsSql({ name, key, columns, condition, erasure }: AuditedTable): string {
  const keyed = keySql(key, (column) => `r.${column}::text`);
  return `SELECT ${keyed} AS key, to_jsonb(r) - 'is_erased' AS row, r.is_erased AS "isErased"
    FROM (SELECT ${columns.join(", ")}, (${erasure?.when ?? false}) AS is_erased FROM ${name} WHERE ${condition}) r ORDER BY 1`;
}

async function compareTable(
  query: Query,
  table: AuditedTable,
  chain: Chain,
  findings: Findings,
  lagSeconds: number,
): Promise<void> {
  const recordedRows = stream<RecordedRow>(query, "audit_facts", recordedRowsSql(table, chain.closed), [
    chain.scope,
    [...chain.omitted],
    lagSeconds,
  ]);
  const unrecorded: UnrecordedRows = { rows: 0, hash: createHash("sha256"), remaining: hashesOf(table, chain) };
  const kept = new KeptColumns(table);
  let next = await recordedRows.next();
  for await (const { key, row, isErased } of stream<Row>(query, "audit_rows", rowsSql(table), [chain.scope])) {
    while (!next.done && next.value.key < key) {
      reportMissing(table, next.value, findings);
      next = await recordedRows.next();
    }
    const recorded: RecordedRow[] = [];
    for (; !next.done && next.value.key === key; next = await recordedRows.next()) recorded.push(next.value);
    const found = Object.fromEntries(Object.entries(row).map(([name, value]) => [name, formatTimestamp(value)]));
    const erased = isErased ? checkErased(table, key, found, findings) : [];
    for (const fact of table.onlyLatest ? latestOf(table, recorded) : recorded)
      compareRow(table, fact, found, erased, findings);
    if (recorded.length === 0) {
      unrecorded.rows += 1;
      const visible = Object.fromEntries(Object.entries(found).filter(([name]) => !table.hidden?.includes(name)));
      unrecorded.hash.update(`${canonical(visible)}\n`);
      kept.add(visible, isErased);
      if (!isErased || !unrecorded.remaining?.delete(key))
        compareUnrecordedRow(table, key, visible, unrecorded, findings);
    } else unrecorded.remaining?.delete(key);
  }
  for (; !next.done; next = await recordedRows.next()) reportMissing(table, next.value, findings);
  for (const key of unrecorded.remaining?.keys() ?? [])
    findings.add(`${table.name}: the row ${key} existed before the first entry and is missing now.`);
  kept.compare(chain, findings);
  if (!unrecorded.remaining)
    compareUnrecordedRows(table, chain, unrecorded.rows, unrecorded.hash.digest("hex"), findings);
}

/**
 * Rows that no entry recorded. `remaining`: if rows of the table may be replaced or erased, the hashes of the rows that existed
 * before the first entry, by key, without those that were already compared.
 */
interface UnrecordedRows {
  rows: number;
  readonly hash: Hash;
  readonly remaining: Map<string, Value> | null;
}

function latestOf({ isFinal }: AuditedTable, recorded: readonly RecordedRow[]): RecordedRow[] {
  const final = recorded.filter(({ fact }) => isFinal?.(fact));
  return final.length > 0 ? final : recorded.slice(-1);
}

function hashesOf({ name, onlyLatest, recordedAs }: AuditedTable, chain: Chain): Map<string, Value> | null {
  const before = chain.existed[name];
  const each = isObject(before) && isObject(before["each"]) ? before["each"] : null;
  return recordedAs || !(onlyLatest || each) ? null : new Map(Object.entries(each ?? {}));
}

/** Compares a row that no entry recorded with its hash in the first entry. */
function compareUnrecordedRow(
  { name }: AuditedTable,
  key: string,
  row: JsonObject,
  { remaining }: UnrecordedRows,
  findings: Findings,
): void {
  if (!remaining) return;
  const expected = remaining.get(key);
  remaining.delete(key);
  if (expected === undefined) findings.add(`${name}: the row ${key} is in the table, but no entry recorded it.`);
  else if (expected !== createHash("sha256").update(canonical(row)).digest("hex"))
    findings.add(`${name}: the row ${key} existed before the first entry and was changed.`);
}

function compareRow(
  { name, columns, entryNames = {} }: AuditedTable,
  { number, fact, key }: RecordedRow,
  found: JsonObject,
  erased: readonly string[],
  findings: Findings,
): void {
  for (const column of columns.map((one) => one.split(" AS ").at(-1)!)) {
    const expected = fact[entryNames[column] ?? column];
    if (expected === undefined || erased.includes(column) || isSame(expected, found[column])) continue;
    const value = isObject(expected) ? "a different text" : canonical(expected);
    findings.add(
      `${entryOf(number)} recorded ${name} ${key} with ${column} ${value}, but the table has ${canonical(found[column] ?? null)}.`,
    );
  }
}

function reportMissing({ name }: AuditedTable, { number, key }: RecordedRow, findings: Findings): void {
  findings.add(`${entryOf(number)} recorded ${name} ${key}, which is not in the table.`);
}

/** Checks that the rows that no entry recorded are exactly those that the first entry counted. */
function compareUnrecordedRows(
  { name, recordedAs }: AuditedTable,
  chain: Chain,
  rows: number,
  hash: string,
  findings: Findings,
): void {
  const before = chain.existed[recordedAs ?? name];
  const counted = isObject(before) ? Number(before["rows"]) : 0;
  if (recordedAs) {
    if (rows > counted) findings.add(`${name}: the table has rows that no entry recorded. Number of rows: ${rows}.`);
    return;
  }
  if (rows !== counted)
    findings.add(`${name}: the table has ${rows} rows that no entry recorded, but the first entry counted ${counted}.`);
  else if (isObject(before) && before["hash"] !== hash)
    findings.add(`${name}: at least one of the ${rows} rows from before the first entry was changed.`);
}

/** Formats timestamps as in the entries. The connection uses UTC. */
function formatTimestamp(value: Value): Value {
  const match = typeof value === "string" ? STAMP.exec(value) : null;
  return match ? `${match[1]}.${(match[2] ?? "").padEnd(6, "0")}Z` : value;
}

function entryOf(number: string): string {
  return Number(number) < WAITING ? `Entry ${number}` : "An event that is not in the audit trail yet";
}
