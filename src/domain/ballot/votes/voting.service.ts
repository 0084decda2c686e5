import { transactionQueue } from "../../../event-log/transaction-queue.js";
import type { Transactions } from "../../../event-log/transactions.js";
import { requireId, requireIdempotencyKey } from "../../../platform/graphql/input.js";
import { IdempotencyConflict } from "../../../platform/graphql/domain-errors.js";
import type { BatchQueue } from "../../../platform/kernel/batch-queue.js";
import { Congestion } from "../../../platform/kernel/congestion.js";
import { refuse } from "../../../platform/kernel/refusal.js";
import { DelegateFunction } from "../../conference/delegations/delegate.entity.js";
import type { Viewer } from "../../identity/viewer.policy.js";
import { QUOTAS } from "../../quotas.rules.js";
import { refuseState, refuseViewer, requireRoom } from "../../refusals.js";
import { requireReplaces } from "../../require-seen.js";
import type { Admission } from "../../round-table/admission.policy.js";
import type { Ballot } from "../ballot.entity.js";
import { AlreadyVoted, ModeMismatch } from "../ballot.errors.js";
import { BallotMode, type VoteChoice } from "../ballot.enums.js";
import type { ChangeVoteInput, VoteInput } from "../ballot.inputs.js";
import type { BallotForVoting, DatedChoice, VoterStatus } from "../eligibility/voter-status.js";
import { recordVotes, type VoteReceipt, type VoteRequest } from "./record-votes.js";
import { requireMayVote, requireMayVoteNow } from "./voting-checks.js";

/** Casts and changes recorded votes. A vote that was confirmed to the voter is committed and counted. */
export class VotingService {
  /** Votes on one ballot must wait for the lock of its row anyway. Those that wait share a commit. */
  private readonly queue: BatchQueue<VoteRequest, VoteReceipt>;

  constructor(
    transactions: Transactions,
    private readonly congestion: Congestion = new Congestion(),
  ) {
    this.queue = transactionQueue(transactions, recordVotes, { kind: "urgent" });
  }

  /** Casts the delegation's vote. Never replaces one. A retry with the same key and choice returns the first result. */
  cast(viewer: Viewer, input: VoteInput): Promise<VoteReceipt> {
    return this.submit(viewer, input, checkCast);
  }

  /** Replaces the delegation's vote, if the rule set allows it. `vote_record` keeps every earlier vote. */
  change(viewer: Viewer, input: ChangeVoteInput): Promise<VoteReceipt> {
    const expectedChoice = input.expectedChoice ?? undefined;
    return this.submit(viewer, input, (voter, request, locked) => checkChange(voter, request, locked, expectedChoice));
  }

  private async submit(viewer: Viewer, input: VoteInput, check: VoteRequest["check"]): Promise<VoteReceipt> {
    const ballotId = requireId(input.ballotId);
    const { choice, expectedMode = null } = input;
    const key = requireIdempotencyKey(input.idempotencyKey);
    return this.congestion.watch(
      this.queue.run(ballotId, { accountId: viewer.accountId, key, choice, expectedMode, check }),
    );
  }
}

/** Decides about a `castVote`; see `VoteRequest.check`. */
function checkCast(voter: VoterStatus, request: VoteRequest, locked: BallotForVoting): DatedChoice | null {
  requireMayVote(voter, locked.rules);
  if (voter.earlierRequest) return repeatReceipt(voter.earlierRequest, request.choice);
  if (voter.vote) return refuse(new AlreadyVoted(voter.vote.at));
  requireShownMode(locked.ballot, request.expectedMode);
  requireMayVoteNow(voter, locked.ballot);
  return null;
}

/** Decides about a `changeVote`; see `VoteRequest.check`. */
function checkChange(
  voter: VoterStatus,
  request: VoteRequest,
  locked: BallotForVoting,
  expectedChoice: VoteChoice | undefined,
): DatedChoice | null {
  requireMayVote(voter, locked.rules);
  if (voter.earlierRequest) return repeatReceipt(voter.earlierRequest, request.choice);
  requireShownMode(locked.ballot, request.expectedMode);
  requireMayVoteNow(voter, locked.ballot);
  if (!voter.vote)
    return refuseViewer("NOT_VOTED_YET", "Your delegation has not voted on this ballot yet. Use castVote.");
  requireChangeable(voter.vote, voter.admission, locked);
  if (request.choice !== voter.vote.choice) requireReplaces("expectedChoice", expectedChoice, voter.vote.choice);
  const message = "You have cast or changed this vote {quota} times. The last recorded vote counts.";
  requireRoom("TOO_MANY_VOTE_CHANGES", voter.voteCount, QUOTAS.votesOfPerson, message);
  return null;
}

/**
 * Throws a `Refusal` if the vote must not be changed. If the rules allow it, the head of a delegation may replace
 * another member's vote until the countdown starts. Otherwise `allowVoteChange` and `changeUntil` decide, and only the
 * head may change a vote that the head cast.
 */
function requireChangeable(
  vote: NonNullable<VoterStatus["vote"]>,
  { seat }: Admission,
  { ballot, rules }: BallotForVoting,
): void {
  const isHead = seat?.function === DelegateFunction.HEAD;
  // Also if the countdown was stopped. Otherwise an outlook that was certain could change.
  const isLocked = ballot.lockingAt !== null;
  if (isHead && vote.delegateId !== seat.delegateId && rules.headMayOverride && !isLocked) return;
  if (vote.byHead && !isHead)
    refuseViewer("HEAD_VOTED", "The head of your delegation cast this vote. Only the head can change it.");
  if (!rules.allowVoteChange)
    refuseViewer("VOTE_CHANGE_NOT_ALLOWED", "The rules of this conference do not allow delegations to change a vote.");
  if (isLocked && rules.changeUntil === "LOCK")
    refuseState(
      "VOTE_CHANGE_NOT_ALLOWED",
      ballot,
      "The rules of this conference do not allow changes after the countdown has started.",
    );
}

/** Throws `ModeMismatch` if the ballot is secret or has another mode than the voter was shown. */
function requireShownMode({ mode }: Ballot, expectedMode: BallotMode | null): void {
  if (mode === BallotMode.SECRET || (expectedMode && expectedMode !== mode)) refuse(new ModeMismatch(mode));
}

/** Returns the first result if a person repeats a request, even after the close or after a later change of the vote. */
function repeatReceipt(earlier: DatedChoice, choice: VoteChoice): DatedChoice {
  return earlier.choice === choice ? earlier : refuse(new IdempotencyConflict());
}
