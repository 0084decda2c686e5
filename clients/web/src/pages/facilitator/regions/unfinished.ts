import type { RegionsBeforeReturnQuery } from "../../../api/generated/types.js";
import { isOnWholeText } from "../../../features/region-step/ballot-end.js";
import { t } from "../../../messages/messages.js";

export type Copy = Extract<RegionsBeforeReturnQuery["node"], { __typename: "AgendaItem" }>["regionalItems"][number];

export const nameOfRegion = ({ roundTable: { region, title } }: Copy): string => region?.name ?? title;

/** Whether somebody has asked to annul the vote on an adopted text. The server then refuses the return. */
export const isDisputed = ({ adopted }: Copy): boolean =>
  adopted.some(({ ballots }) => ballots.some(({ state, annulment }) => annulment && state !== "ANNULLED"));

/** Returns a sentence for each thing that the return would end, or leave in the region. `countedIds`: the ballots that it counts. */
export function unfinishedIn(copy: Copy, countedIds: readonly string[]): string[] {
  const { breakout, recommendations, roundTable } = copy;
  const { plan, ranking, answeredRanking, ideaCount = 0, topics = [] } = breakout ?? {};
  const counted = countedTexts(copy, countedIds);
  const undecided = recommendations.filter(
    ({ id, state }) =>
      ["DRAFT", "PROPOSED", "UNDER_CONSIDERATION"].includes(state) && !counted.some((text) => text.id === id),
  );
  // Delegations rank topics, so an idea outside of them is in no ranking. A plan ranks only the leading ideas on purpose.
  const unranked = answeredRanking && !plan ? ideaCount - topics.reduce((sum, topic) => sum + topic.ideaCount, 0) : 0;
  return [
    ...undecided.map(({ title }) => t("return.undecided", { title })),
    ranking?.isOpen && t("return.rankingOpen", { count: ranking.answerCount, of: ranking.expectedCount }),
    answeredRanking && answeredRanking.id !== ranking?.id && t("return.earlierRanking"),
    unranked > 0 && t("return.unranked", { count: unranked }),
    roundTable.openStrawPoll && t("return.pollOpen"),
  ].filter((sentence) => typeof sentence === "string");
}

/** Returns what goes to the plenary. */
export function resultsOf(copy: Copy, countedIds: readonly string[]): string[] {
  const { answeredRanking, ideaCount = 0 } = copy.breakout ?? {};
  const adopted = copy.recommendations.filter(({ state }) => state === "ADOPTED");
  return [
    ...(answeredRanking ? [t("stage.priorities")] : ideaCount > 0 ? [t("return.bySupport")] : []),
    ...adopted.map(({ title }) => t("return.text", { title })),
    ...countedTexts(copy, countedIds).map((text) => t("return.ifAdopted", { title: text.title })),
  ];
}

const countedTexts = ({ roundTable }: Copy, countedIds: readonly string[]) =>
  roundTable.ballots.nodes
    .filter((ballot) => isOnWholeText(ballot) && countedIds.includes(ballot.id))
    .map(({ recommendation }) => recommendation);
