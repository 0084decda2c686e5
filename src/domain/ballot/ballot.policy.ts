import type { Rules } from "../conference/rule-sets/rule-set.rules.js";
import { DelegationKind } from "../conference/delegations/delegation.entity.js";
import type { Context } from "../../platform/graphql/context.js";
import type { Policy } from "../../platform/graphql/policy.js";
import { type Admission, isHallScreenIn, type ViewerRole, viewerRoleIn } from "../round-table/admission.policy.js";
import type { Ballot } from "./ballot.entity.js";
import { BallotMode, BallotState, TallyVisibility } from "./ballot.enums.js";

type VisibleState = Pick<Ballot, "mode" | "tallyVisibility" | "state" | "declaredAt">;

/** The ballot was closed and counted. */
const isOver = (ballot: VisibleState): boolean =>
  ballot.state === BallotState.CLOSED || ballot.state === BallotState.DECLARED || ballot.state === BallotState.ANNULLED;
/** Also true if the ballot was annulled after its decision was declared: everyone knows the decision already. */
const isDeclared = (ballot: VisibleState): boolean => ballot.declaredAt !== null;
/** Everyone admitted can see the tally while the ballot is open, and the decision as soon as it is closed. */
export const isLive = (ballot: Pick<VisibleState, "mode" | "tallyVisibility">): boolean =>
  ballot.tallyVisibility === TallyVisibility.LIVE && ballot.mode !== BallotMode.SECRET;

/** Returns whether the delegation or its head can still change a vote; see `requireChangeable()`. */
export function areVotesChangeable(ballot: Pick<Ballot, "lockingAt">, rules: Rules): boolean {
  const isLocked = ballot.lockingAt !== null;
  return (rules.headMayOverride && !isLocked) || (rules.allowVoteChange && !(isLocked && rules.changeUntil === "LOCK"));
}

/**
 * Returns the role in which the viewer sees the votes of a round table. A hall screen is the voting board of the room, so it
 * sees them as delegates do. Observers' own devices do not.
 */
export async function roleForVotesIn(context: Context, roundTableId: string): Promise<ViewerRole | null> {
  const role = await viewerRoleIn(context, roundTableId);
  return role === "OBSERVER" && (await isHallScreenIn(context, roundTableId)) ? "DELEGATE" : role;
}

/** Creates a policy for a field that is null for viewers who may not see it. */
export const visibleTo = (name: string, may: (role: ViewerRole | null, ballot: Ballot) => boolean): Policy<Ballot> => ({
  name,
  check: async (context, ballot) => may(await roleForVotesIn(context, ballot.roundTableId), ballot),
  otherwise: "null",
});

/** Returns whether a viewer with this role may see the tally. Nobody sees the tally of a cancelled ballot. */
export function maySeeTally(role: ViewerRole | null, ballot: VisibleState): boolean {
  if (!role || ballot.state === BallotState.CANCELLED) return false;
  if (isLive(ballot) || isDeclared(ballot)) return true;
  return role === "STAFF" && isOver(ballot);
}

/** Returns whether the viewer may see the vote of each delegation. Nobody may in a secret ballot. */
export function maySeeVotes(role: ViewerRole | null, ballot: VisibleState): boolean {
  if (!role || ballot.mode === BallotMode.SECRET || ballot.state === BallotState.CANCELLED) return false;
  if (isDeclared(ballot)) return true;
  if (role === "STAFF") return isLive(ballot) || isOver(ballot);
  return role === "DELEGATE" && isLive(ballot);
}

/**
 * Returns whether the viewer may see which delegations have voted, but not how. The staff must see who is missing, even
 * while the tally is hidden. Nobody may see it in a secret ballot.
 */
export function maySeeWhoVoted(role: ViewerRole | null, ballot: VisibleState): boolean {
  if (ballot.mode === BallotMode.SECRET) return false;
  return role === "STAFF" || maySeeVotes(role, ballot);
}

/**
 * Returns whether the viewer may see in the list of eligible delegations which of them have voted. With TURNOUT, everybody
 * admitted may. This does not reveal how they voted, because the tally stays hidden until the decision is declared. With
 * LIVE, observers may not, because they see the tally after each vote.
 */
export function maySeeHasVoted(role: ViewerRole | null, ballot: VisibleState): boolean {
  if (maySeeWhoVoted(role, ballot)) return true;
  const isShown = ballot.tallyVisibility === TallyVisibility.TURNOUT && ballot.state !== BallotState.CANCELLED;
  return role !== null && isShown && ballot.mode !== BallotMode.SECRET;
}

/**
 * Returns whether the viewer may see the proof. It contains the hash of the list of votes. A viewer who knows the
 * counts could try which votes result in this hash, so only viewers who may see the votes get it. In a secret ballot,
 * the list contains only who voted.
 */
export function maySeeProof(role: ViewerRole | null, ballot: VisibleState): boolean {
  return maySeeDecision(role, ballot) && (ballot.mode === BallotMode.SECRET || maySeeVotes(role, ballot));
}

export function maySeeDecision(role: ViewerRole | null, ballot: VisibleState): boolean {
  if (!role || !isOver(ballot)) return false;
  return isDeclared(ballot) || isLive(ballot) || role === "STAFF";
}

/** Members of a delegation may see its recorded vote at any time. */
export function maySeeOwnVote(admission: Admission | null, ballot: Pick<Ballot, "mode">): boolean {
  return admission?.seat != null && ballot.mode !== BallotMode.SECRET;
}

/**
 * Returns whether a person may vote for a delegation: the delegation is a member, the rule set allows the person's
 * function to vote, and the person does not preside now. While a delegate presides, another member of the delegation
 * votes.
 */
export function mayCast(admission: Admission, rules: Pick<Rules, "mayCast">): boolean {
  const { seat } = admission;
  return seat?.kind === DelegationKind.MEMBER && rules.mayCast.includes(seat.function) && !admission.isPresiding;
}

/** Returns whether the viewer may see read-in votes and annulments that are not confirmed yet. */
export function maySeeProposals(role: ViewerRole | null): boolean {
  return role === "STAFF";
}
