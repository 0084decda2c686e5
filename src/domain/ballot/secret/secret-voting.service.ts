import { transactionQueue } from "../../../event-log/transaction-queue.js";
import type { Transaction, Transactions } from "../../../event-log/transactions.js";
import type { Keys } from "../../../platform/auth/keys.js";
import { requireId, requireIdempotencyKey } from "../../../platform/graphql/input.js";
import { NotFound } from "../../../platform/graphql/domain-errors.js";
import type { BatchQueue, Outcome } from "../../../platform/kernel/batch-queue.js";
import { Congestion } from "../../../platform/kernel/congestion.js";
import { Refusal, refuse } from "../../../platform/kernel/refusal.js";
import { refuseInput } from "../../refusals.js";
import type { Ballot } from "../ballot.entity.js";
import { AlreadyVoted, BallotSealFaulty, ModeMismatch } from "../ballot.errors.js";
import { BallotMode, SealFault } from "../ballot.enums.js";
import {
  type BallotForVoting,
  lockBallotForVoting,
  readVoterStatuses,
  type Voter,
  type VoterStatus,
} from "../eligibility/voter-status.js";
import { countBallot } from "../ballot-counts.js";
import { coarseTurnout } from "../turnout.rules.js";
import { requireMayVote, requireMayVoteNow } from "../votes/voting-checks.js";
import type { Viewer } from "../../identity/viewer.policy.js";
import { TurnoutChangedEvent } from "./secret.events.js";
import type { CastSecretVoteInput } from "./secret.inputs.js";
import { signReceipt } from "./sign-receipt.js";
import type { SealingService } from "./sealing.service.js";
import { BallotSeal } from "./secret.entity.js";
import { publishBallotEvent } from "../publish-ballot-event.js";

export interface SecretVoteReceipt {
  readonly ballot: Ballot;
  readonly receipt: string;
}

/** The result of the transaction. The receipt is signed later, when the ballot is no longer locked. */
interface StoredPaper {
  readonly ballot: Ballot;
  readonly delegationId: string;
}

/** A secret vote that a delegate sent and that is not sealed yet. */
interface Paper extends Voter {
  readonly optionId: string;
}

interface BallotBox {
  /** Why this server cannot accept votes; null if it can. */
  readonly fault: SealFault | null;
  /** Null if the key of the ballot is missing. */
  readonly optionIds: readonly string[] | null;
}

interface AcceptedPaper {
  readonly voter: VoterStatus;
  readonly paper: Paper;
}

/**
 * Casts secret votes. One transaction marks the delegation and stores a sealed paper. Nothing links the two.
 *
 * Secret votes have their own mutation, so that a client for open ballots cannot send a readable choice. All papers are
 * in one table, because one for each ballot would need DDL and leave the same bytes in the WAL. HPKE comes from a
 * library, because our own, faster combination of its algorithms would need a security review.
 */
export class SecretVotingService {
  private readonly queue: BatchQueue<Paper, StoredPaper>;

  constructor(
    transactions: Transactions,
    private readonly keys: Keys,
    private readonly sealing: SealingService,
    private readonly congestion: Congestion = new Congestion(),
  ) {
    this.queue = transactionQueue(transactions, (tx, ballotId, papers) => this.storeBatch(tx, ballotId, papers), {
      kind: "urgent",
    });
  }

  /** Casts the delegation's vote. A retry with the same key returns the same receipt, even if the option differs. */
  async cast(viewer: Viewer, input: CastSecretVoteInput): Promise<SecretVoteReceipt> {
    const ballotId = requireId(input.ballotId);
    const optionId = requireId(input.optionId);
    const key = requireIdempotencyKey(input.idempotencyKey);
    const paper = { accountId: viewer.accountId, key, optionId };
    const { ballot, delegationId } = await this.congestion.watch(this.queue.run(ballotId, paper));
    return { ballot, receipt: await signReceipt(this.keys, ballot, delegationId) };
  }

  private async storeBatch(
    tx: Transaction,
    ballotId: string,
    papers: readonly Paper[],
  ): Promise<Outcome<StoredPaper>[]> {
    const locked = await lockBallotForVoting(tx, ballotId, papers);
    if (!locked) return papers.map(() => ({ error: new Refusal(new NotFound()) }));
    const isSecret = locked.ballot.mode === BallotMode.SECRET;
    const ballotSeal = isSecret ? await tx.findOneByOrFail(BallotSeal, { ballotId }) : null;
    const voters = await readVoterStatuses(tx, ballotId, papers);
    const accepted = new Map<string, AcceptedPaper>();
    const box = ballotSeal && {
      fault: this.sealing.faultOf(ballotSeal),
      optionIds: this.sealing.optionIds(ballotSeal),
    };
    const outcomes = papers.map((paper, index) => this.check(locked, box, voters[index] ?? null, paper, accepted));
    if (accepted.size > 0) await this.record(tx, locked.ballot, ballotSeal!, [...accepted.values()]);
    return outcomes;
  }

