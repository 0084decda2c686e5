import type { Context } from "../../platform/graphql/context.js";
import { DelegationKind } from "../conference/delegations/delegation.entity.js";
import { refuseViewer } from "../refusals.js";
import type { ActorPolicy } from "../round-table/actor.policy.js";
import {
  type Admission,
  admissionOf,
  seesHiddenNamesIn,
  viewerRoleIn,
  viewerRoleOf,
} from "../round-table/admission.policy.js";
import { breakoutById } from "./breakout.loaders.js";
import type { PriorityReport } from "./reports/priority-report.entity.js";

/** Whether the viewer may know which delegation has posted an idea or has answered a ranking. */
export async function maySeeNames(context: Context, { breakoutId }: { readonly breakoutId: string }): Promise<boolean> {
  const { hidesNames, roundTableId } = (await context.load(breakoutById, breakoutId))!;
  return !hidesNames || seesHiddenNamesIn(context, roundTableId);
}

/** For what is only for staff even while names are shown: who has answered a ranking, and the person behind a step. */
export async function isStaffWithNames(context: Context, part: { readonly breakoutId: string }): Promise<boolean> {
  const { roundTableId } = (await context.load(breakoutById, part.breakoutId))!;
  return (await viewerRoleIn(context, roundTableId)) === "STAFF" && maySeeNames(context, part);
}

/** For events that the author of an idea or of an answer can cause. */
export const actorWithNames: ActorPolicy<{ breakoutId: string }> = (context, { payload }) =>
  isStaffWithNames(context, payload);

/** No query shows a report that a later one has replaced. */
export async function mayReadReport(context: Context, report: PriorityReport): Promise<boolean> {
  const roles = await Promise.all([report.roundTableId, report.plenaryId].map((id) => viewerRoleIn(context, id)));
  return report.isCurrent && roles.some((role) => role !== null);
}

/** The member delegation for which the viewer posts and supports ideas; null if there is none. Advisers take part, too. */
export function memberDelegationOf(admission: Admission | null): string | null {
  return admission?.seat?.kind === DelegationKind.MEMBER ? admission.seat.delegationId : null;
}

export async function ownDelegationAt(context: Context, roundTableId: string): Promise<string | null> {
  return memberDelegationOf(await admissionOf(context, roundTableId));
}

export function isStaff(admission: Admission): boolean {
  return viewerRoleOf(admission) === "STAFF";
}

export function requireStaff(admission: Admission, action: string): void {
  if (!isStaff(admission))
    refuseViewer("STAFF_ONLY", `${action} is only for the facilitator, a vice-chair, a rapporteur or the secretariat.`);
}
