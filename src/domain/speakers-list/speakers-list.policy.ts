import { type Admission, mayPreside } from "../round-table/admission.policy.js";
import { DelegateFunction } from "../conference/delegations/delegate.entity.js";
import { DelegationKind } from "../conference/delegations/delegation.entity.js";
import type { Intervention } from "./intervention.entity.js";
import { InterventionKind } from "./speakers-list.enums.js";

/** Member delegations may request the floor for anything, observer delegations for statements and questions. Advisers may not. */
export function mayRequestFloor(seat: Admission["seat"], kind: InterventionKind): boolean {
  if (!seat || seat.function === DelegateFunction.ADVISER) return false;
  if (seat.kind === DelegationKind.MEMBER) return true;
  return kind === InterventionKind.STATEMENT || kind === InterventionKind.QUESTION;
}

/** Whether the intervention belongs to the viewer's delegation and the viewer is not an adviser. */
export function isOwnIntervention(admission: Admission, intervention: Pick<Intervention, "delegationId">): boolean {
  const { seat } = admission;
  return seat?.delegationId === intervention.delegationId && seat.function !== DelegateFunction.ADVISER;
}

export function mayStartOrEnd(admission: Admission, intervention: Pick<Intervention, "delegationId">): boolean {
  return mayPreside(admission) || isOwnIntervention(admission, intervention);
}
