import type { EntityManager } from "typeorm";
import type { Transactions } from "../../event-log/transactions.js";
import { requireDistinct, requireId, requireIdempotencyKey, requireText } from "../../platform/graphql/input.js";
import { NotFound } from "../../platform/graphql/domain-errors.js";
import { uuidv7 } from "../../platform/kernel/ids.js";
import { refuse } from "../../platform/kernel/refusal.js";
import { claimIdempotencyKey } from "../identity/idempotency.js";
import type { Viewer } from "../identity/viewer.policy.js";
import { QUOTAS } from "../quotas.rules.js";
import { refuseInput, requireRoom } from "../refusals.js";
import type { Admission } from "./admission.policy.js";
import { lockRoundTable, requireChair, requireNotOver } from "./access.js";
import type { CallAttendanceInput } from "./chair.inputs.js";
import { type QuorumStatus, quorumStatusOf } from "./quorum-status.js";
import { insertPresenceRecords } from "./record-presence.js";
import { presenceChanges, type RosteredDelegate } from "./attendance-call.rules.js";
import { AttendanceCall } from "./attendance-call.entity.js";
import type { RoundTable } from "./round-table.entity.js";
import { AttendanceCalledEvent, publishQuorumChange } from "./round-table.events.js";

const MAXIMUM_ENTRIES = 400;

type EntryRequest = { readonly delegationId: string; readonly isPresent: boolean; readonly note: string | null };
type SeatedDelegate = RosteredDelegate & { readonly seatId: string };

/** Attendance calls: the chair calls delegations by name and records all results in one mutation. */
export class AttendanceCallService {
  constructor(private readonly transactions: Transactions) {}

  /** Records an attendance call. The presence of delegations without an entry does not change. */
  async call(viewer: Viewer, input: CallAttendanceInput): Promise<AttendanceCall> {
    const roundTableId = requireId(input.roundTableId);
    const key = requireIdempotencyKey(input.idempotencyKey);
    const entries = readEntries(input);
    return this.transactions.run(viewer, async (tx) => {
      const { roundTable, admission } = await lockRoundTable(tx, viewer, roundTableId, "write");
      const id = uuidv7();
      const keyedInput = { roundTableId, entries: entries.map((one) => ({ ...one })) };
      const earlier = await claimIdempotencyKey(tx, viewer, "callAttendance", key, keyedInput, id);
      if (earlier) return tx.findOneByOrFail(AttendanceCall, { id: earlier });
      requireChair(admission, "Calling attendance");
      requireNotOver(roundTable);
      requireValidEntries(entries);
      const count = await tx.countBy(AttendanceCall, { roundTableId });
      requireRoom("QUOTA_REACHED", count, QUOTAS.attendanceCalls, "A round table can have {quota} attendance calls.");
      const before = await quorumStatusOf(tx, roundTableId);
      await updatePresence(tx, viewer, roundTableId, entries);
      const after = await quorumStatusOf(tx, roundTableId);
      const attendanceCall = await insertAttendanceCall(tx, { id, roundTable, admission, entries, after });
      const { number, members, present } = attendanceCall;
      const payload = { rollCallId: id, number, members, present, quorum: after.quorum };
      tx.publish(AttendanceCalledEvent, roundTableId, payload);
      publishQuorumChange(tx, roundTableId, before.quorum, after.quorum);
      return attendanceCall;
    });
  }
}

function readEntries({ entries }: CallAttendanceInput): EntryRequest[] {
  return entries.map(({ delegationId, isPresent, note }) => ({
    delegationId: requireId(delegationId),
    isPresent,
    note: note == null ? null : requireText("note", note, 200),
  }));
}

function requireValidEntries(entries: readonly EntryRequest[]): void {
  if (entries.length === 0 || entries.length > MAXIMUM_ENTRIES)
    refuseInput("VALUE_OUT_OF_RANGE", "entries", `List 1 to ${MAXIMUM_ENTRIES} delegations.`);
  const delegationIds = entries.map((one) => one.delegationId);
  requireDistinct("entries", delegationIds, "List each delegation only once.");
}

async function updatePresence(
  tx: EntityManager,
  viewer: Viewer,
  roundTableId: string,
  entries: readonly EntryRequest[],
): Promise<void> {
  const seats: { id: string; delegation_id: string }[] = await tx.query(
    "SELECT id, delegation_id FROM seat WHERE round_table_id = $1 AND delegation_id = ANY($2) AND ended_at IS NULL",
    [roundTableId, entries.map((one) => one.delegationId)],
  );
  if (seats.length < entries.length) refuse(new NotFound());
  const roster: SeatedDelegate[] = await tx.query(
    `SELECT s.id AS "seatId", s.delegation_id AS "delegationId", g.id AS "delegateId", g.function,
            (SELECT coalesce(max(number), 0)::int FROM presence_record WHERE seat_id = s.id AND delegate_id = g.id) AS newest
     FROM seat s JOIN delegate g ON g.delegation_id = s.delegation_id AND g.withdrawn_at IS NULL
     WHERE s.id = ANY($1) ORDER BY g.id`,
    [seats.map((seat) => seat.id)],
  );
  const withDelegates = new Set(roster.map((one) => one.delegationId));
  if (entries.some((one) => one.isPresent && !withDelegates.has(one.delegationId)))
    refuseInput(
      "DELEGATION_EMPTY",
      "entries",
      "A delegation without delegates cannot be present. Add a delegate to it first.",
    );
  const notes = new Map(entries.map((one) => [one.delegationId, one.note]));
  const changed = presenceChanges(entries, roster) as SeatedDelegate[];
  const { accountId: recordedBy } = viewer;
  const records = changed.map(({ seatId, delegationId, delegateId, newest }) => {
    return { seatId, delegationId, delegateId, number: newest + 1, note: notes.get(delegationId) ?? null, recordedBy };
  });
  await insertPresenceRecords(tx, "ROLL_CALL", records);
}

interface NewAttendanceCall {
  readonly id: string;
  readonly roundTable: RoundTable;
  readonly admission: Admission;
  readonly entries: readonly EntryRequest[];
  readonly after: QuorumStatus;
}

async function insertAttendanceCall(
  tx: EntityManager,
  { id, roundTable, admission, entries, after }: NewAttendanceCall,
): Promise<AttendanceCall> {
  const { members, present } = after.attendance;
  await tx.query(
    `INSERT INTO roll_call (id, round_table_id, conference_id, number, members, present, called_by_id)
     SELECT $1, $2, $3, coalesce(max(number), 0) + 1, $4, $5, $6 FROM roll_call WHERE round_table_id = $2`,
    [id, roundTable.id, roundTable.conferenceId, members, present, admission.participationId],
  );
  await tx.query(
    `INSERT INTO roll_call_answer (roll_call_id, delegation_id, is_present, note)
     SELECT $1, * FROM unnest($2::uuid[], $3::boolean[], $4::text[])`,
    [id, entries.map((one) => one.delegationId), entries.map((one) => one.isPresent), entries.map((one) => one.note)],
  );
  return tx.findOneByOrFail(AttendanceCall, { id });
}
