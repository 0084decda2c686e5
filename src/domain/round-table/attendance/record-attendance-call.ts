import type { Transaction } from "../../../event-log/transactions.js";
import { AttendanceCall } from "./attendance-call.entity.js";
import { type CheckIn, isOpen } from "./check-ins.rules.js";
import { quorumStatusOf } from "../quorum-status.js";
import { insertPresenceRecords, type NewPresenceRecord } from "./record-presence.js";
import type { RoundTable } from "../round-table.entity.js";
import { AttendanceCalledEvent, AttendanceCorrectedEvent, publishQuorumChange } from "../round-table.events.js";

/** The result of an attendance call for one delegation, after its checks. */
export interface CallEntry {
  readonly delegationId: string;
  readonly isPresent: boolean;
  readonly note: string | null;
  /** The check-ins or check-outs that it causes. */
  readonly changes: readonly Pick<NewPresenceRecord, "seatId" | "delegateId" | "number">[];
  /** The check-ins that were a mistake. */
  readonly corrected: readonly CheckIn[];
}

interface NewAttendanceCall {
  readonly id: string;
  readonly roundTable: RoundTable;
  readonly calledById: string;
  readonly entries: readonly CallEntry[];
}

/** The round table must be locked for writing. */
export async function recordAttendanceCall(tx: Transaction, call: NewAttendanceCall): Promise<AttendanceCall> {
  const { id, roundTable, calledById, entries } = call;
  const before = await quorumStatusOf(tx, roundTable.id);
  const records = entries.flatMap(({ delegationId, note, changes }) =>
    changes.map((change) => ({ ...change, delegationId, note, recordedBy: tx.actorId! })),
  );
  await insertPresenceRecords(tx, "ROLL_CALL", records);
  const { attendance, quorum } = await quorumStatusOf(tx, roundTable.id);
  const { members, present } = attendance;
  await tx.query(
    `INSERT INTO roll_call (id, round_table_id, conference_id, number, members, present, called_by_id)
     SELECT $1, $2, $3, coalesce(max(number), 0) + 1, $4, $5, $6 FROM roll_call WHERE round_table_id = $2`,
    [id, roundTable.id, roundTable.conferenceId, members, present, calledById],
  );
  await insertEntries(tx, id, entries);
  const attendanceCall = await tx.findOneByOrFail(AttendanceCall, { id });
  const payload = { rollCallId: id, number: attendanceCall.number, members, present, quorum };
  tx.publish(AttendanceCalledEvent, roundTable.id, payload);
  publishQuorumChange(tx, roundTable.id, before.quorum, quorum);
  for (const { delegationId, delegateId, at } of entries.flatMap(({ corrected }) => corrected)) {
    const checkIn = { roundTableId: roundTable.id, checkedInAt: at.toISOString() };
    tx.publish(AttendanceCorrectedEvent, roundTable.conferenceId, { delegationId, delegateId, ...checkIn });
  }
  return attendanceCall;
}

/** Returns the entry that checks out some of a delegation's check-ins, and corrects some. The others stay. */
export function entryEnding(
  all: readonly CheckIn[],
  ending: readonly CheckIn[],
  corrected: readonly CheckIn[],
): CallEntry {
  return {
    delegationId: all[0]!.delegationId,
    isPresent: all.some((checkIn) => isOpen(checkIn) && !ending.includes(checkIn)),
    note: null,
    changes: ending.map(({ seatId, delegateId, number }) => ({ seatId, delegateId, number: number + 1 })),
    corrected,
  };
}

async function insertEntries(tx: Transaction, id: string, entries: readonly CallEntry[]): Promise<void> {
  const rows = entries.map(({ delegationId, isPresent, note, corrected }) => ({
    delegation_id: delegationId,
    is_present: isPresent,
    note,
    corrected_ids: corrected.map((checkIn) => checkIn.id),
  }));
  await tx.query(
    `INSERT INTO roll_call_answer (roll_call_id, delegation_id, is_present, note, corrected_ids)
     SELECT $1, * FROM json_to_recordset($2) AS e(delegation_id uuid, is_present boolean, note text, corrected_ids uuid[])`,
    [id, JSON.stringify(rows)],
  );
}
