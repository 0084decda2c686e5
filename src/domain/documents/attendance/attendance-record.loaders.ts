import type { Reader } from "../../../platform/database/database.js";
import { columnsOf, toEntity } from "../../../platform/database/prepared-statements.js";
import { type Context, groupByKey } from "../../../platform/graphql/context.js";
import { DelegationKind } from "../../conference/delegations/delegation.entity.js";
import { AttendanceCall } from "../../round-table/attendance/attendance-call.entity.js";
import { PRESENT_SEAT } from "../../round-table/quorum-status.js";
import { countsAsCheckIn } from "../../round-table/read-check-ins.js";
import type { AttendanceRecord, RecordedSeat } from "./attendance-record.types.js";

export async function loadAttendanceRecord(context: Context, roundTableId: string): Promise<AttendanceRecord> {
  const [seats, answeringIds] = await Promise.all([
    context.load(recordedSeatsOf, roundTableId),
    context.load(answeringAt, roundTableId),
  ]);
  const members = seats.filter(({ delegationKind }) => delegationKind === DelegationKind.MEMBER);
  const attended = members.filter(({ firstCheckedInAt }) => firstCheckedInAt);
  const attendedIds = new Set(attended.map(({ delegationId }) => delegationId));
  return {
    roundTableId,
    memberCount: members.filter(({ isCounted }) => isCounted).length,
    attendedCount: attended.filter(({ isCounted }) => isCounted).length,
    totalAttendedCount: attendedIds.size,
    withoutCheckInCount: answeringIds.filter((id) => !attendedIds.has(id)).length,
    isCountedAtBallot: seats.some(({ hasBallot }) => hasBallot),
    seats,
  };
}

/** The check-ins, without corrected ones and those of people who were admitted for the wrong country. */
const RECORDS = `(SELECT * FROM presence_record r
  WHERE ${countsAsCheckIn("r")} AND NOT EXISTS (SELECT FROM join_admission WHERE delegate_id = r.delegate_id AND is_void))`;

/** The seats, without those that only such an admission has brought. */
const SEATS = `(SELECT * FROM seat x WHERE x.ended_at IS NULL OR NOT EXISTS (
  SELECT FROM delegate w JOIN join_admission j ON j.delegate_id = w.id
  WHERE w.delegation_id = x.delegation_id AND x.id = ANY(j.void_seat_ids)))`;

/**
 * A round table that an import or an earlier release has closed has no time of its close. No seat had changed by then.
 * If a delegation left and returned before the count, its earlier seat is left out, so that the delegation is listed once.
 */
const RECORDED_SEATS = `
  SELECT t.id AS "roundTableId", s.delegation_id AS "delegationId", s.delegation_kind AS "delegationKind",
    m.has_ballot AS "hasBallot", is_counted AS "isCounted",
    CASE WHEN s.began_at >= counts_at THEN s.began_at END AS "beganAt",
    CASE WHEN s.ended_at < closes_at THEN s.ended_at END AS "endedAt", ${PRESENT_SEAT} AS "isPresent",
    (SELECT min(p.at) FROM seat o JOIN ${RECORDS} p ON p.seat_id = o.id
     WHERE c.has_met AND o.round_table_id = t.id AND o.delegation_id = s.delegation_id AND (is_counted OR o.id = s.id)) AS "firstCheckedInAt"
  FROM round_table t
  CROSS JOIN LATERAL (
    SELECT CASE WHEN t.state = 'CLOSED' THEN coalesce(t.closed_at, '-infinity') ELSE 'infinity' END AS closes_at,
      t.state NOT IN ('SCHEDULED', 'CANCELLED')
        OR EXISTS (SELECT FROM agenda_item WHERE round_table_id = t.id AND plenary_item_id IS NOT NULL) AS has_met) c
  CROSS JOIN LATERAL (
    SELECT coalesce(min(opened_at), c.closes_at) AS counts_at, count(*) > 0 AS has_ballot FROM ballot WHERE round_table_id = t.id) m
  JOIN ${SEATS} s ON s.round_table_id = t.id JOIN delegation d ON d.id = s.delegation_id
  CROSS JOIN LATERAL (SELECT coalesce(s.began_at < counts_at, true) AND coalesce(s.ended_at > counts_at, true) AS is_counted) k
  WHERE t.id = ANY($1) AND coalesce(s.began_at < closes_at, true)
    AND (coalesce(s.ended_at > counts_at, true) OR EXISTS (SELECT FROM ${RECORDS} p WHERE seat_id = s.id)
      AND NOT EXISTS (
        SELECT FROM ${SEATS} o WHERE o.round_table_id = t.id AND o.delegation_id = s.delegation_id
          AND o.began_at >= s.ended_at AND o.began_at < counts_at
          AND (coalesce(o.ended_at > counts_at, true) OR EXISTS (SELECT FROM ${RECORDS} p WHERE seat_id = o.id))))
  ORDER BY d.position, s.began_at NULLS FIRST`;

type SeatRow = RecordedSeat & { roundTableId: string; hasBallot: boolean };

async function recordedSeatsOf(reader: Reader, roundTableIds: readonly string[]): Promise<SeatRow[][]> {
  const rows: SeatRow[] = await reader.read((tx) => tx.query(RECORDED_SEATS, [roundTableIds]));
  return groupByKey(roundTableIds, rows, ({ roundTableId }) => roundTableId);
}

/** Priorities need no check-in before the opening, and those of a region also count in the plenary. */
const ANSWERING = `
  SELECT DISTINCT r.place AS "roundTableId", a.delegation_id AS id FROM (
    SELECT id, round_table_id AS place FROM ranking WHERE result IS NOT NULL
      AND breakout_id IN (SELECT id FROM breakout WHERE round_table_id = ANY($1))
    UNION ALL SELECT ranking_id, plenary_id FROM priority_report WHERE plenary_id = ANY($1) AND is_current) r
  JOIN ranking_answer a ON a.ranking_id = r.id AND a.topic_ids <> '{}'`;

/** For each round table, the ids of the delegations whose priorities count there. */
async function answeringAt(reader: Reader, roundTableIds: readonly string[]): Promise<string[][]> {
  const rows: { roundTableId: string; id: string }[] = await reader.read((tx) => tx.query(ANSWERING, [roundTableIds]));
  return groupByKey(roundTableIds, rows, ({ roundTableId }) => roundTableId).map((own) => own.map(({ id }) => id));
}

/** A call for one delegation is a tick in the chair's list, and a correction calls nobody. */
export async function recordedCallsOf(reader: Reader, roundTableIds: readonly string[]): Promise<AttendanceCall[][]> {
  const calls = await reader.read(async (tx) => {
    const rows: object[] = await tx.query(
      `SELECT ${columnsOf(tx, AttendanceCall, "c")} FROM roll_call c WHERE round_table_id = ANY($1)
         AND (SELECT count(*) > 1 AND bool_and(corrected_ids = '{}') FROM roll_call_answer WHERE roll_call_id = c.id)
       ORDER BY number`,
      [roundTableIds],
    );
    return rows.map((row) => toEntity(tx, AttendanceCall, row));
  });
  return groupByKey(roundTableIds, calls, ({ roundTableId }) => roundTableId).map((own) => own.slice(-MOST_CALLS));
}

const MOST_CALLS = 20;
