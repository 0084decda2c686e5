import type { Participation } from "../conference/participation.entity.js";
import { type Delegate, DelegateFunction } from "../conference/delegations/delegate.entity.js";

/** Only credentials officers reject credentials, seat a delegation provisionally or change a decision. */
export function mayDecideCredentials(actor: Pick<Participation, "isCredentialsOfficer">): boolean {
  return actor.isCredentialsOfficer;
}

/** The secretariat can also accept credentials on which nobody has decided. */
export function mayAcceptCredentials(actor: Pick<Participation, "isCredentialsOfficer" | "isSecretariat">): boolean {
  return actor.isCredentialsOfficer || actor.isSecretariat;
}

/** The head may change the delegates of the own delegation, the secretariat those of any. `own`: the actor's place in it. */
export function mayChangePeople(
  actor: Pick<Participation, "isSecretariat">,
  own: Pick<Delegate, "function"> | null,
): boolean {
  return actor.isSecretariat || own?.function === DelegateFunction.HEAD;
}
