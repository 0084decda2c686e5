import { QUOTAS } from "../../limits/limits.js";
import type { Breakout, Idea } from "../state/breakout-state.js";

const MAX_RANKED_IDEAS = 12;

export interface IdeasToRank {
  /** Those that a ranking with `includesIdeas` makes topics of, the most supported first. */
  readonly chosen: readonly Idea[];
  /** The other ideas in no topic, in the same order. */
  readonly leftOut: readonly Idea[];
}

/** Repeats the choice of the server, so that the chair sees it beforehand. test/unit/web-grouping.test.ts compares the two. */
export function ideasToRank({ ideas, topics, hidesNames }: Breakout): IdeasToRank {
  const count = Math.min(MAX_RANKED_IDEAS, QUOTAS.topicsOfBreakout - topics.length);
  const left = [...ideas.values()]
    .filter(({ topic }) => !topic)
    .sort((a, b) => b.supportCount - a.supportCount || (a.id < b.id ? -1 : 1));
  const chosen: Idea[] = [];
  const isOfNewAuthor = ({ supportCount, delegation }: Idea): boolean =>
    supportCount === left[0]!.supportCount && chosen.every((other) => other.delegation?.id !== delegation?.id);
  while (chosen.length < count && left.length > 0)
    chosen.push(...left.splice(hidesNames ? 0 : Math.max(0, left.findIndex(isOfNewAuthor)), 1));
  return { chosen, leftOut: left };
}
