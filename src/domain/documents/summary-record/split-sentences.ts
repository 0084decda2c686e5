import type { Context } from "../../../platform/graphql/context.js";
import { textIn } from "../../../platform/graphql/locale.js";
import { breakoutOfItem, currentReportOf } from "../../breakout/breakout.loaders.js";
import { headingsOf } from "../../breakout/reports/report-contents.js";
import { RecommendationState } from "../../recommendation/recommendation.entity.js";
import { recommendationsOfItem } from "../../recommendation/recommendation.loaders.js";
import type { AgendaItem } from "../../round-table/agenda-items/agenda-item.entity.js";
import { agendaItemById, copiesOfItem } from "../../round-table/round-table.loaders.js";
import type { Wording } from "../wording.js";
import { historyOf } from "./history.loaders.js";
import { metIn, type Period, splitsIn } from "./history.rules.js";
import type { SummarySentence } from "./summary-record.types.js";

/** Returns a sentence for each split of an item of the plenary. A region's copy has those in which the region met. */
export async function splitSentences(
  context: Context,
  wording: Wording,
  source: AgendaItem,
): Promise<SummarySentence[]> {
  const item = source.plenaryItemId === null ? source : (await context.load(agendaItemById, source.plenaryItemId))!;
  const copies = await context.load(copiesOfItem, item.id);
  if (copies.length === 0) return [];
  const [history, regions] = await Promise.all([
    context.load(historyOf, item.roundTableId),
    Promise.all(copies.map((copy) => regionOf(context, wording, copy))),
  ]);
  const splits = splitsIn(history, item.id);
  const isPlenary = source === item;
  // A later split of the item can still bring a result. What the other regions bring is not a region's business.
  const last = isPlenary && splits.at(-1)?.until ? splits.at(-1) : undefined;
  return splits.flatMap((split) => {
    const met = regions.filter((region) => region.hasMetIn(split));
    if (!isPlenary && !met.some(({ copyId }) => copyId === source.id)) return [];
    const withoutResult = split === last ? regions.filter((one) => !one.hasResult && splits.some(one.hasMetIn)) : [];
    const parts = [
      timeSentence(wording, split),
      ...regionsSentence(wording, "split.regions", met),
      ...regionsSentence(wording, "split.withoutResult", withoutResult),
    ];
    return { source, text: parts.join(" ") };
  });
}

interface Region {
  readonly copyId: string;
  readonly name: string;
  /** Whether the plenary has its priorities or a text. */
  readonly hasResult: boolean;
  readonly hasMetIn: (split: Period) => boolean;
}

async function regionOf(context: Context, wording: Wording, { id, roundTableId }: AgendaItem): Promise<Region> {
  const [history, breakout, texts] = await Promise.all([
    context.load(historyOf, roundTableId),
    context.load(breakoutOfItem, id),
    context.load(recommendationsOfItem, id),
  ]);
  const [report, { name, nameTranslations }] = await Promise.all([
    context.load(currentReportOf, breakout!.id),
    headingsOf(context, breakout!.id),
  ]);
  return {
    copyId: id,
    name: textIn(wording.locale, name, nameTranslations),
    hasResult: report !== null || texts.some(({ state }) => state === RecommendationState.FORWARDED),
    hasMetIn: (split) => metIn(split, history, id),
  };
}

function timeSentence(wording: Wording, { from, until }: Period): string {
  const when = wording.when(from);
  return until
    ? wording.text("split.ended", { when, until: wording.when(until, from) })
    : wording.text("split.running", { when });
}

function regionsSentence(
  wording: Wording,
  key: "split.regions" | "split.withoutResult",
  regions: readonly Region[],
): string[] {
  return regions.length > 0 ? [wording.text(key, { names: wording.list(regions.map(({ name }) => name)) })] : [];
}
