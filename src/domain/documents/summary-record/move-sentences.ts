import type { Context } from "../../../platform/graphql/context.js";
import { rowsBy } from "../../../platform/graphql/row-loaders.js";
import { RecommendationMove } from "../../forwarding/move.entity.js";
import { RecommendationState } from "../../recommendation/recommendation.entity.js";
import { shownRecommendationById } from "../../recommendation/recommendation.loaders.js";
import type { AgendaItem } from "../../round-table/agenda-items/agenda-item.entity.js";
import { agendaItemById } from "../../round-table/round-table.loaders.js";
import type { Wording } from "../wording.js";
import type { TimedSentence } from "./sentence-parts.js";

const movesFrom = rowsBy(RecommendationMove, "fromItemId", { orderBy: "id" });
const movesTo = rowsBy(RecommendationMove, "toItemId", { orderBy: "id" });

/** Returns the sentences about texts that the chair has moved to or from an item. Like all sentences, they leave out drafts. */
export async function moveSentences(context: Context, wording: Wording, item: AgendaItem): Promise<TimedSentence[]> {
  const moves = await Promise.all([context.load(movesFrom, item.id), context.load(movesTo, item.id)]);
  const sentences = moves.flat().map(async ({ recommendationId, fromItemId, toItemId, movedAt: at }) => {
    const source = await context.load(shownRecommendationById, recommendationId);
    if (!source || source.state === RecommendationState.DRAFT) return [];
    const [key, otherId] =
      toItemId === item.id ? (["record.movedHere", fromItemId] as const) : (["record.movedAway", toItemId] as const);
    const other = otherId === null ? null : await context.load(agendaItemById, otherId);
    const named = other
      ? wording.text("record.otherItem", { number: other.position })
      : wording.text("record.removedItem");
    return [{ source, at, text: wording.text(key, { symbol: source.symbol, item: named }) }];
  });
  return (await Promise.all(sentences)).flat();
}
