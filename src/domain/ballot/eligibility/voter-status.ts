import type { EntityManager } from "typeorm";
import { leaveReserve } from "../../../platform/database/connection-shares.js";
import { columnsOf, queryPrepared, toEntity } from "../../../platform/database/prepared-statements.js";
import { readRules, type Rules, type StoredRules } from "../../conference/rule-sets/rule-set.rules.js";
import { type Admission, type AdmissionRow, admissionsOf, toAdmission } from "../../round-table/admission.policy.js";
import type { RoundTableState } from "../../round-table/round-table.entity.js";
import { type BallotCounts, COUNTS_AFTER_LAST_VOTE } from "../ballot-counts.js";
import { Ballot } from "../ballot.entity.js";
import type { VoteChoice } from "../ballot.enums.js";

export interface DatedChoice {
  readonly choice: VoteChoice;
  readonly at: Date;
}

/** A person who sent a vote, and the idempotency key of the request. */
export interface Voter {
  readonly accountId: string;
  readonly key: string | null;
}

/** Everything that decides whether a person's vote is accepted. Read after the ballot was locked. */
export interface VoterStatus {
  readonly roundTableState: RoundTableState;
  readonly admission: Admission;
  /** Whether the delegation is on the list of eligible delegations. */
  readonly isEligible: boolean;
  readonly isCheckedIn: boolean;
  /** When the ballot stopped accepting votes, by the database clock: closed by the chair, or `closes_at` has passed. */
  readonly closedAt: Date | null;
  /** The delegation's current vote, who cast it, and whether that delegate is now the head of delegation. */
  readonly vote: (DatedChoice & { readonly delegateId: string; readonly byHead: boolean }) | null;
  /** How often this person has cast or changed the vote. */
  readonly voteCount: number;
  /** Set after a vote in a secret ballot: who sent it, and the keyed hash of the idempotency key. */
  readonly mark: { readonly participationId: string; readonly key: Buffer | null } | null;
  /** In a roll-call vote, the most recently called delegation. Others get NOT_CALLED. */
  readonly calledDelegationId: string | null;
  /** The vote that this person recorded earlier with the same idempotency key; null if there is none. */
  readonly earlierRequest: DatedChoice | null;
  /** The counts of the ballot before this transaction; null if they must be counted. The same for all voters. */
  readonly knownCounts: BallotCounts | null;
}

interface Row extends AdmissionRow {
  /** Position in the list of voters, from 1. */
  position: string;
  table_state: RoundTableState;
  eligible: boolean;
  marked_by: string | null;
  mark_key: Buffer | null;
  checked_in: boolean;
  closed_at: Date | null;
  choice: VoteChoice | null;
  cast_at: Date | null;
  cast_by: string | null;
  cast_by_head: boolean | null;
  vote_count: number;
  called: string | null;
  earlier_choice: VoteChoice | null;
  earlier_at: Date | null;
  known_counts: BallotCounts | null;
}

const ADMISSIONS_OF_VOTERS = admissionsOf(
  "p.account_id = ANY($2::uuid[]) AND t.id = (SELECT round_table_id FROM ballot WHERE id = $1)",
);

const SHARED_LOCK = "advisory_xact_lock_shared(hashtextextended(a.round_table_id::text, 0))";

// Locks the round table first and then the ballot's row, in the same order as every mutation
// (`acquireRoundTableLock()`). The subquery takes the lock of the round table before PostgreSQL touches the row. That
// lock is shared, so revoking an admission waits for running votes and the other way round. The lock of the row makes
// votes and the close run one after the other. People who are not admitted lock nothing.
const lockStatement = (columns: string, ifLocked: "skip" | "wait"): string => `
  SELECT ${columns}, r.rules FROM ballot b JOIN rule_set r ON r.id = b.rule_set_id
  WHERE b.id = $1 AND (
    SELECT ${ifLocked === "skip" ? `count(*) FILTER (WHERE pg_try_${SHARED_LOCK})` : `count(pg_${SHARED_LOCK})`}
    FROM (SELECT round_table_id FROM (${ADMISSIONS_OF_VOTERS}) all_admitted LIMIT 1) a
  ) > 0
  FOR NO KEY UPDATE OF b ${ifLocked === "skip" ? "SKIP LOCKED" : ""}`;

