import type { ArrangedRow, PriorityReport, ReportedTopic } from "../reports/priority-report.entity.js";
import type { PriorityRow, PriorityTable } from "./priority-table.types.js";

/** Builds the plenary's table. `topics` has the topics of each report. Rows with equal totals keep their order. */
export function priorityTableOf(
  reports: PriorityReport[],
  topics: readonly (readonly ReportedTopic[])[],
  arranged: readonly ArrangedRow[],
): Omit<PriorityTable, "agendaItemId"> {
  const rows = new Map<string, PriorityRow>();
  const addRow = (
    { id, title, titleTranslations }: ArrangedRow | ReportedTopic,
    themeId: string | null,
  ): PriorityRow => {
    const isArranged = arranged.some((row) => row.id === id);
    const row = { id, title, titleTranslations, themeId, isArranged, cells: reports.map(() => null), total: 0 };
    rows.set(id, row);
    return row;
  };
  for (const row of arranged) addRow(row, row.themeId);
  for (const [column, ofReport] of topics.entries())
    for (const topic of ofReport) {
      const row = rows.get(topic.rowId ?? topic.id) ?? addRow(topic, null);
      row.cells[column] = topic;
      row.total += topic.count;
    }
  return {
    reports,
    rows: [...rows.values()].sort((a, b) => b.total - a.total),
    answerCount: reports.reduce((sum, { answerCount }) => sum + answerCount, 0),
  };
}
