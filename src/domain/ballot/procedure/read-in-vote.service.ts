import { type EntityManager, IsNull } from "typeorm";
import type { Transaction, Transactions } from "../../../event-log/transactions.js";
import { requireId } from "../../../platform/graphql/input.js";
import { NotFound } from "../../../platform/graphql/domain-errors.js";
import { uuidv7 } from "../../../platform/kernel/ids.js";
import { refuse } from "../../../platform/kernel/refusal.js";
import { RuleSet } from "../../conference/rule-sets/rule-set.entity.js";
import type { Viewer } from "../../identity/viewer.policy.js";
import { QUOTAS } from "../../quotas.rules.js";
import { refuseState, refuseViewer, requireRoom } from "../../refusals.js";
import { presidingOfficerOf } from "../../round-table/chair/chair.service.js";
import { requireChair, requireOpen } from "../../round-table/access.js";
import { checkInDelegate } from "../../round-table/attendance/presence.service.js";
import type { Ballot } from "../ballot.entity.js";
import { AlreadyVoted, NotCalled, VotesNotTaken } from "../ballot.errors.js";
import { SecondPersonNeeded } from "../../round-table/second-person.errors.js";
import { BallotMode, VoteSource } from "../ballot.enums.js";
import { ReadIn } from "./procedure.entity.js";
import {
  lockBallotFor,
  type LockedBallot,
  requireAcceptingVotes,
  requireBeforeClose,
  withLockedBallotAsChair,
} from "../lock-ballot.js";
import { countBallot } from "../ballot-counts.js";
import { addToCounts, insertVotes, publishVote } from "../votes/record-votes.js";
import { Vote } from "../votes/vote.entity.js";
import { ReadInProposedEvent, ReadInRejectedEvent } from "./procedure.events.js";
import type { ProposeReadInInput } from "./procedure.inputs.js";
import { isEligible } from "./voter-checks.js";
import { publishBallotEvent } from "../publish-ballot-event.js";

interface ReadInDelegate {
  delegation_id: string;
  participation_id: string;
  seat_id: string;
  function: string;
}

/**
 * Read-in votes: a delegate says the vote aloud because the device failed. One person who may conduct the ballot enters
 * it, and another confirms it. Only then is it recorded and counted. Not possible in a secret ballot, because people
 * would hear the vote.
 */
export class ReadInVoteService {
  constructor(private readonly transactions: Transactions) {}

  /** Enters a vote that waits for confirmation. A delegation can have only one such vote at a time. */
  async propose(viewer: Viewer, input: ProposeReadInInput): Promise<ReadIn> {
    const delegateId = requireId(input.delegateId);
    const ballotId = requireId(input.ballotId);
    return this.transactions.run(viewer, async (tx) => {
      const locked = await lockBallotFor(tx, viewer, ballotId);
      requireChair(locked.admission, "Recording a read-in vote");
      const delegate = await requireReadInDelegate(tx, locked, delegateId);
      const pendingVote = await tx.findOne(ReadIn, { where: wherePending(locked.ballot.id, delegate.delegation_id) });
      if (pendingVote)
        refuseState(
          "VOTE_WAITS_FOR_CONFIRMATION",
          "PENDING",
          "A vote of this delegation is waiting for confirmation. Confirm or reject it first.",
          [pendingVote],
        );
      const count = await tx.countBy(ReadIn, { ballotId: locked.ballot.id });
      requireRoom("QUOTA_REACHED", count, QUOTAS.readIns, "A ballot can have {quota} read-in votes.");
      // Without a working device, the delegate could not check in either.
      await checkInDelegate(tx, { id: delegate.seat_id, delegateId });
      const id = uuidv7();
      await tx.insert(ReadIn, {
        id,
        ballotId: locked.ballot.id,
        delegationId: delegate.delegation_id,
        delegateId,
        choice: input.choice,
        proposedById: locked.admission.participationId,
      });
      const details = { delegationId: delegate.delegation_id, readInId: id };
      publishBallotEvent(tx, ReadInProposedEvent, locked.ballot, { ballotId: locked.ballot.id, ...details });
      return tx.findOneByOrFail(ReadIn, { id });
    });
  }

  /**
   * Confirms a vote that another person entered, and records it. Does nothing if it is already confirmed. Whether the
   * delegate could vote was checked when the vote was said. It stays valid if the chair has called the next delegation
   * since, or if the delegate has left or taken the chair.
   */
  async confirm(viewer: Viewer, readInId: string): Promise<Ballot> {
    return this.settle(viewer, readInId, async (tx, locked, readIn) => {
      if (readIn.confirmedAt) return;
      requirePending(readIn);
      if (readIn.proposedById === locked.admission.participationId)
        refuse(
          new SecondPersonNeeded(
            "You entered this vote. Another person who may conduct the ballot must confirm it. If you are alone, add one with addStaff.",
          ),
        );
      await requireVotingOpen(tx, locked);
      await requireNoVote(tx, readIn.ballotId, readIn.delegationId);
      await tx.query("UPDATE read_in SET confirmed_at = clock_timestamp(), confirmed_by_id = $2 WHERE id = $1", [
        readIn.id,
        locked.admission.participationId,
      ]);
      await this.record(tx, locked, readIn);
    });
  }

