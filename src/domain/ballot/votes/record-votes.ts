import type { EntityManager } from "typeorm";
import { TIMESTAMP_FORMAT } from "../../../event-log/audit-rows.js";
import type { Transaction } from "../../../event-log/transactions.js";
import { queryPrepared } from "../../../platform/database/prepared-statements.js";
import { NotFound } from "../../../platform/graphql/domain-errors.js";
import type { Outcome } from "../../../platform/kernel/batch-queue.js";
import { Refusal } from "../../../platform/kernel/refusal.js";
import type { Ballot } from "../ballot.entity.js";
import { type BallotMode, type VoteChoice, VoteSource } from "../ballot.enums.js";
import { VoteCastEvent, VoteChangedEvent } from "../ballot.events.js";
import {
  type BallotForVoting,
  type DatedChoice,
  lockBallotForVoting,
  readVoterStatuses,
  type Voter,
  type VoterStatus,
} from "../eligibility/voter-status.js";
import { type BallotCounts, countBallot } from "../ballot-counts.js";
import type { AfterVote } from "../ballot.loaders.js";
import { Vote } from "./vote.entity.js";
import { voteAuditRow, type VoteNumber } from "../ballot.audit.js";
import { publishBallotEvent } from "../publish-ballot-event.js";

/** The result of a recorded vote. */
export interface VoteReceipt {
  readonly castAt: Date;
  readonly ballot: Ballot;
  /** Null if the request repeats one that was recorded before. The vote may have been changed since. */
  readonly afterVote: AfterVote | null;
}

/** A vote that a delegate sent and that is not checked yet. */
export interface VoteRequest extends Voter {
  readonly choice: VoteChoice;
  readonly expectedMode: BallotMode | null;
  /**
   * Returns null if the vote may be recorded, or the earlier vote if the request repeats one that was recorded before.
   * Throws a `Refusal` if the vote is rejected.
   */
  readonly check: (voter: VoterStatus, request: VoteRequest, locked: BallotForVoting) => DatedChoice | null;
}

/** A vote that passed the check and is not recorded yet. */
interface AcceptedVote {
  /** Index of the request in the batch. */
  readonly index: number;
  readonly request: VoteRequest;
  readonly voter: VoterStatus;
}

/**
 * Records a batch of queued votes on one ballot in a single transaction. Each vote is checked separately and publishes
 * its own event with the running totals. A rejected vote does not affect the others. Returns one outcome for each
 * request, in the same order. The steps are explained in docs/decisions/0006-recording-votes.md.
 */
export async function recordVotes(
  tx: Transaction,
  ballotId: string,
  requests: readonly VoteRequest[],
): Promise<Outcome<VoteReceipt>[]> {
  const locked = await lockBallotForVoting(tx, ballotId, requests);
  if (!locked) return requests.map(() => ({ error: new Refusal(new NotFound()) }));
  const { ballot } = locked;
  const outcomes: Outcome<VoteReceipt>[] = [];
  let counts: BallotCounts | undefined;
  let remaining = requests.map((_, index) => index);
  while (remaining.length > 0) {
    const voters = await readVoterStatuses(
      tx,
      ballotId,
      remaining.map((index) => requests[index]!),
    );
    const { accepted, postponed } = checkVotes(remaining, voters, requests, locked, outcomes);
    if (accepted.length === 0) break; // only an accepted vote postpones another
    counts ??= accepted[0]!.voter.knownCounts ?? (await countBallot(tx, ballotId));
    const recorded = await insertVotes(tx, ballotId, accepted.map(rowOf));
    for (const { index, request, voter } of accepted) {
      const recordedVote = recorded.get(voter.admission.seat!.delegationId)!;
      counts = addToCounts(counts, voter.vote?.choice ?? null, request.choice);
      const row = rowOf({ index, request, voter });
      const vote = voteOf(ballotId, row, recordedVote.at);
      outcomes[index] = { value: { castAt: vote.castAt, ballot, afterVote: { counts, vote } } };
      publishVote(tx, ballot, row, recordedVote, counts, request.accountId);
    }
    remaining = postponed;
  }
  return outcomes;
}

/**
 * Checks the votes with these indexes. Writes the outcomes of rejected and repeated requests to `outcomes`. If a
 * delegation sent two votes in one batch, the second is postponed and checked after the first is recorded.
 */
function checkVotes(
  indexes: readonly number[],
  voters: readonly (VoterStatus | null)[],
  requests: readonly VoteRequest[],
  locked: BallotForVoting,
  outcomes: Outcome<VoteReceipt>[],
): { accepted: AcceptedVote[]; postponed: number[] } {
  const accepted: AcceptedVote[] = [];
  const postponed: number[] = [];
  const acceptedDelegations = new Set<string>();
  for (const [position, index] of indexes.entries()) {
    const [voter, request] = [voters[position], requests[index]!];
    const delegationId = voter?.admission.seat?.delegationId;
    if (delegationId && acceptedDelegations.has(delegationId)) postponed.push(index);
    else
      try {
        if (!voter) throw new Refusal(new NotFound());
        const earlierVote = request.check(voter, request, locked);
        if (earlierVote)
          outcomes[index] = { value: { castAt: earlierVote.at, ballot: locked.ballot, afterVote: null } };
        else {
          accepted.push({ index, request, voter });
          acceptedDelegations.add(delegationId!);
        }
      } catch (error) {
        if (!(error instanceof Refusal)) throw error;
        outcomes[index] = { error };
      }
  }
  return { accepted, postponed };
}

