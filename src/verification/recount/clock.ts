import type { BallotRow, Query } from "./rows.js";

// The events of a round table are numbered in the order of their commits. If one has an earlier time than the one before it, the
// clock was set back, and the times between the two occurred twice. A row is up to five seconds older than its event.
const REPEATED_TIMES = `
  SELECT (extract(epoch FROM at) - 5)::float8 * 1000000 AS "from", (extract(epoch FROM previous) + 5)::float8 * 1000000 AS "to"
  FROM (SELECT at, lag(at) OVER (ORDER BY topic_seq) AS previous FROM trail_entry WHERE topic_id = $1) e
  WHERE at < previous`;

/**
 * Returns whether a ballot ran at times that occurred twice, because the clock of the database was set back. Its times then do
 * not show what happened first. Only the audit trail counts as evidence, because nobody can change it unnoticed.
 */
export async function ranAtRepeatedTimes(query: Query, ballot: BallotRow): Promise<boolean> {
  const { roundTableId, openedAt, closedAt, decision } = ballot;
  const times = [openedAt, closedAt ?? openedAt, decision?.decidedAt ?? openedAt];
  const periods = (await query(REPEATED_TIMES, [roundTableId])) as { from: number; to: number }[];
  return periods.some(({ from, to }) => Math.min(...times) <= to && Math.max(...times) >= from);
}
