import { rowBy, rowsBy } from "../../../platform/graphql/row-loaders.js";
import { CredentialDecision } from "./credential-decision.entity.js";
import { Delegate } from "./delegate.entity.js";
import { Delegation } from "./delegation.entity.js";
import { VotingRightRecord } from "./voting-right-record.entity.js";

export const delegationById = rowBy(Delegation, "id");

export const delegateById = rowBy(Delegate, "id");

/** Decisions on the credentials of each delegation, oldest first. */
export const decisionsOn = rowsBy(CredentialDecision, "delegationId", { orderBy: "number" });

/** Suspensions and restorations of the voting rights of each delegation, oldest first. */
export const votingRightsOf = rowsBy(VotingRightRecord, "delegationId", { orderBy: "number" });

/** The current delegate of each participation; null for staff and for people who left their delegation. */
export const delegateByParticipation = rowBy(Delegate, "participationId", { where: "withdrawn_at IS NULL" });

export const delegatesOf = rowsBy(Delegate, "delegationId", { where: "withdrawn_at IS NULL", orderBy: "id" });

/** All delegations of each conference in their order. */
export const delegationsOfConference = rowsBy(Delegation, "conferenceId", { orderBy: "position" });

/** SQL that orders the rows of a table by their delegation. With a join, the plan would read the delegations of all conferences. */
export function byDelegation(table: string): string {
  return `(SELECT position FROM delegation WHERE id = ${table}.delegation_id)`;
}
