import { type FindOptionsWhere, In, IsNull, Not } from "typeorm";
import type { Transaction, Transactions } from "../../../event-log/transactions.js";
import { Theme } from "../../../extensions/consultation/theme.entity.js";
import { NotFound } from "../../../platform/graphql/domain-errors.js";
import { requireId, requireText } from "../../../platform/graphql/input.js";
import { findIn, loadsIn } from "../../../platform/graphql/row-loaders.js";
import { uuidv7 } from "../../../platform/kernel/ids.js";
import { refuse } from "../../../platform/kernel/refusal.js";
import { Consultation } from "../../../extensions/consultation/consultation.entity.js";
import type { Viewer } from "../../identity/viewer.policy.js";
import { QUOTAS } from "../../quotas.rules.js";
import { refuseInput, refuseState, refuseViewer, requireRoom } from "../../refusals.js";
import {
  lockRoundTable,
  lockRow,
  requireChair,
  requireNotOver,
  type RoundTableAccess,
} from "../../round-table/access.js";
import { AgendaItem } from "../../round-table/agenda-items/agenda-item.entity.js";
import { requireLocale } from "../../round-table/require-locale.js";
import { type RoundTable, RoundTableKind } from "../../round-table/round-table.entity.js";
import { reportById, reportedTopicById } from "../breakout.loaders.js";
import { IdeaTopic } from "../topics/idea-topic.entity.js";
import { ArrangedRow, PriorityReport, ReportedTopic } from "../reports/priority-report.entity.js";
import { PriorityTableChangedEvent, PriorityTableShownEvent } from "./priority-table.events.js";
import type { CreatePriorityRowInput, RenamePriorityRowInput } from "./priority-table.inputs.js";
import { loadTableWith } from "./priority-table.loaders.js";
import { MAX_TRANSLATED_IDEA_LENGTH, MAX_TITLE_LENGTH, withTitle, writtenTitle } from "../titles.js";

/** Arranges the plenary's tables of all regions. The methods that change rows return an id for `loadTableWith()`. */
export class PriorityTableService {
  constructor(private readonly transactions: Transactions) {}

  createRow(viewer: Viewer, input: CreatePriorityRowInput): Promise<string> {
    const plenaryId = requireId(input.roundTableId);
    const topicIds = (input.topicIds ?? []).map(requireId);
    const titleFromId = input.titleFromId == null ? null : requireId(input.titleFromId);
    return this.transactions.run(viewer, async (tx) => {
      const access = await lockRoundTable(tx, viewer, plenaryId, "write");
      const tableId = await tableOfTopics(tx, plenaryId, { id: In(topicIds.slice(0, 1)) });
      requireArranging(access);
      const heading = titleFromId
        ? await copyHeading(tx, plenaryId, { ...input, topicIds, titleFromId })
        : await readHeading(tx, access.roundTable, input, topicIds);
      if (titleFromId) await removeReplacedRows(tx, tableId, topicIds);
      const count = await countArrangedRows(tx, tableId);
      requireRoom("QUOTA_REACHED", count, QUOTAS.priorityRows, "The secretariat can arrange {quota} rows.");
      await addRow(tx, { id: uuidv7(), roundTableId: plenaryId, ...heading }, topicIds, {
        hidesTitle: titleFromId !== null,
      });
      return tableId;
    });
  }

  renameRow(viewer: Viewer, input: RenamePriorityRowInput): Promise<string> {
    const rowId = requireId(input.rowId);
    return this.transactions.run(viewer, async (tx) => {
      const { row, ...access } = await lockRow(tx, viewer, ArrangedRow, rowId, "write");
      const hasIdea = await hasIdeaAmong(tx, { rowId });
      const title = requireText("title", input.title, hasIdea ? MAX_TRANSLATED_IDEA_LENGTH : MAX_TITLE_LENGTH);
      requireArranging(access);
      const tableId = await tableOfTopics(tx, row.roundTableId, { rowId });
      if (writtenTitle(row, input.locale) === title) return tableId;
      await tx.update(ArrangedRow, { id: rowId }, withTitle(row, input.locale, title));
      const payload = { change: "ROW_RENAMED", rowId, title: hasIdea ? "" : title } as const;
      tx.publish(PriorityTableChangedEvent, row.roundTableId, payload);
      return tableId;
    });
  }

