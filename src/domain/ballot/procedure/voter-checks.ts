import type { EntityManager } from "typeorm";
import { RuleSet } from "../../conference/rule-set.entity.js";
import { refuseViewer } from "../../refusals.js";
import type { Admission } from "../../round-table/admission.policy.js";
import type { Ballot } from "../ballot.entity.js";
import { requireMayVote } from "../voting-checks.js";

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

export async function isEligible(tx: EntityManager, ballotId: string, delegationId: string): Promise<boolean> {
  const rows: unknown[] = await tx.query("SELECT FROM ballot_eligibility WHERE ballot_id = $1 AND delegation_id = $2", [
    ballotId,
    delegationId,
  ]);
  return rows.length > 0;
}
