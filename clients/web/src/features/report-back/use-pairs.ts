import { useMemo } from "react";
import { IdeasOfTopicsDocument, TopicsOfRegionsDocument } from "../../api/generated/report-back.js";
import { locale } from "../../messages/messages.js";
import { useRoundTableQuery } from "../../parts/requests/use-round-table-query.js";
import { type Card, titleOf } from "./cards.js";
import { likelyPairs, type Pair } from "./offers.js";
import { itemIn } from "./use-cards.js";
import type { ChairsItem } from "./use-joins.js";

/** How many priorities of each region are compared. */
const COMPARED = 6;
/** The limit of `nodes`. */
const MAX_IDS = 100;

/**
 * Returns the priorities that may mean the same. Their ideas stay in the regions, so only the secretariat can use this. If
 * they cannot be loaded, the titles are compared alone.
 */
export function usePairs(item: ChairsItem, cards: readonly Card[]): Pair[] {
  const regions = useRoundTableQuery(TopicsOfRegionsDocument, { id: item.id, locale: locale() });
  const copies = itemIn(regions.data)?.regionalItems;
  const priorities = useMemo(
    () =>
      cards.flatMap((card) => {
        const topics = copies?.find(({ roundTable }) => roundTable.region?.id === card.id)?.breakout?.topics;
        // A report is a copy that does not lead back to the region.
        return card.priorities.slice(0, COMPARED).map((priority) => ({
          priority,
          topicId: topics?.find(({ title, ideaCount }) => title === priority.title && ideaCount > 0)?.id,
        }));
      }),
    [cards, copies],
  );
  const ids = priorities.flatMap(({ topicId }) => topicId ?? []).slice(0, MAX_IDS);
  const { data, error } = useRoundTableQuery(IdeasOfTopicsDocument, { ids }, { pause: ids.length === 0 });
  // Lines that appear and change again would move under the pointer.
  const isLoading = (!copies && !regions.error) || (ids.length > 0 && !data && !error);
  const question = item.priorityTable?.reports[0]?.question ?? "";
  return useMemo(() => {
    if (isLoading) return [];
    const worded = priorities.map(({ priority, topicId }) => {
      const topic = data?.nodes.find((node) => node?.id === topicId);
      const ideas = topic?.__typename === "IdeaTopic" ? topic.ideas.nodes.map(({ body }) => body) : [];
      return { id: priority.id, title: titleOf(priority), ideas };
    });
    return likelyPairs(worded, question);
  }, [isLoading, priorities, data, question]);
}
