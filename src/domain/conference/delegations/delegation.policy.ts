import type { Context } from "../../../platform/graphql/context.js";
import type { Policy } from "../../../platform/graphql/policy.js";
import { participationIn } from "../conference.loaders.js";
import { Credentials, type Delegation, DelegationKind } from "./delegation.entity.js";
import type { Delegate } from "./delegate.entity.js";
import { DelegateFunction } from "./delegate.enums.js";
import { delegateByParticipation, delegationById } from "./delegation.loaders.js";

/** SQL condition: a member delegation with accepted or provisional credentials. `d` is the delegation. */
export const ACCREDITED_DELEGATION = "(d.kind = 'MEMBER' AND d.credentials IN ('ACCEPTED', 'PROVISIONAL'))";

/** `mayVote` as an SQL condition. `d` is the delegation. */
export const ENTITLED_DELEGATION = `(${ACCREDITED_DELEGATION} AND NOT d.voting_suspended)`;

/**
 * Returns whether a delegation may vote. This is checked when a ballot opens; later changes apply to the next ballot.
 */
export function mayVote(delegation: Pick<Delegation, "kind" | "credentials" | "votingSuspended">): boolean {
  return isAccredited(delegation) && !delegation.votingSuspended;
}

/** `ACCREDITED_DELEGATION` as a function. */
export function isAccredited({ kind, credentials }: Pick<Delegation, "kind" | "credentials">): boolean {
  return kind === DelegationKind.MEMBER && [Credentials.ACCEPTED, Credentials.PROVISIONAL].includes(credentials);
}

/**
 * Only the delegation itself, the secretariat and credentials officers may read the reasons of decisions on a
 * delegation. The current credentials and voting rights are visible to all participants.
 */
export const mayReadReasons: Policy<Delegation> = {
  name: "mayReadReasons",
  otherwise: "null",
  check: async (context, { id, conferenceId }) => {
    const participation = await participationIn(context, conferenceId);
    if (!participation) return false;
    if (participation.isSecretariat || participation.isCredentialsOfficer) return true;
    return (await context.load(delegateByParticipation, participation.id))?.delegationId === id;
  },
};

/** The same for a decision on a delegation. */
export async function mayReadReasonsOf(context: Context, row: { readonly delegationId: string }): Promise<boolean> {
  return mayReadReasons.check!(context, (await context.load(delegationById, row.delegationId))!);
}

/** The functions whose holders represent their delegation towards other delegations. */
export const REPRESENTATIVES: readonly DelegateFunction[] = [DelegateFunction.HEAD, DelegateFunction.ALTERNATE];

/** Returns the id of the delegation of which the viewer is the head or an alternate; null if there is none. */
export async function representedDelegation(context: Context, conferenceId: string): Promise<string | null> {
  const delegate = await delegateOf(context, conferenceId);
  return delegate && REPRESENTATIVES.includes(delegate.function) ? delegate.delegationId : null;
}

/**
 * Returns the viewer as a member of a delegation; null if the viewer belongs to none. Members of the secretariat never do, because
 * they could add themselves to any delegation and read what is confidential.
 */
export async function delegateOf(context: Context, conferenceId: string): Promise<Delegate | null> {
  const participation = await participationIn(context, conferenceId);
  return participation?.isSecretariat === false ? context.load(delegateByParticipation, participation.id) : null;
}
