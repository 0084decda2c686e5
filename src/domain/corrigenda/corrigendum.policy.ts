import type { ViewerRole } from "../round-table/admission.policy.js";
import { CorrigendumState } from "./corrigendum.enums.js";
import type { Corrigendum } from "./corrigendum.types.js";

/** Only staff see what was not issued. `role` is the viewer's at the round table of the text. */
export function maySeeCorrigendum(role: ViewerRole | null, { state }: Corrigendum): boolean {
  return role === "STAFF" || (role !== null && state === CorrigendumState.ISSUED);
}
