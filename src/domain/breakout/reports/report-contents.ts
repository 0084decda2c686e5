import { isDeepStrictEqual } from "node:util";
import { languageTag, type Translations } from "../../../platform/graphql/locale.js";
import type { Loads } from "../../../platform/graphql/row-loaders.js";
import { regionById } from "../../conference/conference.loaders.js";
import { agendaItemById, roundTableById } from "../../round-table/round-table.loaders.js";
import { passagesOf } from "../../translation/translation.loaders.js";
import { translationsOf } from "../../translation/translation.types.js";
import { breakoutById, reportedTopicsOf, topicsWithRemoved } from "../breakout.loaders.js";
import type { Breakout } from "../breakout.entity.js";
import { reportsOutsideSplits } from "../priority-table/priority-table.loaders.js";
import type { PriorityReport } from "./priority-report.entity.js";
import { isDeleted } from "../rankings/ranking.rules.js";

type Headings = Pick<PriorityReport, "name" | "nameTranslations" | "question" | "questionTranslations">;

/** Whether a report that was made now would have other words than this one. */
export async function isOutdated(loads: Loads, report: PriorityReport): Promise<boolean> {
  const { name, nameTranslations, question, questionTranslations, breakoutId } = report;
  const headings = { name, nameTranslations, question, questionTranslations };
  if (!isDeepStrictEqual(headings, await headingsOf(loads, breakoutId))) return true;
  const topics = await loads.load(topicsWithRemoved, breakoutId);
  return (await loads.load(reportedTopicsOf, report.id)).some((copy) => {
    const { title, titleTranslations } = topics.find(({ id }) => id === copy.topicId)!;
    return (
      isDeleted(topics, copy.topicId) ||
      title !== copy.title ||
      !isDeepStrictEqual(titleTranslations, copy.titleTranslations)
    );
  });
}

/**
 * Returns how many other reports of the round table share the table with one of this breakout. A split has a table of its
 * own, so the quota concerns only reports outside splits.
 */
export async function countLimitedReports(
  loads: Loads,
  plenaryId: string,
  { id, roundTableId, agendaItemId }: Breakout,
): Promise<number> {
  if ((await loads.load(agendaItemById, agendaItemId))!.plenaryItemId) return 0;
  const reports = await loads.load(reportsOutsideSplits, plenaryId);
  return reports.filter((report) => report.roundTableId === roundTableId && report.breakoutId !== id).length;
}

/** Returns who reports, and on what. */
export async function headingsOf(loads: Loads, breakoutId: string): Promise<Headings> {
  const breakout = (await loads.load(breakoutById, breakoutId))!;
  const roundTable = (await loads.load(roundTableById, breakout.roundTableId))!;
  const names = roundTable.regionId ? (await loads.load(regionById, roundTable.regionId))!.names : undefined;
  const question = breakout.title === null ? (await loads.load(agendaItemById, breakout.agendaItemId))! : breakout;
  return {
    name: names?.en ?? Object.values(names ?? {})[0] ?? roundTable.title,
    nameTranslations: names ?? roundTable.titleTranslations,
    question: question.title!,
    questionTranslations: question.titleTranslations,
  };
}

/** Returns what readers of each topic get from a machine, by language. */
export async function machineTitlesOf(loads: Loads, topicIds: readonly string[]): Promise<Translations[]> {
  const passages = await Promise.all(topicIds.map((id) => loads.load(passagesOf, id)));
  return passages.map((ofTopic) => {
    const found = translationsOf(ofTopic, null).filter(({ isByMachine, isOutdated }) => isByMachine && !isOutdated);
    return Object.fromEntries(found.map(({ locale, text }) => [languageTag(locale), text]));
  });
}
