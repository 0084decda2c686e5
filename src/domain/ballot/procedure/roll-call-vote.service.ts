import type { EntityManager } from "typeorm";
import type { Transaction, Transactions } from "../../../event-log/transactions.js";
import { requireId } from "../../../platform/graphql/input.js";
import { NotFound } from "../../../platform/graphql/domain-errors.js";
import { refuse } from "../../../platform/kernel/refusal.js";
import { refuseState, refuseViewer } from "../../refusals.js";
import { requireSeen } from "../../require-seen.js";
import { requireAcceptingVotes, requireBeforeClose, withLockedBallotAsChair } from "../lock-ballot.js";
import type { Ballot } from "../ballot.entity.js";
import { RuleSetForbids } from "../ballot.errors.js";
import { BallotMode } from "../ballot.enums.js";
import { countBallot } from "../ballot-counts.js";
import { RuleSet } from "../../conference/rule-sets/rule-set.entity.js";
import { ENTITLED_DELEGATION } from "../../conference/delegations/delegation.policy.js";
import type { Viewer } from "../../identity/viewer.policy.js";
import { PRESENT_SEAT } from "../../round-table/quorum-status.js";
import { BallotCall } from "./procedure.entity.js";
import { AdmittedToBallotEvent, DelegationCalledEvent, DelegationsPassedOverEvent } from "./procedure.events.js";
import type { CallNextDelegationInput } from "./procedure.inputs.js";
import { type CallableDelegation, nextToCall } from "./roll-call-vote.rules.js";
import { isEligible } from "./voter-checks.js";
import { ErrorReason } from "../../error-reason.enums.js";
import { publishBallotEvent } from "../publish-ballot-event.js";

/**
 * Calls delegations in roll-call votes, and admits late delegations to open ballots. In a roll-call vote, only the
 * delegation that was called last may vote; `requireMayVoteNow()` in voting-checks.ts rejects the others.
 */
export class RollCallVoteService {
  constructor(private readonly transactions: Transactions) {}

  /**
   * Calls the next delegation of a roll-call vote, and marks the absent ones before it; see `nextToCall()`. If only
   * absent delegations are left, it marks them and calls nobody.
   */
  async callNext(viewer: Viewer, { ballotId, lastCall, ...request }: CallNextDelegationInput): Promise<Ballot> {
    const delegationId = request.delegationId == null ? null : requireId(request.delegationId);
    return withLockedBallotAsChair(
      this.transactions,
      viewer,
      ballotId,
      "Calling a delegation",
      async (tx, { ballot, admission }) => {
        requireRollCall(ballot);
        requireAcceptingVotes(ballot);
        await requireBeforeClose(tx, ballot);
        const last = await tx.countBy(BallotCall, { ballotId: ballot.id });
        requireSeen({ field: "lastCall", sent: lastCall, current: last, refusal: { version: last } });
        const { absentIds, calledId } =
          delegationId === null ? await nextInOrder(tx, ballot) : { absentIds: [], calledId: delegationId };
        await markAbsent(tx, ballot, absentIds);
        if (calledId === null) return;
        if (!(await isEligible(tx, ballot.id, calledId)))
          refuseViewer(
            "NOT_ON_BALLOT_LIST",
            "This delegation is not on the list of eligible delegations of this ballot.",
            [ballot],
          );
        const call = { number: last + 1, delegationId: calledId };
        await tx.insert(BallotCall, { ...call, ballotId: ballot.id, calledById: admission.participationId });
        publishBallotEvent(tx, DelegationCalledEvent, ballot, { ballotId: ballot.id, ...call });
      },
    );
  }

  /** Adds a delegation to the list of an open ballot, if the rules allow it. A retry does nothing. */
  async admit(viewer: Viewer, ballotId: string, delegationId: string): Promise<Ballot> {
    const id = requireId(delegationId);
    return withLockedBallotAsChair(
      this.transactions,
      viewer,
      ballotId,
      "Admitting a delegation to a ballot",
      async (tx, { ballot, admission }) => {
        requireAcceptingVotes(ballot);
        await requireBeforeClose(tx, ballot);
        if (await isEligible(tx, ballot.id, id)) return;
        const { rules } = await tx.findOneByOrFail(RuleSet, { id: ballot.ruleSetId });
        if (!rules.lateAdmission)
          refuse(
            new RuleSetForbids(
              ErrorReason.LATE_ADMISSION_NOT_ALLOWED,
              "The rules of this conference do not allow late admissions to an open ballot.",
            ),
          );
        await requireEntitledSeat(tx, ballot.roundTableId, id);
        await tx.query(
          `INSERT INTO ballot_eligibility (ballot_id, delegation_id, present_at_open, call_order, admitted_at, admitted_by_id)
         VALUES ($1, $2, false, (SELECT max(call_order) + 1 FROM ballot_eligibility WHERE ballot_id = $1), clock_timestamp(), $3)`,
          [ballot.id, id, admission.participationId],
        );
        const { turnout } = await countBallot(tx, ballot.id);
        const details = { delegationId: id, turnout };
        publishBallotEvent(tx, AdmittedToBallotEvent, ballot, { ballotId: ballot.id, ...details });
      },
    );
  }
}

