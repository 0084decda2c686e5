import type { EntityManager } from "typeorm";
import { optionalId } from "../../../platform/graphql/input.js";
import { RuleSet } from "../../conference/rule-sets/rule-set.entity.js";
import { refuseViewer } from "../../refusals.js";
import { type Admission, maySpeakForDelegation } from "../../round-table/admission.policy.js";
import { type DelegateAtSeat, requireSpeakingDelegate } from "../../spoken-entries/speaking-delegate.js";
import type { Ballot } from "../ballot.entity.js";
import type { LockedBallot } from "../lock-ballot.js";
import { requireMayVote } from "../votes/voting-checks.js";

/** Returns the seat of a person who may vote for an eligible delegation. Throws `NotEntitled` for everyone else. */
export async function requireVoterOf(
  tx: EntityManager,
  ballot: Ballot,
  admission: Admission,
): Promise<NonNullable<Admission["seat"]>> {
  const { rules } = await tx.findOneByOrFail(RuleSet, { id: ballot.ruleSetId });
  requireMayVote({ admission }, rules);
  const seat = admission.seat!;
  if (!(await isEligible(tx, ballot.id, seat.delegationId)))
    refuseViewer(
      "NOT_ON_BALLOT_LIST",
      "Your delegation is not on the list of this ballot, which was frozen at the opening. The chair may be able to admit it.",
      [ballot],
    );
  return seat;
}

/** The same for a delegation that staff name. The caller checks that the viewer may do so. */
export async function requireNamedVoter(
  tx: EntityManager,
  { ballot, roundTable }: LockedBallot,
  delegationId: string,
): Promise<DelegateAtSeat> {
  if (!(await isEligible(tx, ballot.id, delegationId)))
    refuseViewer("NOT_ON_BALLOT_LIST", "This delegation is not on the list of eligible delegations of this ballot.", [
      ballot,
    ]);
  const { rules } = await tx.findOneByOrFail(RuleSet, { id: ballot.ruleSetId });
  return requireSpeakingDelegate(tx, roundTable, delegationId, rules.mayCast);
}

/** Returns the delegation that the viewer names, unless it is their own. Whoever presides does not speak for their own. */
export function otherDelegation(admission: Admission, onBehalfOfId: string | null | undefined): string | null {
  const id = optionalId(onBehalfOfId);
  const isOwn = maySpeakForDelegation(admission) && !admission.isPresiding && id === admission.seat!.delegationId;
  return isOwn ? null : id;
}

export async function isEligible(tx: EntityManager, ballotId: string, delegationId: string): Promise<boolean> {
  const rows: unknown[] = await tx.query("SELECT FROM ballot_eligibility WHERE ballot_id = $1 AND delegation_id = $2", [
    ballotId,
    delegationId,
  ]);
  return rows.length > 0;
}
