import type { RecommendationState } from "../../api/generated/types.js";

export interface RegionText {
  readonly id: string;
  readonly state: RecommendationState;
  readonly ballots: readonly { readonly id: string }[];
}

export const isUndecided = ({ state }: Pick<RegionText, "state">): boolean =>
  state === "PROPOSED" || state === "UNDER_CONSIDERATION";

/**
 * Returns the texts that a region has before it, or has decided on. When an item is split again, these are neither what the
 * first return has forwarded, nor what failed before the newest ranking. Ids grow with time.
 */
export function currentTexts<Text extends RegionText>(texts: readonly Text[], rankingId = ""): Text[] {
  return texts.filter((text) =>
    text.state === "NOT_ADOPTED" || text.state === "DEFERRED"
      ? [text, ...text.ballots].some(({ id }) => id > rankingId)
      : text.state === "ADOPTED" || isUndecided(text),
  );
}
