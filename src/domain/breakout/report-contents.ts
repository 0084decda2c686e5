import { isDeepStrictEqual } from "node:util";
import type { Reader } from "../../platform/database/database.js";
import { regionById } from "../conference/conference.loaders.js";
import { agendaItemById, roundTableById } from "../round-table/round-table.loaders.js";
import { breakoutById, reportedTopicsOf, topicsWithRemoved } from "./breakout.loaders.js";
import type { PriorityReport } from "./priority-report.entity.js";

/** Reads one value with a batch function, for a request or in a transaction. */
export type Load = <Value>(
  batch: (reader: Reader, keys: readonly string[]) => Promise<Value[]>,
  key: string,
) => Promise<Value | null>;

type Headings = Pick<PriorityReport, "name" | "nameTranslations" | "question" | "questionTranslations">;

/** Whether a report that was made now would have other words than this one. */
export async function isOutdated(load: Load, report: PriorityReport): Promise<boolean> {
  const { name, nameTranslations, question, questionTranslations, breakoutId } = report;
  const headings = { name, nameTranslations, question, questionTranslations };
  if (!isDeepStrictEqual(headings, await headingsOf(load, breakoutId))) return true;
  const topics = (await load(topicsWithRemoved, breakoutId))!;
  return (await load(reportedTopicsOf, report.id))!.some((copy) => {
    const { title, titleTranslations } = topics.find(({ id }) => id === copy.topicId)!;
    return title !== copy.title || !isDeepStrictEqual(titleTranslations, copy.titleTranslations);
  });
}

/** Returns who reports, and on what. */
export async function headingsOf(load: Load, breakoutId: string): Promise<Headings> {
  const breakout = (await load(breakoutById, breakoutId))!;
  const roundTable = (await load(roundTableById, breakout.roundTableId))!;
  const names = roundTable.regionId ? (await load(regionById, roundTable.regionId))!.names : undefined;
  const question = breakout.title === null ? (await load(agendaItemById, breakout.agendaItemId))! : breakout;
  return {
    name: names?.en ?? Object.values(names ?? {})[0] ?? roundTable.title,
    nameTranslations: names ?? roundTable.titleTranslations,
    question: question.title!,
    questionTranslations: question.titleTranslations,
  };
}
