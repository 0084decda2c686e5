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
  const ownId = maySpeakForDelegation(admission) ? admission.seat!.delegationId : null;
  const delegationId =
    onBehalfOfId ??
    ownId ??
    refuseViewer("DELEGATIONS_ONLY", `Only delegations seated at this round table can ${action}.`);
  if (delegationId === ownId) return { delegationId, isByStaff: false };
  if (viewerRoleOf(admission) !== "STAFF")
    refuseViewer("STAFF_ONLY", `Only the staff of the round table can ${action} for another delegation.`);
  await requireSeatedMember(tx, admission.roundTableId, delegationId, "onBehalfOfId");
  return { delegationId, isByStaff: true };
}

/** `field` is the field of the input that names the delegation. */
export async function requireSeatedMember(
  tx: EntityManager,
  roundTableId: string,
  delegationId: string,
  field: string,
): Promise<void> {
  const seats: unknown[] = await tx.query(
    "SELECT FROM seat WHERE round_table_id = $1 AND delegation_id = $2 AND delegation_kind = 'MEMBER' AND ended_at IS NULL",
    [roundTableId, delegationId],
  );
  if (seats.length === 0)
    refuseInput("VALUE_UNKNOWN", field, "This is not a member delegation with a seat at this round table.");
}
