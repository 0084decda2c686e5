import type { BreakoutSituation } from "../chair/next-step.js";
import type { Breakout } from "./breakout-state.js";

/** Returns what decides the chair's next step in a breakout. */
export function boardSituation({ isOpen, ideas, topics, ranking }: Breakout): BreakoutSituation {
  return { isOpen, ideaCount: ideas.size, topicCount: topics.length, ranking };
}