  deleteRow(viewer: Viewer, id: string): Promise<string> {
    const rowId = requireId(id);
    return this.transactions.run(viewer, async (tx) => {
      const { row, ...access } = await lockRow(tx, viewer, ArrangedRow, rowId, "write");
      requireArranging(access);
      const tableId = await tableOfTopics(tx, row.roundTableId, { rowId });
      await removeRow(tx, row);
      return tableId;
    });
  }

  placeTopic(viewer: Viewer, id: string, intoRowId: string | null): Promise<string> {
    const topicId = requireId(id);
    const rowId = intoRowId === null ? null : requireId(intoRowId);
    return this.transactions.run(viewer, async (tx) => {
      const seen = (await findIn(tx, reportedTopicById, topicId)) ?? refuse(new NotFound());
      const { plenaryId } = (await findIn(tx, reportById, seen.reportId))!;
      requireArranging(await lockRoundTable(tx, viewer, plenaryId, "write"));
      const topic = await findTopic(tx, topicId, plenaryId);
      if (rowId && !(await tx.existsBy(ArrangedRow, { id: rowId, roundTableId: plenaryId }))) refuse(new NotFound());
      if (topic.rowId !== rowId) await moveTopic(tx, plenaryId, topic, rowId);
      return topic.reportId;
    });
  }

  show(viewer: Viewer, id: string, isShown: boolean): Promise<AgendaItem> {
    const agendaItemId = requireId(id);
    return this.transactions.run(viewer, async (tx) => {
      const { row: item, roundTable, admission } = await lockRow(tx, viewer, AgendaItem, agendaItemId);
      requireChair(admission, "Showing the priorities of the regions");
      requirePlenary(roundTable);
      if (item.showsPriorityTable === isShown) return item;
      requireNotOver(roundTable);
      await showTable(tx, item, isShown);
      return tx.findOneByOrFail(AgendaItem, { id: agendaItemId });
    });
  }
}

// The caller of the next four must have locked the plenary.

export async function addRow(
  tx: Transaction,
  row: ArrangedRow,
  topicIds: string[],
  { hidesTitle = false } = {},
): Promise<void> {
  const { id: rowId, roundTableId: plenaryId } = row;
  await tx.insert(ArrangedRow, row);
  for (const topicId of new Set(topicIds)) await place(tx, await findTopic(tx, topicId, plenaryId), rowId);
  const title = hidesTitle || (await hasIdeaAmong(tx, { rowId })) ? "" : row.title;
  tx.publish(PriorityTableChangedEvent, plenaryId, { change: "ROW_CREATED", rowId, topicIds, title });
}

export async function removeRow(tx: Transaction, { id: rowId, roundTableId }: ArrangedRow): Promise<void> {
  await tx.delete(ArrangedRow, { id: rowId });
  tx.publish(PriorityTableChangedEvent, roundTableId, { change: "ROW_DELETED", rowId });
}

export async function moveTopic(
  tx: Transaction,
  plenaryId: string,
  topic: ReportedTopic,
  rowId: string | null,
): Promise<void> {
  await place(tx, topic, rowId);
  tx.publish(PriorityTableChangedEvent, plenaryId, { change: "TOPIC_PLACED", rowId, topicIds: [topic.id] });
}

export async function showTable(tx: Transaction, item: AgendaItem, isShown: boolean): Promise<void> {
  await tx.update(AgendaItem, { id: item.id }, { showsPriorityTable: isShown });
  tx.publish(PriorityTableShownEvent, item.roundTableId, { agendaItemId: item.id, isShown });
}

/** Returns the id of a report with one of these topics. A row without a topic is in every table, and gets that of the plenary. */
async function tableOfTopics(
  tx: Transaction,
  plenaryId: string,
  where: FindOptionsWhere<ReportedTopic>,
): Promise<string> {
  const reportIds = (await tx.findBy(ReportedTopic, where)).map(({ reportId }) => reportId);
  const report = await tx.findOne(PriorityReport, { where: { id: In(reportIds), plenaryId }, order: { id: "DESC" } });
  return report?.id ?? plenaryId;
}

/** A row with an idea can have its words as its title. So the title can be as long, and stays out of events. */
async function hasIdeaAmong(tx: Transaction, where: FindOptionsWhere<ReportedTopic>): Promise<boolean> {
  const topicIds = (await tx.findBy(ReportedTopic, where)).map(({ topicId }) => topicId);
  return tx.existsBy(IdeaTopic, { id: In(topicIds), ideaId: Not(IsNull()) });
}

/** The quota holds for each table. */
async function countArrangedRows(tx: Transaction, tableId: string): Promise<number> {
  const { rows } = await loadTableWith(loadsIn(tx), tableId);
  return rows.filter(({ isArranged }) => isArranged).length;
}

