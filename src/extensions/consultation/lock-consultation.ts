import type { EntityManager } from "typeorm";
import { NotFound } from "../../platform/graphql/domain-errors.js";
import { requireId } from "../../platform/graphql/input.js";
import { refuse } from "../../platform/kernel/refusal.js";
import { mayManage } from "../../domain/conference/conference.policy.js";
import { Participation } from "../../domain/conference/participation.entity.js";
import type { Viewer } from "../../domain/identity/viewer.policy.js";
import { refuseState, refuseViewer } from "../../domain/refusals.js";
import { Consultation, type ConsultationState } from "./consultation.entity.js";
import { stateOf } from "./consultation.loaders.js";

/** A locked consultation, its state after the lock was taken, and the viewer's participation. */
export interface ConsultationAccess {
  readonly consultation: Consultation;
  readonly state: ConsultationState;
  readonly viewerParticipation: Participation;
}

/**
 * Locks a consultation for a mutation. Answers take the "share" lock, so that bureaus do not wait for each other; closing waits
 * for them. Throws `NotFound` if the viewer may not see the consultation.
 */
export async function lockConsultation(
  tx: EntityManager,
  viewer: Viewer,
  consultationId: string,
  mode: "share" | "write",
): Promise<ConsultationAccess> {
  const id = requireId(consultationId);
  const seen = await tx.findOneBy(Consultation, { id });
  if (!seen) return refuse(new NotFound());
  const { accountId } = viewer;
  const viewerParticipation = await tx.findOneBy(Participation, { accountId, conferenceId: seen.conferenceId });
  if (!viewerParticipation || (seen.openedAt === null && !mayManage(viewerParticipation)))
    return refuse(new NotFound());
  const lock = { mode: mode === "share" ? ("pessimistic_read" as const) : ("pessimistic_write" as const) };
  const consultation = await tx.findOneOrFail(Consultation, { where: { id }, lock });
  return { consultation, state: await stateOf(tx, id), viewerParticipation };
}

/** The same for a mutation of the secretariat. Throws `NotEntitled` for other people. `action` is the subject of the message. */
export async function lockAsSecretariat(
  tx: EntityManager,
  viewer: Viewer,
  consultationId: string,
  action: string,
): Promise<ConsultationAccess> {
  const access = await lockConsultation(tx, viewer, consultationId, "write");
  if (!mayManage(access.viewerParticipation))
    refuseViewer("SECRETARIAT_ONLY", `${action} is only for the secretariat.`);
  return access;
}

export function requireState({ consultation, state }: ConsultationAccess, expected: ConsultationState): void {
  if (state === expected) return;
  const message = `The consultation is ${state}; it must be ${expected}.`;
  refuseState("CONSULTATION_STATE", state, message, [consultation]);
}
