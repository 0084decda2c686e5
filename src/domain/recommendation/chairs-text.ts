import type { EntityManager } from "typeorm";
import { uuidv7 } from "../../platform/kernel/ids.js";
import { CHAIR_POSITION, Delegation } from "../conference/delegations/delegation.entity.js";
import { refuseViewer } from "../refusals.js";
import { type Admission, maySpeakForDelegation, viewerRoleOf } from "../round-table/admission.policy.js";
import type { Recommendation } from "./recommendation.entity.js";
import { DELEGATION_CONTENT, MEMBERSHIP_CONTENT } from "../conference/delegations/delegation.audit.js";
import type { Transaction } from "../../event-log/transactions.js";

/** Whether a text or an amendment is in the name of the chair. */
export function isChairsText(tx: EntityManager, text: Pick<Recommendation, "proposedById">): Promise<boolean> {
  return tx.existsBy(Delegation, { id: text.proposedById, position: CHAIR_POSITION });
}

/** Returns the delegation that stands for the chair in `proposedBy`. The first text or amendment of a chair creates it. */
export async function chairDelegationId(tx: Transaction, conferenceId: string): Promise<string> {
  const [created]: { id: string }[] = await tx.query(
    `INSERT INTO delegation (id, conference_id, organisation, kind, position, credentials)
     VALUES ($1, $2, 'Chair', 'OBSERVER', $3, 'ACCEPTED') ON CONFLICT DO NOTHING RETURNING id`,
    [uuidv7(), conferenceId, CHAIR_POSITION],
  );
  if (created) for (const content of [DELEGATION_CONTENT, MEMBERSHIP_CONTENT]) tx.auditNew(content, created.id);
  return (await tx.findOneByOrFail(Delegation, { conferenceId, position: CHAIR_POSITION })).id;
}

/** Refuses unless the viewer acts for the proposer of a text: its delegation, or the staff if it is the chair's. */
export async function requireProposer(
  tx: EntityManager,
  admission: Admission,
  text: Recommendation,
  message: string,
): Promise<void> {
  if (await isChairsText(tx, text)) return requireStaffWriter(admission, "Changing a chair's text");
  if (!maySpeakForDelegation(admission) || admission.seat!.delegationId !== text.proposedById)
    refuseViewer("PROPOSER_ONLY", message);
}

export function requireStaffWriter(admission: Admission, action: string): void {
  if (viewerRoleOf(admission) !== "STAFF")
    refuseViewer("STAFF_ONLY", `${action} is only for the facilitator, a vice-chair, a rapporteur or the secretariat.`);
}
