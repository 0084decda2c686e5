/** The plenary has one table for each item that was split by region, and one for all other reports. */
import type { Reader } from "../../../platform/database/database.js";
import { columnsOf, toEntity } from "../../../platform/database/prepared-statements.js";
import { groupByKey } from "../../../platform/graphql/context.js";
import { type Loads, rowsBy } from "../../../platform/graphql/row-loaders.js";
import { type AgendaItem, AgendaItemState } from "../../round-table/agenda-items/agenda-item.entity.js";
import { agendaItemById, agendaOf, copiesOfItem } from "../../round-table/round-table.loaders.js";
import { breakoutById, reportById, reportedTopicsOf } from "../breakout.loaders.js";
import { ArrangedRow, PriorityReport } from "../reports/priority-report.entity.js";
import { priorityTableOf } from "./priority-table.rules.js";
import type { PriorityTable } from "./priority-table.types.js";

/** The table of the item under discussion if that was split, and otherwise that of the reports outside splits. */
export async function loadPriorityTable(loads: Loads, plenaryId: string): Promise<PriorityTable> {
  const agenda = await loads.load(agendaOf, plenaryId);
  const current = agenda.find(({ state }) => state === AgendaItemState.UNDER_DISCUSSION);
  return (current && (await loadTableOfItem(loads, current))) ?? loadTableOutsideSplits(loads, plenaryId);
}

/** `id`: that of a report for the table that has it, or that of the plenary for its current table. */
export async function loadTableWith(loads: Loads, id: string): Promise<PriorityTable> {
  const report = await loads.load(reportById, id);
  if (!report) return loadPriorityTable(loads, id);
  const { agendaItemId } = (await loads.load(breakoutById, report.breakoutId))!;
  const { plenaryItemId } = (await loads.load(agendaItemById, agendaItemId))!;
  if (plenaryItemId === null) return loadTableOutsideSplits(loads, report.plenaryId);
  return tableOf(loads, report.plenaryId, await loads.load(reportsOnItem, plenaryItemId), plenaryItemId);
}

/** Null unless the item was split. */
export async function loadTableOfItem(loads: Loads, { id, roundTableId }: AgendaItem): Promise<PriorityTable | null> {
  if ((await loads.load(copiesOfItem, id)).length === 0) return null;
  return tableOf(loads, roundTableId, await loads.load(reportsOnItem, id), id);
}

export async function loadTableOutsideSplits(loads: Loads, plenaryId: string): Promise<PriorityTable> {
  return tableOf(loads, plenaryId, await loads.load(reportsOutsideSplits, plenaryId), null);
}

/** A row without a topic belongs to no table yet, so each of them has it. */
async function tableOf(
  loads: Loads,
  plenaryId: string,
  reports: PriorityReport[],
  agendaItemId: string | null,
): Promise<PriorityTable> {
  const topics = await Promise.all(reports.map(({ id }) => loads.load(reportedTopicsOf, id)));
  const own = new Set(topics.flat().map(({ rowId }) => rowId));
  const empty = new Set((await loads.load(emptyRowsOf, plenaryId)).map(({ id }) => id));
  const rows = (await loads.load(arrangedRowsOf, plenaryId)).filter(({ id }) => own.has(id) || empty.has(id));
  return { ...priorityTableOf(reports, topics, rows), agendaItemId };
}

const SOURCES = `JOIN round_table ON round_table.id = priority_report.round_table_id
  JOIN breakout ON breakout.id = priority_report.breakout_id JOIN agenda_item ON agenda_item.id = breakout.agenda_item_id`;

/** The current reports to each plenary, whatever their table. */
export const reportsTo = rowsBy(PriorityReport, "plenaryId", { where: "is_current", orderBy: "id" });

export const reportsOutsideSplits = rowsBy(PriorityReport, "plenaryId", {
  join: SOURCES,
  where: "is_current AND agenda_item.plenary_item_id IS NULL",
  orderBy: "round_table.code, priority_report.breakout_id",
});

async function reportsOnItem(reader: Reader, itemIds: readonly string[]): Promise<PriorityReport[][]> {
  return reader.read(async (tx) => {
    const rows: { plenary_item_id: string }[] = await tx.query(
      `SELECT ${columnsOf(tx, PriorityReport, "priority_report")}, agenda_item.plenary_item_id FROM priority_report ${SOURCES}
       WHERE agenda_item.plenary_item_id = ANY($1) AND is_current ORDER BY round_table.position`,
      [itemIds],
    );
    const byItem = groupByKey(itemIds, rows, (row) => row.plenary_item_id);
    return byItem.map((own) => own.map((row) => toEntity(tx, PriorityReport, row)));
  });
}

const arrangedRowsOf = rowsBy(ArrangedRow, "roundTableId", { orderBy: "id" });

const emptyRowsOf = rowsBy(ArrangedRow, "roundTableId", {
  where: `NOT EXISTS (SELECT FROM reported_topic t JOIN priority_report r ON r.id = t.report_id
    WHERE t.row_id = arranged_row.id AND r.is_current)`,
  orderBy: "id",
});
