import type { EntityManager } from "typeorm";
import { EXPECTED_PEOPLE } from "../../domain/programme/clashes.js";
import type { AcceptedRequest, ArrangementProblem, Slot } from "./arrangement.rules.js";

/**
 * SQL: the slots of the conference $1 in which a delegation is not free. It is expected at the sittings of its round tables, at
 * meetings and ceremonies for everybody, and where its head is a chair or a speaker. Delegations can meet during breaks and
 * receptions. A sitting without a planned end counts for three hours.
 */
const BUSY = `
  SELECT DISTINCT slot.id AS sitting_id, d.id AS delegation_id
  FROM sitting slot
  JOIN sitting n ON n.conference_id = slot.conference_id AND n.bilateral_tables = 0 AND NOT n.is_cancelled
    AND n.starts_at < slot.ends_at AND coalesce(n.ends_at, n.starts_at + interval '3 hours') > slot.starts_at
  JOIN delegation d ON d.conference_id = slot.conference_id AND (
    (n.round_table_id IS NULL AND n.kind IN ('MEETING', 'CEREMONY'))
    OR EXISTS (SELECT FROM seat WHERE round_table_id = n.round_table_id AND delegation_id = d.id AND ended_at IS NULL)
    OR EXISTS (SELECT FROM delegate WHERE delegation_id = d.id AND function = 'HEAD' AND withdrawn_at IS NULL
               AND participation_id IN (${EXPECTED_PEOPLE})))
  WHERE slot.conference_id = $1 AND slot.bilateral_tables > 0`;

/** Reads everything on which the arrangement of the meetings depends. Returns equal objects as long as nothing changes. */
export async function readProblem(tx: EntityManager, conferenceId: string): Promise<ArrangementProblem> {
  const slots: Slot[] = await tx.query(
    `SELECT id, bilateral_tables AS tables, (extract(epoch FROM starts_at) * 1000)::float8 AS "startsAt",
            (extract(epoch FROM ends_at) * 1000)::float8 AS "endsAt"
     FROM sitting WHERE conference_id = $1 AND bilateral_tables > 0 AND NOT is_cancelled AND ends_at IS NOT NULL
     ORDER BY starts_at, id`,
    [conferenceId],
  );
  const requests: AcceptedRequest[] = await tx.query(
    `SELECT r.id, ARRAY[r.first_delegation_id, r.second_delegation_id] AS "delegationIds", r.priority = 'MUST' AS "isMust",
            a.sitting_id AS "slotId", a.table_number AS "table"
     FROM bilateral_request r LEFT JOIN bilateral_attendee a ON a.request_id = r.id AND a.is_first
     WHERE r.conference_id = $1 AND r.state = 'ACCEPTED' ORDER BY r.id`,
    [conferenceId],
  );
  const busy: { id: string; slots: string[] }[] = await tx.query(
    `SELECT delegation_id AS id, array_agg(sitting_id ORDER BY sitting_id) AS slots FROM (${BUSY}) b
     GROUP BY delegation_id ORDER BY delegation_id`,
    [conferenceId],
  );
  return { slots, requests, busy: Object.fromEntries(busy.map((one) => [one.id, one.slots])) };
}

/**
 * Removes the time and the table of meetings that a change of the programme has made impossible, so that nobody is expected in
 * two places. Their requests stay accepted, and the next arrangement can give them another time.
 */
export async function cancelImpossibleMeetings(tx: EntityManager, conferenceId: string): Promise<void> {
  await tx.query(
    `DELETE FROM bilateral_attendee WHERE request_id IN (
       SELECT a.request_id FROM bilateral_attendee a JOIN sitting s ON s.id = a.sitting_id
       WHERE s.conference_id = $1 AND (
         s.is_cancelled OR s.ends_at IS NULL OR a.table_number > s.bilateral_tables
         OR (a.sitting_id, a.delegation_id) IN (${BUSY})
         OR EXISTS (SELECT FROM bilateral_attendee b JOIN sitting o ON o.id = b.sitting_id
                    WHERE b.delegation_id = a.delegation_id AND b.request_id <> a.request_id
                      AND o.starts_at < s.ends_at AND o.ends_at > s.starts_at)))`,
    [conferenceId],
  );
}
