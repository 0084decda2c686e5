import type { Reader } from "../../platform/database/database.js";
import { orderByKey } from "../../platform/graphql/context.js";
import { rowBy, rowsBy } from "../../platform/graphql/row-loaders.js";
import { byDelegation } from "../conference/delegations/delegation.loaders.js";
import { AttendanceCall, AttendanceEntry } from "./attendance/attendance-call.entity.js";
import { countsAsCheckIn } from "./read-check-ins.js";

const MAXIMUM_CALLS = 20;

export const attendanceCallById = rowBy(AttendanceCall, "id");

/** The last 20 attendance calls of each round table, newest first. */
export const attendanceCallsOf = rowsBy(AttendanceCall, "roundTableId", {
  where: `number > (SELECT max(number) - ${MAXIMUM_CALLS} FROM roll_call last WHERE last.round_table_id = roll_call.round_table_id)`,
  orderBy: "number DESC",
});

/** The entries of each attendance call, in the order of the delegations. */
export const entriesOf = rowsBy(AttendanceEntry, "attendanceCallId", {
  orderBy: byDelegation("roll_call_answer"),
});

/** SQL condition: the delegate of the check-in `record` was checked in at the attendance call `c`. */
const lastsUntilCall = (record: string): string => `${record}.at <= c.at AND NOT EXISTS (
  SELECT FROM presence_record WHERE seat_id = ${record}.seat_id AND delegate_id = ${record}.delegate_id
    AND number = ${record}.number + 1 AND at <= c.at)`;

const MISTAKEN_COUNTS = `
  SELECT c.id, count(DISTINCT p.seat_id)::int AS count
  FROM roll_call c JOIN roll_call later ON later.round_table_id = c.round_table_id AND later.number > c.number
  JOIN roll_call_answer a ON a.roll_call_id = later.id JOIN presence_record p ON p.id = ANY(a.corrected_ids)
  JOIN seat s ON s.id = p.seat_id AND s.delegation_kind = 'MEMBER'
  WHERE c.id = ANY($1) AND ${lastsUntilCall("p")} AND NOT EXISTS (
    SELECT FROM presence_record other WHERE other.seat_id = s.id AND ${countsAsCheckIn("other")} AND ${lastsUntilCall("other")})
  GROUP BY c.id`;

/** For each attendance call, the number of members that were present only by a check-in that was corrected later. */
export async function mistakenCounts(reader: Reader, callIds: readonly string[]): Promise<number[]> {
  const rows: { id: string; count: number }[] = await reader.read((tx) => tx.query(MISTAKEN_COUNTS, [callIds]));
  return orderByKey(callIds, rows, ({ id }) => id).map((row) => row?.count ?? 0);
}
