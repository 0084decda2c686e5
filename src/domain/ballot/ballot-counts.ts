import type { EntityManager } from "typeorm";
import { anyOf, queryPrepared } from "../../platform/database/prepared-statements.js";
import { ACCREDITED_DELEGATION } from "../conference/delegations/delegation.policy.js";
import { presentDelegationIds } from "../round-table/quorum-status.js";
import type { Tally } from "./majority.rules.js";
import { coarseTurnout } from "./turnout.rules.js";

/** Numbers of delegations. */
export type Turnout = {
  readonly voted: number;
  readonly eligible: number;
  readonly present: number;
};

export interface BallotCounts {
  readonly tally: Tally;
  /** Objections to a consensus; 0 in other modes. */
  readonly objections: number;
  readonly turnout: Turnout;
}

interface Row {
  id: string;
  for: number;
  against: number;
  abstain: number;
  objections: number;
  eligible: number;
  present: number;
  marked: number | null;
  closed: boolean;
}

/**
 * SQL condition: the delegation belongs to the quorum base. Expects `d` (delegation) and `r` (rule_set). The rules come last,
 * because PostgreSQL decompresses them for each row.
 */
export const OF_QUORUM_BASE = `(d.kind = 'MEMBER' AND
  (${ACCREDITED_DELEGATION} OR coalesce(r.rules->'quorum'->>'basis', 'MEMBERS') = 'MEMBERS'))`;

/** SQL condition: the delegation of `e` (ballot_eligibility) voted or objected. False if it was not eligible. */
export const TOOK_PART = `(coalesce(e.has_voted, false)
  OR EXISTS (SELECT FROM vote v WHERE v.ballot_id = e.ballot_id AND v.delegation_id = e.delegation_id)
  OR EXISTS (SELECT FROM consensus_objection o WHERE o.ballot_id = e.ballot_id AND o.delegation_id = e.delegation_id))`;

/** SQL for the tally of the ballot `b`, unless it is secret. */
export const TALLY = `
  SELECT count(*) FILTER (WHERE choice = 'FOR')::int AS for, count(*) FILTER (WHERE choice = 'AGAINST')::int AS against,
         count(*) FILTER (WHERE choice = 'ABSTAIN')::int AS abstain
  FROM vote WHERE ballot_id = b.id`;

// Every number is counted from the rows. There are no stored counters that could become wrong. Arrays take the place of
// joins. With a join and no statistics, as after an import, PostgreSQL reads all seats for each delegation.
const COUNTS = `
  SELECT b.id, v.for, v.against, v.abstain,
         (SELECT count(*)::int FROM consensus_objection o WHERE o.ballot_id = b.id) AS objections,
         (SELECT count(*)::int FROM ballot_eligibility e WHERE e.ballot_id = b.id) AS eligible,
         CASE b.mode WHEN 'SECRET' THEN (SELECT count(*) FILTER (WHERE has_voted)::int FROM ballot_eligibility e WHERE e.ballot_id = b.id) END AS marked,
         b.closed_at IS NOT NULL AS closed,
         CASE WHEN b.closed_at IS NULL THEN
           (SELECT count(*)::int FROM delegation d WHERE d.id = ANY(${presentDelegationIds("b.round_table_id")}) AND ${OF_QUORUM_BASE}
              AND d.id = ANY(ARRAY(SELECT delegation_id FROM ballot_eligibility WHERE ballot_id = b.id)))
         ELSE coalesce((SELECT present_at_close FROM decision WHERE ballot_id = b.id), b.present_at_open) END AS present
  FROM ballot b JOIN rule_set r ON r.id = b.rule_set_id
  CROSS JOIN LATERAL (${TALLY}) v
  WHERE b.id = ${anyOf("$1")}`;

/**
 * SQL for the `BallotCounts` of the locked ballot `$1`, if the newest event of its round table is a vote on it; otherwise
 * null. Whatever changes the counts holds the ballot's lock or the round table's write lock, and sends an event there. So
 * the counts of that vote still hold. They serve only the events and responses of votes: a result is counted from the rows.
 */
export const COUNTS_AFTER_LAST_VOTE = `(
  SELECT jsonb_build_object('tally', e.body->'tally', 'turnout', e.body->'turnout', 'objections', 0)
  FROM live_event e
  WHERE (e.topic_id, e.seq) = (SELECT topic_id, last_seq FROM live_topic WHERE topic_id = (SELECT round_table_id FROM ballot WHERE id = $1))
    AND e.kind IN ('VOTE_CAST', 'VOTE_CHANGED', 'MOTION_VOTE_RECORDED') AND e.body->>'ballotId' = $1::uuid::text)`;

/** Counts the votes, objections and delegations of ballots, in the order of the ids. Returns null for an unknown id. */
export async function countBallots(tx: EntityManager, ballotIds: readonly string[]): Promise<(BallotCounts | null)[]> {
  const rows = await queryPrepared<Row>(tx, "ballot_counts", COUNTS, [ballotIds]);
  const byId = new Map(rows.map((row) => [row.id, row]));
  return ballotIds.map((id) => {
    const row = byId.get(id);
    if (!row) return null;
    const tally = { for: row.for, against: row.against, abstain: row.abstain };
    return {
      tally,
      objections: row.objections,
      turnout: { voted: votedOf(row), eligible: row.eligible, present: row.present },
    };
  });
}

/** Returns the number of delegations that have voted, rounded down while a secret ballot is open. */
function votedOf(row: Row): number {
  if (row.marked === null) return row.for + row.against + row.abstain;
  return row.closed ? row.marked : coarseTurnout(row.marked, row.eligible);
}

export async function countBallot(tx: EntityManager, ballotId: string): Promise<BallotCounts> {
  const [counts] = await countBallots(tx, [ballotId]);
  if (!counts) throw new Error(`No ballot ${ballotId}`);
  return counts;
}