function requireArranging({ admission, roundTable }: RoundTableAccess): void {
  if (!admission.isSecretariat) refuseViewer("SECRETARIAT_ONLY", "Only the secretariat arranges the table.");
  requirePlenary(roundTable);
  requireNotOver(roundTable);
}

function requirePlenary(roundTable: RoundTable): void {
  if (roundTable.kind !== RoundTableKind.PLENARY)
    refuseState("PLENARY_ONLY", roundTable.kind, "Only the plenary has a table of all regions.", [roundTable]);
}

type Heading = Omit<ArrangedRow, "id" | "roundTableId">;

/** Returns the title of one of a new row's topics. `blankTopicsOf()` finds the row by these words. */
async function copyHeading(
  tx: Transaction,
  plenaryId: string,
  input: CreatePriorityRowInput & { readonly topicIds: readonly string[]; readonly titleFromId: string },
): Promise<Heading> {
  if (input.title != null || input.themeId != null)
    refuseInput("VALUES_CONFLICT", "titleFromId", "Send `titleFromId` without `title` and `themeId`.");
  if (!input.topicIds.includes(input.titleFromId))
    refuseInput("VALUE_UNKNOWN", "titleFromId", "The title must come from one of `topicIds`.");
  const { topicId, title, titleTranslations } = await findTopic(tx, input.titleFromId, plenaryId);
  const { locale } = await tx.findOneByOrFail(IdeaTopic, { id: topicId });
  return { title, locale, titleTranslations, themeId: null };
}

/** Two people can join the same topics at the same moment. The row of the first must not stay behind, empty. */
async function removeReplacedRows(tx: Transaction, tableId: string, topicIds: readonly string[]): Promise<void> {
  for (const { id, isArranged, themeId, cells } of (await loadTableWith(loadsIn(tx), tableId)).rows) {
    const own = cells.filter((cell) => cell !== null);
    if (isArranged && themeId === null && own.length > 0 && own.every((topic) => topicIds.includes(topic.id)))
      await removeRow(tx, await tx.findOneByOrFail(ArrangedRow, { id }));
  }
}

/** Returns the title of a new row: the one in the input, or else that of its theme. */
async function readHeading(
  tx: Transaction,
  { id, conferenceId }: RoundTable,
  { title, locale, themeId }: CreatePriorityRowInput,
  topicIds: readonly string[],
): Promise<Heading> {
  const theme = themeId == null ? null : await requirePublishedTheme(tx, conferenceId, requireId(themeId));
  if (title != null)
    return {
      title: requireText(
        "title",
        title,
        (await hasIdeaAmong(tx, { id: In(topicIds) })) ? MAX_TRANSLATED_IDEA_LENGTH : MAX_TITLE_LENGTH,
      ),
      locale: await requireLocale(tx, id, locale, [title]),
      titleTranslations: {},
      themeId: theme?.id ?? null,
    };
  if (!theme) return refuseInput("VALUE_MISSING", "title", "Send a title, a theme or `titleFromId`.");
  return { title: theme.title, locale: null, titleTranslations: theme.titleTranslations, themeId: theme.id };
}

async function requirePublishedTheme(tx: Transaction, conferenceId: string, id: string): Promise<Theme> {
  const theme = await tx.findOneBy(Theme, { id });
  const published = { conferenceId, publishedAt: Not(IsNull()) };
  return theme && (await tx.existsBy(Consultation, { ...published, id: theme.consultationId }))
    ? theme
    : refuseInput("VALUE_UNKNOWN", "themeId", "This is not a published theme of a consultation of this conference.");
}

/** Returns a topic that the table of this plenary shows. */
async function findTopic(tx: Transaction, id: string, plenaryId: string): Promise<ReportedTopic> {
  const topic = await findIn(tx, reportedTopicById, id);
  const report = topic && (await findIn(tx, reportById, topic.reportId));
  if (!topic || report?.plenaryId !== plenaryId) return refuse(new NotFound());
  if (!report.isCurrent) refuseState("STALE_VERSION", "REPLACED", "The round table has reported again meanwhile.");
  return topic;
}

async function place(tx: Transaction, { id, reportId }: ReportedTopic, rowId: string | null): Promise<void> {
  const other = rowId && (await tx.findOneBy(ReportedTopic, { reportId, rowId }));
  if (other) refuseState("ROW_HAS_REGION", "FULL", "The row has another topic of this report already.", [other]);
  await tx.update(ReportedTopic, { id }, { rowId });
}
