import type { InterventionState } from "../../api/generated/types.js";

/** Returns the speech that goes on after a point of order. Meanwhile it has no place on the list. */
export function interruptedBy<Speech extends { readonly state: InterventionState }>(
  speaker: { readonly interrupted: Speech | null } | null,
): Speech | null {
  return speaker?.interrupted?.state === "PAUSED" ? speaker.interrupted : null;
}
