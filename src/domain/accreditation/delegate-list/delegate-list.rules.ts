import type { Nameable } from "../find-delegations.rules.js";
import { cellsWith, columnProblem, columnsOf, type ListColumn } from "./columns.rules.js";
import { countryLineIn, DelegationSearch } from "./country-lines.rules.js";
import { readCsv } from "./csv.rules.js";
import type { ColumnContent } from "./list-terms.rules.js";
import { type ListedPeople, readPeople, type Section, type TermAnswers } from "./people.rules.js";
import { chooseSheets, type ListSheet, type Sheet, type SheetTable } from "./sheets.rules.js";
import { findTable, MOST_LINES, TOO_LARGE } from "./table.rules.js";
import { inSheet, isListProblem, listProblem, type ListProblem } from "./list-problem.rules.js";

/** What the user has answered so far. */
export interface ListAnswers extends TermAnswers {
  /** By the number of the column, from 1. */
  readonly columns: ReadonlyMap<number, ColumnContent>;
  /** The names of the sheets to read. */
  readonly sheets?: readonly string[] | null;
}

export interface ListReading<Delegation> {
  readonly sheets: readonly ListSheet[];
  readonly columns: readonly ListColumn[];
  /** Null until the sheets and the content of every column are known. */
  readonly people: ListedPeople<Delegation> | null;
}

/**
 * Reads a list of delegates from the text of a CSV file or the sheets of a workbook. It never guesses: what it does not know
 * for certain becomes a question, because a wrong function or country would give somebody a vote. Returns a problem if
 * there is no list.
 */
export function readDelegateList<Delegation extends Nameable>(
  file: string | readonly Sheet[],
  delegations: readonly Delegation[],
  answers: ListAnswers,
): ListReading<Delegation> | ListProblem {
  const search = new DelegationSearch(delegations);
  const found = typeof file === "string" ? tableOfCsv(file, search) : chooseSheets(file, answers.sheets, search);
  if (isListProblem(found)) return found;
  const { sheets, tables } = found;
  if (tables.length === 0) return { sheets, columns: [], people: null };
  if (tables.reduce((sum, { rows }) => sum + rows.length, 0) > MOST_LINES) return TOO_LARGE;
  const columnsByTable = columnsOfTables(tables, answers, search);
  const columns = [...new Set(columnsByTable.values())].flat();
  if (columns.some(({ content }) => content === null)) return { sheets, columns, people: null };
  const sections = tables.map((table) => sectionOf(table, columnsByTable.get(table)!, search));
  for (const { sheet, rows, columns: own, hasCountryLines } of sections) {
    const startsWithCountry = cellsWith("NAME", own, rows[0]!).some((name) => search.isCountry(name));
    const problem = columnProblem(own, hasCountryLines || startsWithCountry || sheet !== null);
    if (problem) return tables.length > 1 ? inSheet(sheet, problem) : problem;
  }
  const people = readPeople(sections, answers, search);
  const lineCount = sections.reduce((sum, { rows }) => sum + rows.length, 0);
  return people.linesWithoutName.length === lineCount
    ? listProblem("NO_NAMES", "No line has the name of a person.")
    : { sheets, columns, people };
}

function tableOfCsv(text: string, search: DelegationSearch<Nameable>): ReturnType<typeof chooseSheets> {
  const table = findTable(readCsv(text), search.isValue);
  return isListProblem(table) ? table : { sheets: [], tables: [{ ...table, sheet: null }] };
}

/** Sheets with the same headings share their columns, so that each question is asked once. */
function columnsOfTables(
  tables: readonly SheetTable[],
  answers: ListAnswers,
  search: DelegationSearch<Nameable>,
): Map<SheetTable, ListColumn[]> {
  const columnsByTable = new Map<SheetTable, ListColumn[]>();
  let firstNumber = 1;
  for (const alike of Map.groupBy(tables, ({ headings, sheet }) => JSON.stringify(headings ?? sheet)).values()) {
    const table = { headings: alike[0]!.headings, rows: alike.flatMap(({ rows }) => rows) };
    const columns = columnsOf(table, firstNumber, answers.columns, search.isDelegation);
    for (const one of alike) columnsByTable.set(one, columns);
    firstNumber = columns.at(-1)!.number + 1;
  }
  return columnsByTable;
}

/** In a list that repeats its headings for each country, the first country stands above the headings. */
function sectionOf(table: SheetTable, columns: readonly ListColumn[], search: DelegationSearch<Nameable>): Section {
  const { sheet, titles } = table;
  const hasCountryColumn = columns.some(({ content }) => content === "DELEGATION");
  const isCountryLine = (row: SheetTable["rows"][number]): boolean => countryLineIn(row, columns, search) !== null;
  const needsTitle = !hasCountryColumn && !(sheet !== null && search.isCountry(sheet));
  const rows = [...(needsTitle ? titles.slice(-1).filter(isCountryLine) : []), ...table.rows];
  return { sheet, titles, rows, columns, hasCountryColumn, hasCountryLines: rows.some(isCountryLine) };
}
