import { refuseState } from "../../refusals.js";
import type { Recommendation } from "../recommendation.entity.js";

/** Refuses a decision on other words than the chair has seen, for example after a colleague's correction. */
export function requireSeenVersion(text: Recommendation, seen: number | null | undefined): void {
  if (seen != null && seen !== text.currentVersion)
    refuseState("NEW_VERSION", text, `The text has changed: it is now version ${text.currentVersion}. Read it again.`);
}
