import type { EntityManager } from "typeorm";

/**
 * Before a delegation joins, moves or leaves, this stores the bureaus of closed consultations with their regions, because
 * totals from before and after the change would differ by the answer of one bureau. A consultation closes by the clock,
 * which can happen before the commit. So this includes those that close within half a minute.
 */
export async function recordBureaus(tx: EntityManager, conferenceId: string): Promise<void> {
  // Nobody closes or extends one until the commit.
  await tx.query("SELECT FROM consultation WHERE conference_id = $1 ORDER BY id FOR NO KEY UPDATE", [conferenceId]);
  await tx.query(
    `INSERT INTO consulted_bureau (consultation_id, delegation_id, region_id)
     SELECT c.id, b.delegation_id, b.region_id FROM consultation c CROSS JOIN ${BUREAUS} b
     WHERE c.conference_id = $1 AND c.opened_at IS NOT NULL
       AND (c.published_at IS NOT NULL OR c.closes_at < clock_timestamp() + interval '30 seconds')
     ON CONFLICT DO NOTHING`,
    [conferenceId],
  );
}

/**
 * SQL table of the bureaus that count for the consultation `c`: the recorded ones, or without a record the members that take
 * part. A submitted answer always counts, also if its delegation has left before the close, or has joined after the record.
 */
export const BUREAUS = `LATERAL (
  SELECT d.id AS delegation_id, a.id AS answer_id,
    CASE WHEN r.delegation_id IS NULL THEN d.region_id ELSE r.region_id END AS region_id
  FROM delegation d
  LEFT JOIN consulted_bureau r ON r.consultation_id = c.id AND r.delegation_id = d.id
  LEFT JOIN bureau_answer a ON a.consultation_id = c.id AND a.delegation_id = d.id AND a.submitted_at IS NOT NULL
  WHERE d.conference_id = c.conference_id AND d.kind = 'MEMBER' AND (r.delegation_id IS NOT NULL OR a.id IS NOT NULL
    OR d.withdrawn_at IS NULL AND NOT EXISTS (SELECT FROM consulted_bureau WHERE consultation_id = c.id)))`;