function requireRollCall(ballot: Ballot): void {
  const { mode } = ballot;
  if (mode !== BallotMode.ROLL_CALL)
    refuseState("BALLOT_MODE", mode, `This ballot is ${mode}. Delegations are called only in mode ROLL_CALL.`, [
      ballot,
    ]);
}

interface CallableRow extends CallableDelegation {
  readonly delegationId: string;
}

/**
 * Returns the delegation that is called next, null if only absent ones are left, and those that are passed over. Throws
 * `InvalidState` if there is nobody to call or to mark.
 */
async function nextInOrder(
  tx: EntityManager,
  ballot: Ballot,
): Promise<{ absentIds: readonly string[]; calledId: string | null }> {
  // A vote that was said aloud counts as an answer while it waits for its confirmation.
  const roll: CallableRow[] = await tx.query(
    `SELECT e.delegation_id AS "delegationId", ${PRESENT_SEAT} AS "isPresent",
            (SELECT count(*)::int FROM ballot_call c WHERE c.ballot_id = $1 AND c.delegation_id = e.delegation_id)
              + (e.absent_at IS NOT NULL)::int AS calls,
            EXISTS (SELECT FROM vote v WHERE v.ballot_id = $1 AND v.delegation_id = e.delegation_id)
              OR EXISTS (SELECT FROM read_in r WHERE r.ballot_id = $1 AND r.delegation_id = e.delegation_id
                         AND r.confirmed_at IS NULL AND r.rejected_at IS NULL) AS "hasAnswered"
     FROM ballot_eligibility e LEFT JOIN seat s ON s.round_table_id = $2 AND s.delegation_id = e.delegation_id AND s.ended_at IS NULL
     WHERE e.ballot_id = $1 ORDER BY e.call_order`,
    [ballot.id, ballot.roundTableId],
  );
  const { absent, next } = nextToCall(roll);
  if (!next && absent.length === 0) {
    const away = roll.filter(({ hasAnswered, isPresent }) => !hasAnswered && !isPresent).length;
    const problem =
      away === 0
        ? "All delegations have voted or were called twice. Close the ballot."
        : `All delegations that are present have voted or were called twice. Absent without a vote: ${away}. Close the ballot, or call them when they have checked in.`;
    refuseState("ALL_DELEGATIONS_CALLED", ballot, problem);
  }
  return { absentIds: absent.map(({ delegationId }) => delegationId), calledId: next?.delegationId ?? null };
}

/** Marks delegations as absent on the list of eligible delegations. */
async function markAbsent(tx: Transaction, ballot: Ballot, delegationIds: readonly string[]): Promise<void> {
  if (delegationIds.length === 0) return;
  await tx.query(
    "UPDATE ballot_eligibility SET absent_at = clock_timestamp() WHERE ballot_id = $1 AND delegation_id = ANY($2)",
    [ballot.id, delegationIds],
  );
  publishBallotEvent(tx, DelegationsPassedOverEvent, ballot, { ballotId: ballot.id, delegationIds });
}

async function requireEntitledSeat(tx: EntityManager, roundTableId: string, delegationId: string): Promise<void> {
  const [seated]: { entitled: boolean }[] = await tx.query(
    `SELECT ${ENTITLED_DELEGATION} AS entitled FROM seat s JOIN delegation d ON d.id = s.delegation_id
     WHERE s.round_table_id = $1 AND s.delegation_id = $2 AND s.ended_at IS NULL`,
    [roundTableId, delegationId],
  );
  if (!seated) return refuse(new NotFound());
  if (!seated.entitled)
    refuseViewer(
      "CREDENTIALS_INSUFFICIENT",
      "The credentials or the voting rights of this delegation do not allow it to vote.",
    );
}
