import type { EntityManager } from "typeorm";
import { eventsOf } from "../../audit-trail/events-of.js";
import { dayOf } from "../conference/clock-times.rules.js";
import type { CheckIn } from "./attendance/check-ins.rules.js";

/** SQL condition: an attendance call has said that this presence record was a mistake. */
export const isCorrected = (record: string): string =>
  `EXISTS (SELECT FROM roll_call_answer WHERE delegation_id = ${record}.delegation_id AND ${record}.id = ANY(corrected_ids))`;

/** SQL condition: this presence record is a check-in that counts for the attendance. */
export const countsAsCheckIn = (record: string): string => `${record}.number % 2 = 1 AND NOT ${isCorrected(record)}`;

/** Returns the check-ins at a round table by the id of their delegation, oldest first. Seats that have ended count too. */
export async function readCheckIns(tx: EntityManager, roundTableId: string): Promise<Map<string, CheckIn[]>> {
  const rows: (Omit<CheckIn, "isOfEarlierDay"> & { now: Date; timeZone: string })[] = await tx.query(
    `SELECT p.id, p.seat_id AS "seatId", p.delegation_id AS "delegationId", p.delegate_id AS "delegateId", p.number, p.at,
       coalesce(o.at, s.ended_at) AS "endedAt", p.source, ${isCorrected("p")} AS "isCorrected",
       now() AS now, c.time_zone AS "timeZone"
     FROM seat s JOIN conference c ON c.id = s.conference_id JOIN delegation d ON d.id = s.delegation_id
     JOIN presence_record p ON p.seat_id = s.id AND p.number % 2 = 1
     LEFT JOIN presence_record o ON o.seat_id = s.id AND o.delegate_id = p.delegate_id AND o.number = p.number + 1
     WHERE s.round_table_id = $1 ORDER BY d.position, p.at, p.number`,
    [roundTableId],
  );
  const today = rows[0] && dayOf(rows[0].now, rows[0].timeZone);
  const checkIns = rows.map((row) => ({ ...row, isOfEarlierDay: dayOf(row.at, row.timeZone) < today! }));
  return Map.groupBy(checkIns, ({ delegationId }) => delegationId);
}

/** Returns when each delegation last acted itself, or was eligible in a ballot, at a round table. */
export async function readLastTakingPart(tx: EntityManager, roundTableId: string): Promise<Map<string, Date>> {
  const rows: { id: string; at: Date }[] = await tx.query(LAST_TAKING_PART, [roundTableId, ACTS]);
  return new Map(rows.map(({ id, at }) => [id, at]));
}

/**
 * The stored names of the events that show that their author takes part. What staff enter for a delegation has them as
 * its author. Questions and answers at a presentation are personal, and a refusal must not reveal them.
 */
const ACTS = [
  "IDEA_POSTED",
  "IDEA_EDITED",
  "RANKING_ANSWERED",
  "STRAW_POLL_ANSWERED",
  "FLOOR_REQUESTED",
  "POINT_OF_ORDER_RAISED",
  "SPEECH_ENDED",
  "RECOMMENDATION_DRAFTED",
  "RECOMMENDATION_PROPOSED",
  "RECOMMENDATION_REVISED",
  "RECOMMENDATION_SPONSORED",
  "PROPOSAL_MADE",
  "AMENDMENT_PROPOSED",
  "AMENDMENT_ACCEPTED",
  "POSITION_TAKEN",
  "COMMENT_POSTED",
  "COMMENT_SUPPORT_CHANGED",
  "VOTE_INTENTION_RECORDED",
];

/** Many delegations share one event for their support of ideas, so its payload names them. */
const LAST_TAKING_PART = `
  SELECT id, max(at) AS at FROM (
    SELECT d.delegation_id AS id, e.at FROM ${eventsOf("$1")} e JOIN participation p ON p.account_id = e.by
      JOIN delegate d ON d.participation_id = p.id AND e.at < coalesce(d.withdrawn_at, 'infinity')
    WHERE e.kind = ANY($2)
    UNION ALL
    SELECT (change ->> 'delegationId')::uuid, e.at FROM ${eventsOf("$1")} e, jsonb_array_elements(e.body -> 'changes') change
    WHERE e.kind = 'IDEA_SUPPORT_CHANGED'
    UNION ALL
    SELECT l.delegation_id, coalesce(b.closed_at, clock_timestamp()) FROM ballot b JOIN ballot_eligibility l ON l.ballot_id = b.id
    WHERE b.round_table_id = $1
  ) taking_part GROUP BY id`;
