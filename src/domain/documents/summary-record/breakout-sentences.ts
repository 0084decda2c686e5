import type { Context } from "../../../platform/graphql/context.js";
import { textIn } from "../../../platform/graphql/locale.js";
import * as load from "../../breakout/breakout.loaders.js";
import { loadTableOfItem, loadTableOutsideSplits } from "../../breakout/priority-table/priority-table.loaders.js";
import type { PriorityTable } from "../../breakout/priority-table/priority-table.types.js";
import { withoutBlankTopics } from "../../breakout/rankings/ranking.rules.js";
import type { AgendaItem } from "../../round-table/agenda-items/agenda-item.entity.js";
import { type RoundTable, RoundTableKind } from "../../round-table/round-table.entity.js";
import { agendaOf, copiesOfItem } from "../../round-table/round-table.loaders.js";
import type { Wording } from "../wording.js";
import { enteredAnswers } from "./spoken-sentences.js";
import type { SummarySentence } from "./summary-record.types.js";
import { reportSentence } from "../report-sentence.js";

/** Returns the sentences about the breakout of an item. They name no delegation, because names may be hidden. */
export async function breakoutSentences(
  context: Context,
  wording: Wording,
  item: AgendaItem,
): Promise<SummarySentence[]> {
  const breakout = await context.load(load.breakoutOfItem, item.id);
  if (!breakout) return [];
  const { title, titleTranslations } = breakout.title === null ? item : breakout;
  const values = {
    question: textIn(wording.locale, title!, titleTranslations),
    ideas: await context.load(load.ideaCounts, breakout.id),
    topics: (await context.load(load.topicsOf, breakout.id)).length,
  };
  const sentences: SummarySentence[] = [{ source: breakout, text: wording.text("record.breakout", values) }];
  const ranking = await context.load(load.latestRankingOf, breakout.id);
  const report = await context.load(load.currentReportOf, breakout.id);
  if (ranking?.result && !(report?.isBySupport && report.rankingId === ranking.id)) {
    const topics = await context.load(load.topicsWithRemoved, breakout.id);
    const places = withoutBlankTopics(topics, ranking.result).map(({ topicId, rank, count }) => {
      const topic = topics.find(({ id }) => id === topicId)!;
      const title = textIn(wording.locale, topic.title, topic.titleTranslations);
      const isDeleted = topic.isRemoved && topic.mergedIntoId === null;
      return placeSentence(wording, isDeleted ? wording.text("record.deletedTopic", { title }) : title, {
        rank,
        count,
      });
    });
    const answerCount = await context.load(load.answerCounts, ranking.id);
    const counts = { answerCount, expectedCount: ranking.expectedAtClose!, priorityCount: ranking.priorityCount };
    const entered = await enteredAnswers(context, wording, ranking);
    sentences.push({
      source: ranking,
      text: [wording.text("record.ranking", counts), ...places, ...entered].join(" "),
    });
  }
  if (report) {
    const key = report.isBySupport ? "record.bySupport" : "record.reported";
    sentences.push({ source: report, text: wording.text(key, { at: wording.time(report.reportedAt) }) });
  }
  return sentences;
}

/**
 * Returns the plenary's table that belongs to this section as sentences. An item that was split has its own. That of the other
 * reports belongs to the first other item that shows it, or else to the first section, whose `item` is null.
 */
export async function priorityTableSentences(
  context: Context,
  wording: Wording,
  roundTable: RoundTable,
  item: AgendaItem | null,
): Promise<SummarySentence[]> {
  if (roundTable.kind !== RoundTableKind.PLENARY) return [];
  const table = await tableOfSection(context, roundTable.id, item);
  if (!table) return [];
  const { reports, rows } = table;
  const { locale } = wording;
  const names = reports.map(({ name, nameTranslations }) => textIn(locale, name, nameTranslations));
  return [
    ...reports.map((source, index) => {
      const question = textIn(locale, source.question, source.questionTranslations);
      const { answerCount, isBySupport } = source;
      const topics = rows.flatMap(({ cells }) => cells[index] ?? []).sort((a, b) => a.position - b.position);
      const supported = (isBySupport ? topics : []).map(({ rank, title, titleTranslations }) =>
        wording.text("record.supported", { rank, title: textIn(locale, title, titleTranslations) }),
      );
      const sentence = reportSentence(wording, { name: names[index]!, question, answerCount, isBySupport }, topics);
      return { source, text: [sentence, ...supported].join(" ") };
    }),
    ...rows
      .filter(({ total }) => total > 0)
      .map(({ title, titleTranslations, total, cells }) => {
        const places = cells.flatMap((cell, index) =>
          cell && !reports[index]!.isBySupport ? placeSentence(wording, names[index]!, cell) : [],
        );
        const text = wording.text("record.priority", { title: textIn(locale, title, titleTranslations), total });
        return { source: roundTable, text: [text, ...places].join(" ") };
      }),
  ];
}

function placeSentence(wording: Wording, name: string, { rank, count }: { rank: number; count: number }): string {
  return wording.text(count > 0 ? "record.place" : "record.noPlace", { name, rank, count });
}

async function tableOfSection(
  context: Context,
  plenaryId: string,
  item: AgendaItem | null,
): Promise<PriorityTable | null> {
  const own = item && (await loadTableOfItem(context, item));
  if (own) return own;
  const showing = (await context.load(agendaOf, plenaryId)).filter(({ showsPriorityTable }) => showsPriorityTable);
  const copies = await Promise.all(showing.map(({ id }) => context.load(copiesOfItem, id)));
  const first = showing.find((_, index) => copies[index]!.length === 0);
  return first?.id === item?.id ? loadTableOutsideSplits(context, plenaryId) : null;
}
