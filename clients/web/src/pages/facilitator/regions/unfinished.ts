import type { RegionsBeforeReturnQuery } from "../../../api/generated/types.js";
import { type Key, t } from "../../../messages/messages.js";

export type Copy = Extract<RegionsBeforeReturnQuery["node"], { __typename: "AgendaItem" }>["regionalItems"][number];

/** Returns why the server would refuse the return because of this region; null if it would not. */
export function obstacleIn({ roundTable, adopted }: Copy): Key | null {
  const [ballot] = roundTable.undeclared.nodes;
  if (ballot) return ballot.state === "CLOSED" ? "return.notAnnounced" : "return.voting";
  const isDisputed = adopted.some(({ ballots }) =>
    ballots.some(({ state, annulment }) => annulment && state !== "ANNULLED"),
  );
  return isDisputed ? "return.annulment" : null;
}

/** Returns a sentence for each thing that the return would end, or leave in the region. */
export function unfinishedIn({ breakout, recommendations, roundTable }: Copy): string[] {
  const { ranking, answeredRanking, ideaCount = 0, topics = [] } = breakout ?? {};
  const undecided = recommendations.filter(({ state }) => ["DRAFT", "PROPOSED", "UNDER_CONSIDERATION"].includes(state));
  // Delegations rank topics, so an idea outside of them is in no ranking.
  const ranked = answeredRanking ? topics.reduce((sum, topic) => sum + topic.ideaCount, 0) : 0;
  return [
    ...undecided.map(({ title }) => t("return.undecided", { title })),
    ranking?.isOpen && t("return.rankingOpen", { count: ranking.answerCount, of: ranking.expectedCount }),
    answeredRanking && answeredRanking.id !== ranking?.id && t("return.earlierRanking"),
    ideaCount > ranked && t("return.unranked", { count: ideaCount - ranked }),
    roundTable.openStrawPoll && t("return.pollOpen"),
  ].filter((sentence) => typeof sentence === "string");
}

/** Returns what goes to the plenary. */
export function resultsOf({ breakout, recommendations }: Copy): string[] {
  const adopted = recommendations.filter(({ state }) => state === "ADOPTED");
  return [
    ...(breakout?.answeredRanking ? [t("stage.priorities")] : []),
    ...adopted.map(({ title }) => t("return.text", { title })),
  ];
}