  /** Rejects a vote that was entered by mistake. It stays on record but is never counted. */
  async reject(viewer: Viewer, readInId: string): Promise<Ballot> {
    return this.settle(viewer, readInId, async (tx, { ballot }, readIn) => {
      if (readIn.rejectedAt) return;
      requirePending(readIn);
      await tx.query("UPDATE read_in SET rejected_at = clock_timestamp() WHERE id = $1", [readIn.id]);
      const details = { delegationId: readIn.delegationId, readInId: readIn.id };
      publishBallotEvent(tx, ReadInRejectedEvent, ballot, { ballotId: ballot.id, ...details });
    });
  }

  private async record(tx: Transaction, { ballot, admission }: LockedBallot, readIn: ReadIn): Promise<void> {
    const { delegationId, delegateId, choice } = readIn;
    const before = await countBallot(tx, ballot.id);
    const { participationId } = admission;
    const source = VoteSource.READ_IN;
    const vote = { delegationId, delegateId, choice, participationId, key: null, replaces: false, source };
    const recordedVote = (await insertVotes(tx, ballot.id, [vote])).get(delegationId)!;
    publishVote(tx, ballot, vote, recordedVote, addToCounts(before, null, choice));
  }

  private async settle(
    viewer: Viewer,
    readInId: string,
    work: (tx: Transaction, locked: LockedBallot, readIn: ReadIn) => Promise<void>,
  ): Promise<Ballot> {
    const id = requireId(readInId);
    const seen = await this.transactions.read((tx) => tx.findOneBy(ReadIn, { id }));
    if (!seen) return refuse(new NotFound());
    return withLockedBallotAsChair(
      this.transactions,
      viewer,
      seen.ballotId,
      "Recording a read-in vote",
      async (tx, locked) => {
        await work(tx, locked, await tx.findOneByOrFail(ReadIn, { id }));
      },
    );
  }
}

const wherePending = (ballotId: string, delegationId: string) => ({
  ballotId,
  delegationId,
  confirmedAt: IsNull(),
  rejectedAt: IsNull(),
});

function requirePending(readIn: ReadIn): void {
  if (readIn.confirmedAt)
    refuseState("READ_IN_SETTLED", "CONFIRMED", "This vote is already confirmed and counted.", [readIn]);
  if (readIn.rejectedAt)
    refuseState("READ_IN_SETTLED", "REJECTED", "This vote was rejected. Enter it again.", [readIn]);
}

async function requireVotingOpen(tx: EntityManager, { ballot, roundTable }: LockedBallot): Promise<void> {
  requireAcceptingVotes(ballot);
  await requireBeforeClose(tx, ballot);
  requireOpen(roundTable);
}

async function requireNoVote(tx: EntityManager, ballotId: string, delegationId: string): Promise<void> {
  const vote = await tx.findOneBy(Vote, { ballotId, delegationId });
  if (vote) refuse(new AlreadyVoted(vote.castAt));
}

/**
 * Returns the delegate who said the vote aloud. Throws a `Refusal` if the delegate could not cast this vote from a
 * device now. The same rules apply as in voting.service.ts, except that the delegate need not be checked in.
 */
async function requireReadInDelegate(
  tx: EntityManager,
  locked: LockedBallot,
  delegateId: string,
): Promise<ReadInDelegate> {
  const { ballot, roundTable } = locked;
  await requireVotingOpen(tx, locked);
  if (ballot.mode === BallotMode.CONSENSUS) refuse(new VotesNotTaken());
  if (ballot.mode === BallotMode.SECRET)
    refuseState("BALLOT_MODE", ballot.mode, "This ballot is secret. A secret vote must be cast from a device.", [
      ballot,
    ]);
  const [delegate]: ReadInDelegate[] = await tx.query(
    `SELECT d.delegation_id, d.participation_id, d.function, s.id AS seat_id FROM delegate d JOIN seat s ON s.delegation_id = d.delegation_id
     WHERE d.id = $1 AND d.withdrawn_at IS NULL AND s.round_table_id = $2 AND s.ended_at IS NULL`,
    [delegateId, ballot.roundTableId],
  );
  if (!delegate) return refuse(new NotFound());
  const { rules } = await tx.findOneByOrFail(RuleSet, { id: ballot.ruleSetId });
  if (
    !rules.mayCast.includes(delegate.function) ||
    (await presidingOfficerOf(tx, roundTable)) === delegate.participation_id
  )
    refuseViewer("MAY_NOT_VOTE", "This person may not cast the vote of the delegation, or presides now.");
  if (!(await isEligible(tx, ballot.id, delegate.delegation_id)))
    refuseViewer("NOT_ON_BALLOT_LIST", "This delegation is not on the list of eligible delegations of this ballot.", [
      ballot,
    ]);
  await requireNoVote(tx, ballot.id, delegate.delegation_id);
  if (ballot.mode === BallotMode.ROLL_CALL) await requireCalled(tx, ballot.id, delegate.delegation_id);
  return delegate;
}

/** Throws `NotCalled` unless this is the most recently called delegation of the roll-call vote. */
async function requireCalled(tx: EntityManager, ballotId: string, delegationId: string): Promise<void> {
  const [called]: { delegation_id: string }[] = await tx.query(
    "SELECT delegation_id FROM ballot_call WHERE ballot_id = $1 ORDER BY number DESC LIMIT 1",
    [ballotId],
  );
  if (called?.delegation_id !== delegationId) refuse(new NotCalled());
}
