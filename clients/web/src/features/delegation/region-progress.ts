import type { PlannedStep, RecommendationState, RoundTableState } from "../../api/generated/types.js";

export interface RegionFacts {
  readonly state: RoundTableState;
  readonly isItemOver: boolean;
  /** Whether a ballot is open, or its result is not announced yet. */
  readonly isVoting: boolean;
  readonly texts: readonly { readonly state: RecommendationState }[];
  readonly hasPlan: boolean;
  readonly plannedStep: PlannedStep | null;
  readonly isRanking: boolean;
}

/** `DONE` and `PAUSED`: the region waits for the others. */
export type Progress = PlannedStep | "VOTE" | "DONE" | "PAUSED";

/** Returns where a region is during a split; null while it works without a plan. */
export function regionProgress(facts: RegionFacts): Progress | null {
  const { state, plannedStep } = facts;
  if (state === "CLOSED" || state === "CANCELLED" || facts.isItemOver) return "DONE";
  if (state === "SUSPENDED") return "PAUSED";
  if (facts.isVoting) return "VOTE";
  const texts = facts.texts.filter(isOfRegion);
  if (plannedStep === "IDEAS" || facts.isRanking || texts.some(isUndecided)) return plannedStep;
  return texts.length > 0 || (facts.hasPlan && !plannedStep) ? "DONE" : plannedStep;
}

type Text = RegionFacts["texts"][number];

export const isUndecided = ({ state }: Text): boolean => state === "PROPOSED" || state === "UNDER_CONSIDERATION";

/** Returns whether the region has a text before it, or has decided on it. What an earlier return has forwarded does not count. */
export const isOfRegion = (text: Text): boolean =>
  isUndecided(text) || ["ADOPTED", "NOT_ADOPTED", "DEFERRED"].includes(text.state);
