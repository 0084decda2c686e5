import type { Viewer } from "../../domain/identity/viewer.policy.js";

/** `runsDemo`: whether the viewer belongs to the secretariat of a demo conference. Not for programs: the links contain access codes. */
export function mayRehearse(viewer: Viewer, runsDemo: boolean): boolean {
  return viewer.isAdmin || (runsDemo && !viewer.apiToken);
}
