import type { Breakout, Ranking } from "./breakout-state.js";

/** Returns the ranking that a delegation answers, or whose result it reads. */
export function currentRanking({ isOpen, ranking, plannedStep }: Breakout): Ranking | null {
  // When an item is split again, its plan begins with ideas although there is a result.
  if (plannedStep === "IDEAS" && !ranking?.isOpen) return null;
  // The ranking of an item that was put off stays open, but nobody can answer it.
  return isOpen || ranking?.result ? ranking : null;
}

/** Returns the ids of the topics that most delegations chose; none if nobody chose one. */
export function firstPriorityIds(ranking: Ranking | null): string[] {
  const rows = ranking?.result ?? [];
  const most = Math.max(1, ...rows.map(({ count }) => count));
  return rows.filter(({ count }) => count === most).map(({ topic }) => topic.id);
}
