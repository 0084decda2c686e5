import type { BreakoutSituation } from "../../chair/next-step.js";
import type { Breakout } from "../state/breakout-state.js";

/** Returns what decides the chair's next step in a breakout. */
export function boardSituation({ isOpen, ideas, topics, ranking }: Breakout): BreakoutSituation {
  const ungrouped = [...ideas.values()].filter(({ topic }) => !topic);
  return { isOpen, ideaCount: ideas.size, choiceCount: topics.length + ungrouped.length, ranking };
}
