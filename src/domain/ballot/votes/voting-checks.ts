import { refuse } from "../../../platform/kernel/refusal.js";
import type { Rules } from "../../conference/rule-sets/rule-set.rules.js";
import { refuseViewer } from "../../refusals.js";
import { requireOpenState } from "../../round-table/access.js";
import { NotPresent } from "../../round-table/round-table.errors.js";
import type { Ballot } from "../ballot.entity.js";
import { mayCast } from "../ballot.policy.js";
import { BallotClosed, NotCalled, VotesNotTaken } from "../ballot.errors.js";
import { BallotMode } from "../ballot.enums.js";
import type { VoterStatus } from "../eligibility/voter-status.js";

/** Throws `NotEntitled` unless the person may vote for a delegation at this round table. */
export function requireMayVote({ admission }: Pick<VoterStatus, "admission">, rules: Pick<Rules, "mayCast">): void {
  if (mayCast(admission, rules)) return;
  if (!admission.seat)
    refuseViewer(
      "MAY_NOT_VOTE",
      "Votes belong to delegations, and you are in none with a seat here. Sign in with the access code of a delegate; the secretariat gets one from issueAccessCode.",
    );
  refuseViewer(
    "MAY_NOT_VOTE",
    "Only delegates who may cast the vote of their delegation can do this. Advisers, observers and the person who presides cannot.",
  );
}

/**
 * Throws unless the ballot accepts votes, the delegation may vote on it, and the person is checked in. In a roll-call
 * vote, it must also be the delegation's turn, for a first vote as well as for a change.
 */
export function requireMayVoteNow(voter: VoterStatus, ballot: Ballot): void {
  if (voter.closedAt) refuse(new BallotClosed(voter.closedAt), [ballot]);
  requireOpenState(ballot.roundTableId, voter.roundTableState);
  if (ballot.mode === BallotMode.CONSENSUS) refuse(new VotesNotTaken());
  if (!voter.isEligible)
    refuseViewer(
      "NOT_ON_BALLOT_LIST",
      "Your delegation is not on the list of this ballot, which was frozen at the opening. The chair may be able to admit it.",
      [ballot],
    );
  if (!voter.isCheckedIn) refuse(new NotPresent());
  const isCalled = voter.calledDelegationId === voter.admission.seat?.delegationId;
  if (ballot.mode === BallotMode.ROLL_CALL && !isCalled) refuse(new NotCalled(), [ballot]);
}
