import type { EntityManager } from "typeorm";
import { refuseInput, refuseViewer } from "../refusals.js";
import { type Admission, maySpeakForDelegation, viewerRoleOf } from "./admission.policy.js";

export interface ActingDelegation {
  readonly delegationId: string;
  /** True if staff act for a delegation that is not their own. */
  readonly isByStaff: boolean;
}

/**
 * Returns the delegation for which the viewer acts: their own, or the one that staff name in `onBehalfOfId` because it spoke in the
 * room. `action` completes "Only delegations seated at this round table can …".
 */
export async function requireActingDelegation(
  tx: EntityManager,
  admission: Admission,
  onBehalfOfId: string | null,
  action: string,
): Promise<ActingDelegation> {
  const seatedIds = await readSeatedMembers(tx, admission.roundTableId, onBehalfOfId ? [onBehalfOfId] : []);
  return requireActingAmong(seatedIds, admission, onBehalfOfId, action);
}

/** The same without a statement. `seatedIds` is what `readSeatedMembers()` has returned for the named delegations. */
export function requireActingAmong(
  seatedIds: readonly string[],
  admission: Admission,
  onBehalfOfId: string | null,
  action: string,
): ActingDelegation {
  const ownId = maySpeakForDelegation(admission) ? admission.seat!.delegationId : null;
  const delegationId =
    onBehalfOfId ??
    ownId ??
    refuseViewer("DELEGATIONS_ONLY", `Only delegations seated at this round table can ${action}.`);
  if (delegationId === ownId) return { delegationId, isByStaff: false };
  if (viewerRoleOf(admission) !== "STAFF")
    refuseViewer("STAFF_ONLY", `Only the staff of the round table can ${action} for another delegation.`);
  if (!seatedIds.includes(delegationId)) refuseUnseated("onBehalfOfId");
  return { delegationId, isByStaff: true };
}

/** `field` is the field of the input that names the delegation. */
export async function requireSeatedMember(
  tx: EntityManager,
  roundTableId: string,
  delegationId: string,
  field: string,
): Promise<void> {
  if ((await readSeatedMembers(tx, roundTableId, [delegationId])).length === 0) refuseUnseated(field);
}

/** Returns those of these delegations that are members with a seat at the round table. */
export async function readSeatedMembers(
  tx: EntityManager,
  roundTableId: string,
  delegationIds: readonly string[],
): Promise<string[]> {
  if (delegationIds.length === 0) return [];
  const seats: { delegation_id: string }[] = await tx.query(
    `SELECT delegation_id FROM seat
     WHERE round_table_id = $1 AND delegation_id = ANY($2) AND delegation_kind = 'MEMBER' AND ended_at IS NULL`,
    [roundTableId, delegationIds],
  );
  return seats.map((seat) => seat.delegation_id);
}

function refuseUnseated(field: string): never {
  return refuseInput("VALUE_UNKNOWN", field, "This is not a member delegation with a seat at this round table.");
}
