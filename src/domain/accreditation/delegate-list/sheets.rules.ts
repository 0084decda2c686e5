import type { Nameable } from "../find-delegations.rules.js";
import type { DelegationSearch } from "./country-lines.rules.js";
import { contentOf } from "./list-terms.rules.js";
import { EMPTY, findTable, NO_PEOPLE, type Table, type TableRow } from "./table.rules.js";
import { inSheet, isListProblem, listProblem, type ListProblem } from "./list-problem.rules.js";

/** A sheet of a workbook, with its lines that have values. */
export interface Sheet {
  readonly name: string;
  readonly isHidden: boolean;
  readonly rows: readonly TableRow[];
}

export interface ListSheet extends Omit<Sheet, "rows"> {
  /** Null: the user must say whether the sheet is read. */
  readonly isRead: boolean | null;
}

export interface SheetTable extends Table {
  /** The name of the sheet; null for a CSV file. */
  readonly sheet: string | null;
}

interface ChosenSheets {
  readonly sheets: readonly ListSheet[];
  /** The tables to read; none while the user must choose. */
  readonly tables: readonly SheetTable[];
}

/**
 * Chooses the sheets to read, unless the user has `chosen` them. Several lists are a question, because one of them can be
 * last year's or a waiting list. Sheets that are named after countries are not. Returns a problem if there is no list.
 */
export function chooseSheets(
  workbook: readonly Sheet[],
  chosen: readonly string[] | null | undefined,
  search: DelegationSearch<Nameable>,
): ChosenSheets | ListProblem {
  const all = workbook
    .filter(({ rows }) => rows.length > 0)
    .map(({ name, isHidden, rows }) => ({ name, isHidden, table: findTable(rows, search.isValue) }));
  const unknown = chosen?.find((name) => !all.some((sheet) => sheet.name === name));
  if (unknown !== undefined) {
    const sheet = unknown.slice(0, 100);
    return { ...listProblem("UNKNOWN_SHEET", `The workbook has no sheet “${sheet}” with values.`), sheet };
  }
  const visible = all.filter(({ isHidden }) => !isHidden);
  const lists = visible.filter(({ name, table }) =>
    isListProblem(table) ? table !== EMPTY && table !== NO_PEOPLE : hasNames(table) || search.isCountry(name),
  );
  const read = chosen ? all.filter(({ name }) => chosen.includes(name)) : lists.length > 0 ? lists : visible;
  if (all.length === 0) return EMPTY;
  const isCertain = Boolean(chosen) || read.length === 1 || read.every(({ name }) => search.isCountry(name));
  const sheets = all.map((sheet) => ({
    name: sheet.name,
    isHidden: sheet.isHidden,
    isRead: read.length === 0 || (read.includes(sheet) && !isCertain) ? null : read.includes(sheet),
  }));
  const tables: SheetTable[] = [];
  for (const { name, table } of isCertain ? read : []) {
    if (isListProblem(table)) return all.length > 1 ? inSheet(name, table) : table;
    tables.push({ ...table, sheet: name });
  }
  return { sheets, tables };
}

function hasNames({ headings }: Table): boolean {
  return headings?.some((heading) => contentOf(heading)?.endsWith("NAME")) ?? false;
}
