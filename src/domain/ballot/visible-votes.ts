import { type Context, joinKey } from "../../platform/graphql/context.js";
import type { ActorPolicy } from "../round-table/actor.policy.js";
import { viewerRoleIn } from "../round-table/admission.policy.js";
import { ballotById } from "./ballot.loaders.js";
import { maySeeTally, maySeeWhoVoted, roleForVotesIn } from "./ballot.policy.js";
import type { TallyObject } from "./ballot.types.js";
import { eligibilityOf } from "./eligible-delegation.loaders.js";
import { EligibleDelegation } from "./eligible-delegation.types.js";

/** Returns the tally of an event, or null if the viewer may not see the tally of the ballot. */
export async function visibleTally(
  context: Context,
  ballotId: string,
  tally: TallyObject | null,
): Promise<TallyObject | null> {
  const ballot = await context.load(ballotById, ballotId);
  return ballot && maySeeTally(await viewerRoleIn(context, ballot.roundTableId), ballot) ? tally : null;
}

/** Returns the delegation that voted, or null if the viewer may not know who voted. */
export async function visibleVoter(
  context: Context,
  ballotId: string,
  delegationId: string,
): Promise<EligibleDelegation | null> {
  const ballot = await context.load(ballotById, ballotId);
  const mayKnow = ballot && maySeeWhoVoted(await roleForVotesIn(context, ballot.roundTableId), ballot);
  return mayKnow ? eligibleDelegation(context, ballotId, delegationId) : null;
}

/** Returns an eligible delegation of a ballot. Everyone who is admitted may see the list of them. */
export async function eligibleDelegation(
  context: Context,
  ballotId: string,
  delegationId: string,
): Promise<EligibleDelegation | null> {
  const row = await context.load(eligibilityOf, joinKey(ballotId, delegationId));
  return row && new EligibleDelegation(row);
}

/** For events about votes. Nobody may see who voted in a secret ballot. A hall screen shows delegations, so here it is an observer. */
export const actorForViewersOfVotes: ActorPolicy<{ ballotId: string }> = async (context, { payload }) => {
  const ballot = await context.load(ballotById, payload.ballotId);
  return ballot !== null && maySeeWhoVoted(await viewerRoleIn(context, ballot.roundTableId), ballot);
};