  /** Checks one vote and returns its outcome. If it must be stored, adds it to `accepted` under the delegation's id. */
  private check(
    locked: BallotForVoting,
    box: BallotBox | null,
    voter: VoterStatus | null,
    paper: Paper,
    accepted: Map<string, AcceptedPaper>,
  ): Outcome<StoredPaper> {
    try {
      if (!voter) return refuse(new NotFound());
      if (!box) return refuse(new ModeMismatch(locked.ballot.mode));
      requireMayVote(voter, locked.rules);
      const { delegationId } = voter.admission.seat!;
      const earlier = accepted.get(delegationId);
      const isRetry = earlier ? isSameRequest(earlier, voter, paper) : this.isMarkedBy(locked.ballot, voter, paper);
      if (!isRetry) {
        if (earlier || voter.mark) refuse(new AlreadyVoted(null));
        requireMayVoteNow(voter, locked.ballot);
        if (box.fault) refuse(new BallotSealFaulty(box.fault));
        if (!box.optionIds) return refuse(new BallotSealFaulty(SealFault.KEY_MISSING));
        if (!box.optionIds.includes(paper.optionId))
          refuseInput("VALUE_UNKNOWN", "optionId", "optionId is not an option of this ballot. Load the options again.");
        accepted.set(delegationId, { voter, paper });
      }
      return { value: { ballot: locked.ballot, delegationId } };
    } catch (error) {
      if (!(error instanceof Refusal)) throw error;
      return { error };
    }
  }

  /** Returns whether the delegation's recorded vote came from the same request, that is, the same person and key. */
  private isMarkedBy(ballot: Ballot, { mark, admission }: VoterStatus, { key }: Paper): boolean {
    if (!mark?.key || key === null || mark.participationId !== admission.participationId) return false;
    return mark.key.equals(this.sealing.markKey(ballot.id, admission.participationId, key));
  }

  private async record(
    tx: Transaction,
    ballot: Ballot,
    ballotSeal: BallotSeal,
    accepted: readonly AcceptedPaper[],
  ): Promise<void> {
    const sealed = await Promise.all(accepted.map(({ paper }) => this.sealing.sealPaper(ballotSeal, paper.optionId)));
    const [counts]: { voted: number; eligible: number }[] = await tx.query(COUNTS, [ballot.id]);
    const { voted, eligible } = counts!;
    const marked: unknown[] = await tx
      .query(MARK, [
        ballot.id,
        accepted.map(({ voter }) => voter.admission.seat!.delegationId),
        accepted.map(({ voter }) => voter.admission.participationId),
        accepted.map(({ voter, paper }) => {
          const { participationId } = voter.admission;
          return paper.key === null ? null : this.sealing.markKey(ballot.id, participationId, paper.key);
        }),
      ])
      .then((result: [unknown[], number]) => result[0]);
    if (marked.length !== accepted.length)
      throw new Error("not every delegation could be marked as having voted in this secret ballot");
    // Sorted by their random bytes, so that the order of insertion does not reveal the voters.
    await tx.query("INSERT INTO sealed_paper (ballot_id, sealed) SELECT $1, * FROM unnest($2::bytea[])", [
      ballot.id,
      sealed.sort((a, b) => a.compare(b)),
    ]);
    if (coarseTurnout(voted + accepted.length, eligible) === coarseTurnout(voted, eligible)) return;
    const { turnout } = await countBallot(tx, ballot.id);
    publishBallotEvent(tx, TurnoutChangedEvent, ballot, { ballotId: ballot.id, turnout });
  }
}

const COUNTS = `
  SELECT count(*) FILTER (WHERE has_voted)::int AS voted, count(*)::int AS eligible FROM ballot_eligibility WHERE ballot_id = $1`;

const MARK = `
  UPDATE ballot_eligibility e SET has_voted = true, marked_by_id = p.by, mark_key = p.key
  FROM unnest($2::uuid[], $3::uuid[], $4::bytea[]) AS p(delegation_id, by, key)
  WHERE e.ballot_id = $1 AND e.delegation_id = p.delegation_id AND NOT e.has_voted
  RETURNING e.delegation_id`;

/** Returns whether a second paper of a delegation in the same batch is a retry of the first. */
function isSameRequest(first: AcceptedPaper, voter: VoterStatus, paper: Paper): boolean {
  const sameVoter = first.voter.admission.participationId === voter.admission.participationId;
  return sameVoter && paper.key !== null && paper.key === first.paper.key;
}