// Inserts first votes, updates changed votes (`replaces`), and adds a row to vote_record for both. The primary key and
// the triggers reject a second first vote and a vote on a closed ballot, even if the checks above were wrong.
const INSERT_VOTES = `
  WITH request AS (
    SELECT * FROM unnest($2::uuid[], $3::text[], $4::uuid[], $5::uuid[], $6::text[], $7::boolean[], $8::text[])
      AS p(delegation_id, choice, delegate_id, participation_id, key, replaces, source)
  ), cast_now AS (
    INSERT INTO vote (ballot_id, delegation_id, choice, delegate_id, source)
    SELECT $1, delegation_id, choice, delegate_id, source FROM request WHERE NOT replaces
    RETURNING delegation_id, choice, cast_at
  ), changed AS (
    UPDATE vote v SET choice = p.choice, cast_at = clock_timestamp(), delegate_id = p.delegate_id, source = p.source
    FROM request p WHERE p.replaces AND v.ballot_id = $1 AND v.delegation_id = p.delegation_id
    RETURNING v.delegation_id, v.choice, v.cast_at
  )
  INSERT INTO vote_record (ballot_id, delegation_id, number, choice, at, participation_id, client_mutation_id, source)
  SELECT $1, v.delegation_id,
         coalesce((SELECT max(number) FROM vote_record r WHERE r.ballot_id = $1 AND r.delegation_id = v.delegation_id), 0) + 1,
         v.choice, v.cast_at, p.participation_id, p.key, p.source
  FROM (SELECT * FROM cast_now UNION ALL SELECT * FROM changed) v JOIN request p USING (delegation_id)
  RETURNING delegation_id, at, number, to_char(at AT TIME ZONE 'UTC', ${TIMESTAMP_FORMAT}) AS moment`;

/** A vote that passed all checks, in the form in which it is recorded. */
export interface VoteRow {
  readonly delegationId: string;
  readonly choice: VoteChoice;
  readonly delegateId: string;
  readonly participationId: string;
  /** The idempotency key. */
  readonly key: string | null;
  /** Whether the delegation has a vote already, which this one replaces. */
  readonly replaces: boolean;
  readonly source: VoteSource;
}

function rowOf({ request, voter }: AcceptedVote): VoteRow {
  const { seat, participationId } = voter.admission;
  const { delegationId, delegateId } = seat!;
  const { choice, key } = request;
  return {
    delegationId,
    choice,
    delegateId,
    participationId,
    key,
    replaces: voter.vote !== null,
    source: VoteSource.DEVICE,
  };
}

function voteOf(ballotId: string, { delegationId, choice, delegateId, source }: VoteRow, castAt: Date): Vote {
  return Object.assign(new Vote(), { ballotId, delegationId, choice, delegateId, source, castAt });
}

/** When a vote was recorded, and its number among the votes of its delegation. */
export interface RecordedVote extends VoteNumber {
  readonly at: Date;
}

/** Writes votes to the database. Returns the recorded votes by delegation id. */
export async function insertVotes(
  tx: EntityManager,
  ballotId: string,
  votes: readonly VoteRow[],
): Promise<Map<string, RecordedVote>> {
  if (votes.length === 0) return new Map();
  const rows = await queryPrepared<RecordedVote & { delegation_id: string }>(tx, "record_votes", INSERT_VOTES, [
    ballotId,
    votes.map((vote) => vote.delegationId),
    votes.map((vote) => vote.choice),
    votes.map((vote) => vote.delegateId),
    votes.map((vote) => vote.participationId),
    votes.map((vote) => vote.key),
    votes.map((vote) => vote.replaces),
    votes.map((vote) => vote.source),
  ]);
  return new Map(rows.map((row) => [row.delegation_id, row]));
}

const FIELDS = { FOR: "for", AGAINST: "against", ABSTAIN: "abstain" } as const;

/**
 * Returns the counts after one more vote. `before` is the choice that the vote replaces, or null. The counts were read
 * under the ballot's lock, so the result is the same as counting the rows again.
 */
export function addToCounts(
  { tally, turnout, objections }: BallotCounts,
  before: VoteChoice | null,
  now: VoteChoice,
): BallotCounts {
  const next = { ...tally };
  if (before) next[FIELDS[before]] -= 1;
  next[FIELDS[now]] += 1;
  return { objections, tally: next, turnout: { ...turnout, voted: turnout.voted + (before ? 0 : 1) } };
}

/** Publishes a recorded vote. `counts` must include the vote; `by` is the account id of the voter. */
export function publishVote(
  tx: Transaction,
  ballot: Ballot,
  vote: Omit<VoteRow, "key">,
  recordedVote: VoteNumber,
  { tally, turnout }: BallotCounts,
  by?: string,
): void {
  const { delegationId, choice, source } = vote;
  const payload = { ballotId: ballot.id, delegationId, choice, source, turnout, tally };
  const record = { vote_record: [voteAuditRow(ballot.id, vote, recordedVote)] };
  const kind = vote.replaces ? VoteChangedEvent : VoteCastEvent;
  publishBallotEvent(tx, kind, ballot, payload, by ? { record, by } : { record });
}
