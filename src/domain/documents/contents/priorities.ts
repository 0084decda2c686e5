import { parse } from "graphql";
import { NotFound } from "../../../platform/graphql/domain-errors.js";
import type { Locale } from "../../../platform/graphql/locale.js";
import { refuse } from "../../../platform/kernel/refusal.js";
import { type Block, type Document, optionalBlock } from "../document.js";
import { reportSentence } from "../report-sentence.js";
import { Wording } from "../wording.js";
import { pagesOf, type Query, referenceOf, ROUND_TABLE, type RoundTableData, roundTableReferenceOf } from "./query.js";
import { type Translated, TRANSLATION_COLUMNS, translationCells, withTranslation } from "./translated-words.js";

/** More regions continue in a further table, because the page is too narrow. */
const REGIONS_IN_TABLE = 5;

/** The plenary's tables of topics by region. */
export async function readPriorities(query: Query, locale: Locale): Promise<Document> {
  const plenary = await query<RoundTable>(PRIORITIES);
  if (plenary.kind !== "PLENARY") refuse(new NotFound());
  const { priorityTables: tables } = plenary;
  const wording = new Wording(locale, plenary.conference.timeZone);
  const blocks: Block[] = [
    ...optionalBlock("small", plenary.state !== "CLOSED" && wording.text("record.provisional")),
    ...optionalBlock("small", tables.length === 0 && wording.text("priorities.none")),
    ...tables.flatMap((table) => priorityTableBlocks(table, wording)),
  ];
  const symbol = `${roundTableReferenceOf(plenary)}/PRI`;
  return {
    reference: referenceOf(plenary.conference),
    pages: pagesOf(wording, { title: wording.text("priorities.title"), symbol }, plenary, blocks),
    data: {
      columns: [
        "subject",
        "total",
        "region",
        "question",
        "topic",
        "rank",
        "count",
        "answer_count",
        ...TRANSLATION_COLUMNS.split(" "),
      ],
      rows: tables.flatMap((table) =>
        filledRows(table).flatMap(({ title: subject, machineTitle, total, cells }) =>
          table.reports.flatMap(({ name: region, question, answerCount }, index) => {
            const cell = cells[index];
            const translation = translationCells(byMachine(machineTitle));
            return cell
              ? [{ subject, total, region, question, ...cell, answer_count: answerCount, ...translation }]
              : [];
          }),
        ),
      ),
    },
  };
}

function priorityTableBlocks(table: PriorityTable, wording: Wording): Block[] {
  const { reports, agendaItem: item } = table;
  const heading = item && wording.text("record.item", { number: item.position, title: item.title });
  const blocks: Block[] = [
    ...optionalBlock("subheading", heading),
    ...reports.map((report, index): Block => ({
      kind: "paragraph",
      text: reportSentence(
        wording,
        report,
        table.rows.map(({ cells }) => cells[index]),
      ),
    })),
    { kind: "small", text: wording.text("priorities.legend") },
  ];
  for (let first = 0; first < reports.length; first += REGIONS_IN_TABLE)
    blocks.push(tableOf(wording, { ...table, rows: filledRows(table) }, first));
  return blocks;
}

const filledRows = ({ rows }: PriorityTable): PriorityTable["rows"] =>
  rows.filter(({ cells }) => cells.some((cell) => cell !== null));

const byMachine = (text: string | null): Translated => ({ translations: text ? [{ text, isByMachine: true }] : [] });

export const withMachineTitle = (
  { title, machineTitle }: { readonly title: string; readonly machineTitle: string | null },
  wording: Wording,
): string => withTranslation(title, byMachine(machineTitle), wording);

function tableOf(wording: Wording, { reports, rows }: PriorityTable, first: number): Block {
  const shown = reports.slice(first, first + REGIONS_IN_TABLE);
  return {
    kind: "table",
    widths: [23, ...shown.map(() => 65 / shown.length), 12],
    header: [wording.text("priorities.topic"), ...shown.map(({ name }) => name), wording.text("priorities.total")],
    rows: rows.map(({ title, machineTitle, cells, total }) => [
      withMachineTitle({ title, machineTitle }, wording),
      ...cells.slice(first, first + REGIONS_IN_TABLE).map((cell, index) => cellText(cell, shown[index]!.isBySupport)),
      String(total),
    ]),
  };
}

function cellText(cell: Cell | null, isBySupport: boolean): string {
  if (!cell) return "–";
  if (isBySupport) return String(cell.rank);
  return cell.count > 0 ? `${cell.rank} (${cell.count})` : "(0)";
}

const PRIORITY_TABLES = `priorityTables {
  agendaItem { position title(locale: $locale) }
  reports { name(locale: $locale) question(locale: $locale) answerCount isBySupport }
  rows { title(locale: $locale) machineTitle(locale: $locale) total cells { topic: title(locale: $locale) rank count } }
}`;

const PRIORITIES = parse(`query ($id: ID!, $locale: Locale!) {
  roundTable(id: $id) { kind ${ROUND_TABLE} ${PRIORITY_TABLES} }
}`);

interface RoundTable extends RoundTableData {
  kind: string;
  priorityTables: PriorityTable[];
}

interface PriorityTable {
  agendaItem: { position: number; title: string } | null;
  reports: { name: string; question: string; answerCount: number; isBySupport: boolean }[];
  rows: {
    title: string;
    machineTitle: string | null;
    total: number;
    cells: (Cell | null)[];
  }[];
}

interface Cell {
  topic: string;
  rank: number;
  count: number;
}
