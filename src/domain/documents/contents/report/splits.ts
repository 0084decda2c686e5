import { type Block, optionalBlock } from "../../document.js";
import type { Wording } from "../../wording.js";
import { withMachineTitle } from "../priorities.js";
import { section } from "./layout.rules.js";
import { bodyOf, isInMasthead, itemHeading, type Meeting, type PriorityTable } from "./meeting-data.js";

/** As on the screens. Lower ranks stand under their regions. */
const LAST_RANK = 5;

/** When the plenary split, what the regions were asked, and their priorities together. */
export function splitBlocks(meeting: Meeting, wording: Wording): Block[] {
  const { summaryRecord, priorityTables } = meeting;
  const tableOn = (position: number | undefined): PriorityTable[] =>
    priorityTables.filter(({ agendaItem }) => agendaItem?.position === position);
  const ofItems = summaryRecord.sections.flatMap(({ agendaItem: item, splitSentences }) => {
    if (!item) return [];
    const blocks = [
      ...splitSentences.map(({ text }): Block => ({ kind: "paragraph", text })),
      ...tableOn(item.position).flatMap((table) => [
        ...questionBlocks(table, meeting, wording),
        ...jointBlocks(table, wording),
      ]),
    ];
    return [...optionalBlock("subheading", blocks.length > 0 && itemHeading(item, meeting, wording)), ...blocks];
  });
  const outsideSplits = tableOn(undefined).flatMap((table) => jointBlocks(table, wording));
  return section("heading", wording.text("split.title"), [...outsideSplits, ...ofItems]);
}

/** Whether the regions of a split were all asked the same. Otherwise each question stands under its region. */
export const hasOneQuestion = ({ agendaItem, reports }: PriorityTable): boolean =>
  agendaItem !== null && reports.every(({ question }) => question === reports[0]!.question);

function questionBlocks(table: PriorityTable, meeting: Meeting, wording: Wording): Block[] {
  const { question } = table.reports[0]!;
  const isNew = hasOneQuestion(table) && question !== table.agendaItem?.title && !isInMasthead(question, meeting);
  return optionalBlock("paragraph", isNew && wording.text("report.question", { question }));
}

/** The most named priorities, and all that several regions share. */
function jointBlocks({ reports, rows: all }: PriorityTable, wording: Wording): Block[] {
  if (reports.length < 2) return [];
  const rows = all.flatMap((row) => {
    const names = reports.flatMap((report, index) => {
      const cell = row.cells[index];
      return cell && (cell.count > 0 || report.isBySupport) ? bodyOf(report).name : [];
    });
    const rank = all.filter(({ total }) => total > row.total).length + 1;
    const isLeading = row.total > 0 && rank <= LAST_RANK;
    if (row.title === "" || (!isLeading && names.length < 2)) return [];
    const [shownRank, total] = row.total > 0 ? [String(rank), String(row.total)] : ["–", "–"];
    return [[shownRank, withMachineTitle(row, wording), wording.list([...new Set(names)]), total]];
  });
  const keys = ["breakout.rank", "report.joint", "report.regions", "breakout.namedBy"] as const;
  const header = keys.map((key) => wording.text(key));
  const hasOtherWords = all.some(({ cells }) => new Set(cells.flatMap((cell) => cell?.title ?? [])).size > 1);
  const note = optionalBlock("small", hasOtherWords && wording.text("report.joined"));
  return rows.length > 0 ? [{ kind: "table", widths: [10, 48, 26, 16], header, rows }, ...note] : [];
}
