import type { RegionsBeforeReturnQuery } from "../../../api/generated/types.js";
import { t } from "../../../messages/messages.js";

export type Copy = Extract<RegionsBeforeReturnQuery["node"], { __typename: "AgendaItem" }>["regionalItems"][number];

/** Returns a sentence for each thing that the return would end, or leave in the region. */
export function unfinishedIn({ breakout, recommendations, roundTable }: Copy): string[] {
  const { ranking, ideaCount = 0 } = breakout ?? {};
  const undecided = recommendations.filter(({ state }) => ["DRAFT", "PROPOSED", "UNDER_CONSIDERATION"].includes(state));
  const isRanked = Boolean(ranking?.answerCount);
  return [
    ...undecided.map(({ title }) => t("return.undecided", { title })),
    ranking?.isOpen && t("return.rankingOpen", { count: ranking.answerCount, of: ranking.expectedCount }),
    ideaCount > 0 && !isRanked && t("return.unranked", { count: ideaCount }),
    roundTable.openStrawPoll && t("return.pollOpen"),
  ].filter((sentence) => typeof sentence === "string");
}

/** Returns what goes to the plenary. */
export function resultsOf({ breakout, recommendations }: Copy): string[] {
  const adopted = recommendations.filter(({ state }) => state === "ADOPTED");
  return [
    ...(breakout?.ranking?.answerCount ? [t("stage.priorities")] : []),
    ...adopted.map(({ title }) => t("return.text", { title })),
  ];
}
