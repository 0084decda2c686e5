import type { PlannedStep, RoundTableState } from "../../api/generated/types.js";
import { currentTexts, isUndecided, type RegionText } from "./region-texts.js";

export interface RegionFacts {
  readonly state: RoundTableState;
  readonly isItemOver: boolean;
  /** Whether a ballot is open, or its result is not announced yet. */
  readonly isVoting: boolean;
  readonly texts: readonly RegionText[];
  readonly hasPlan: boolean;
  readonly plannedStep: PlannedStep | null;
  readonly ranking?: { readonly id: string; readonly isOpen: boolean } | null | undefined;
}

/** `DONE` and `PAUSED`: the region waits for the others. */
export type Progress = PlannedStep | "VOTE" | "DONE" | "PAUSED";

/** Returns where a region is during a split; null while it works without a plan. */
export function regionProgress(facts: RegionFacts): Progress | null {
  const { state, plannedStep, ranking } = facts;
  if (state === "CLOSED" || state === "CANCELLED" || facts.isItemOver) return "DONE";
  if (state === "SUSPENDED") return "PAUSED";
  if (facts.isVoting) return "VOTE";
  const texts = currentTexts(facts.texts, ranking?.id);
  if (plannedStep === "IDEAS" || ranking?.isOpen || texts.some(isUndecided)) return plannedStep;
  return texts.length > 0 || (facts.hasPlan && !plannedStep) ? "DONE" : plannedStep;
}
