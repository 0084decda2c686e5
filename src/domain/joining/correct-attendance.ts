import type { Delegate } from "../conference/delegations/delegate.entity.js";
import { countsAsCheckIn } from "../round-table/read-check-ins.js";
import { AttendanceCorrectedEvent } from "../round-table/round-table.events.js";
import type { StructureChange } from "../structure/structure-change.js";

/**
 * Runs `leave`, which withdraws these delegates. Then takes those out of the attendance whose delegation has neither
 * acted nor been eligible in a ballot, with the seats that have ended and that nobody else has taken. Returns how many.
 */
export async function correctAttendance(
  { tx, conference }: StructureChange,
  delegates: readonly Delegate[],
  leave: () => Promise<void>,
): Promise<number> {
  // Before they leave, because open answers and positions end with a seat.
  const idle: { delegateId: string; delegationId: string; seatIds: string[] }[] = await tx.query(IDLE_DELEGATES, [
    delegates.map(({ id }) => id),
  ]);
  await leave();
  await tx.query(MARK_AS_VOID, [idle.map(({ delegateId }) => delegateId), idle.flatMap(({ seatIds }) => seatIds)]);
  for (const { delegateId, delegationId } of idle)
    tx.publish(AttendanceCorrectedEvent, conference.id, { delegationId, delegateId });
  return idle.length;
}

/**
 * Answers to a presentation are personal and secret, so they do not count. Nor do entries that staff took back, and comments
 * that the person wrote for another country. A closed round table keeps its attendance.
 */
const IDLE_DELEGATES = `
  SELECT d.id AS "delegateId", d.delegation_id AS "delegationId",
    ARRAY(SELECT id FROM seat WHERE delegation_id = d.delegation_id AND ended_at IS NULL) AS "seatIds"
  FROM delegate d WHERE d.id = ANY($1) AND NOT EXISTS (
    SELECT FROM ballot_eligibility WHERE delegation_id = d.delegation_id
    UNION ALL SELECT FROM ballot WHERE moved_by_id = d.delegation_id
    UNION ALL SELECT FROM idea WHERE delegation_id = d.delegation_id
    UNION ALL SELECT FROM idea_support WHERE delegation_id = d.delegation_id
    UNION ALL SELECT FROM ranking_answer WHERE delegation_id = d.delegation_id
    UNION ALL SELECT FROM straw_poll_answer WHERE delegation_id = d.delegation_id
    UNION ALL SELECT FROM intervention i WHERE delegation_id = d.delegation_id
      AND NOT EXISTS (SELECT FROM spoken_entry WHERE subject_id = i.id AND state = 'TAKEN_BACK')
    UNION ALL SELECT FROM recommendation WHERE d.delegation_id IN (proposed_by_id, entered_for_id)
    UNION ALL SELECT FROM sponsorship WHERE delegation_id = d.delegation_id HAVING count(*) > (
      SELECT count(*) FROM spoken_entry WHERE delegation_id = d.delegation_id AND kind = 'SPONSORSHIP' AND state = 'TAKEN_BACK')
    UNION ALL SELECT FROM proposal WHERE proposed_by_id = d.delegation_id
    UNION ALL SELECT FROM amendment WHERE proposed_by_id = d.delegation_id
    UNION ALL SELECT FROM amendment_position WHERE delegation_id = d.delegation_id
    UNION ALL SELECT FROM comment WHERE author_id = d.participation_id
      AND posted_at > (SELECT coalesce(max(withdrawn_at), '-infinity') FROM delegate WHERE participation_id = d.participation_id)
    UNION ALL SELECT FROM seat s JOIN comment c USING (round_table_id)
      WHERE s.delegation_id = d.delegation_id AND s.delegation_id = ANY(c.supporter_ids)
    UNION ALL SELECT FROM presence_record p JOIN seat s ON s.id = p.seat_id JOIN round_table t ON t.id = s.round_table_id
      WHERE s.delegation_id = d.delegation_id AND p.delegate_id = d.id AND t.state = 'CLOSED' AND ${countsAsCheckIn("p")})
  ORDER BY d.id`;

const MARK_AS_VOID = `
  INSERT INTO join_admission (delegate_id, is_void, void_seat_ids)
  SELECT d.id, true, ARRAY(
    SELECT s.id FROM seat s WHERE s.id = ANY($2) AND s.delegation_id = d.delegation_id AND s.ended_at IS NOT NULL
      AND NOT EXISTS (SELECT FROM presence_record p WHERE p.seat_id = s.id AND p.delegate_id <> ALL($1)
        AND NOT EXISTS (SELECT FROM join_admission WHERE delegate_id = p.delegate_id AND is_void)))
  FROM delegate d WHERE d.id = ANY($1)
  ON CONFLICT (delegate_id) DO UPDATE SET is_void = true, void_seat_ids = excluded.void_seat_ids`;
