import type { BreakoutSituation } from "../chair/next-step.js";
import type { Item } from "../chair/types.js";
import type { Breakout, Topic } from "./breakout-state.js";

/** Returns what decides the chair's next step in the breakout of an item. */
export function boardSituation(breakout: Breakout, { recommendations }: Item): BreakoutSituation {
  const { ideas, topics, ranking } = breakout;
  const needsText = firstPriorities(breakout).length > 0 && recommendations.every(({ state }) => state === "WITHDRAWN");
  return { ideaCount: ideas.size, topicCount: topics.length, ranking, needsText };
}

/** The topics with the first rank; none if no delegation has named any. */
export const firstPriorities = ({ ranking }: Breakout): Topic[] =>
  ranking?.result?.flatMap(({ rank, count, topic }) => (rank === 1 && count > 0 ? [topic] : [])) ?? [];
