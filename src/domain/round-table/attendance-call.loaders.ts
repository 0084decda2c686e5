import { rowBy, rowsBy } from "../../platform/graphql/row-loaders.js";
import { byDelegation } from "../conference/delegations/delegation.loaders.js";
import { AttendanceCall, AttendanceEntry } from "./attendance-call.entity.js";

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