// Must run as a separate statement after the lock statement: its own snapshot includes what the previous transaction
// with these locks committed.
const VOTER_STATUSES = `
  SELECT i.position, a.*, t.state AS table_state, e.ballot_id IS NOT NULL AS eligible, e.marked_by_id AS marked_by, e.mark_key,
         coalesce(p.newest % 2 = 1, false) AS checked_in,
         CASE WHEN b.closed_at IS NOT NULL THEN b.closed_at WHEN b.closes_at <= clock_timestamp() THEN b.closes_at END AS closed_at,
         v.choice, v.cast_at, v.delegate_id AS cast_by, h.function = 'HEAD' AS cast_by_head,
         CASE WHEN v.choice IS NULL THEN 0 ELSE (SELECT count(*)::int FROM vote_record
           WHERE ballot_id = $1 AND delegation_id = a.delegation_id AND participation_id = a.participation_id) END AS vote_count,
         (SELECT delegation_id FROM ballot_call WHERE ballot_id = $1 ORDER BY number DESC LIMIT 1) AS called, k.choice AS earlier_choice, k.at AS earlier_at,
         ${COUNTS_AFTER_LAST_VOTE} AS known_counts
  FROM unnest($2::uuid[], $3::text[]) WITH ORDINALITY AS i(account_id, key, position)
  JOIN (${ADMISSIONS_OF_VOTERS}) a ON a.account_id = i.account_id
  JOIN ballot b ON b.id = $1
  JOIN round_table t ON t.id = b.round_table_id
  LEFT JOIN ballot_eligibility e ON e.ballot_id = b.id AND e.delegation_id = a.delegation_id
  LEFT JOIN vote v ON v.ballot_id = b.id AND v.delegation_id = a.delegation_id
  LEFT JOIN delegate h ON h.id = v.delegate_id
  LEFT JOIN vote_record k ON k.ballot_id = b.id AND k.participation_id = a.participation_id AND k.client_mutation_id = i.key
  LEFT JOIN LATERAL (SELECT max(number) AS newest FROM presence_record WHERE seat_id = a.seat_id AND delegate_id = a.delegate_id) p ON true`;

/** A locked ballot and the rules that apply to it. */
export interface BallotForVoting {
  readonly ballot: Ballot;
  readonly rules: Rules;
}

/** Locks a ballot until the end of the transaction. Returns null and locks nothing if no voter is admitted. */
export async function lockBallotForVoting(
  tx: EntityManager,
  ballotId: string,
  voters: readonly Voter[],
): Promise<BallotForVoting | null> {
  const values = [ballotId, voters.map(({ accountId }) => accountId)];
  const columns = columnsOf(tx, Ballot, "b");
  let [row] = await queryPrepared<{ rules: StoredRules }>(
    tx,
    "lock_free_ballot",
    lockStatement(columns, "skip"),
    values,
  );
  if (!row) {
    try {
      leaveReserve(tx);
    } catch (mustWait) {
      // Asked only now, because otherwise the ballot could be closed before the votes have their place in its queue.
      const admitted: unknown[] = await tx.query(`${ADMISSIONS_OF_VOTERS} LIMIT 1`, values);
      if (admitted.length === 0) return null;
      throw mustWait;
    }
    [row] = await queryPrepared<{ rules: StoredRules }>(
      tx,
      "lock_ballot_for_voting",
      lockStatement(columns, "wait"),
      values,
    );
  }
  return row ? { ballot: toEntity(tx, Ballot, row), rules: readRules(row.rules) } : null;
}

/** Returns the status of each voter, in the same order; null for people who are not admitted. Lock the ballot first. */
export async function readVoterStatuses(
  tx: EntityManager,
  ballotId: string,
  voters: readonly Voter[],
): Promise<(VoterStatus | null)[]> {
  const rows = await queryPrepared<Row>(tx, "read_voter_statuses", VOTER_STATUSES, [
    ballotId,
    voters.map(({ accountId }) => accountId),
    voters.map(({ key }) => key),
  ]);
  const byPosition = new Map(rows.map((row) => [Number(row.position), row]));
  return voters.map((_, index) => {
    const row = byPosition.get(index + 1);
    return row ? toVoterStatus(row) : null;
  });
}

function toVoterStatus(row: Row): VoterStatus {
  return {
    roundTableState: row.table_state,
    admission: toAdmission(row),
    isEligible: row.eligible,
    isCheckedIn: row.checked_in,
    closedAt: row.closed_at,
    vote: currentVote(row),
    voteCount: row.vote_count,
    mark: row.marked_by ? { participationId: row.marked_by, key: row.mark_key } : null,
    calledDelegationId: row.called,
    earlierRequest: toDatedChoice(row.earlier_choice, row.earlier_at),
    knownCounts: row.known_counts,
  };
}

function toDatedChoice(choice: VoteChoice | null, at: Date | null): DatedChoice | null {
  return choice && at ? { choice, at } : null;
}

function currentVote(row: Row): VoterStatus["vote"] {
  const vote = toDatedChoice(row.choice, row.cast_at);
  return vote && row.cast_by ? { ...vote, delegateId: row.cast_by, byHead: row.cast_by_head === true } : null;
}
