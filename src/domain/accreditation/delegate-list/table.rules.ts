import { normalizeText } from "../../../platform/kernel/text.js";
import { contentOf, functionOf } from "./list-terms.rules.js";
import { listProblem, type ListProblem } from "./list-problem.rules.js";

/** The heading is searched in this many lines. Titles and notes can stand above it. */
export const LINES_ABOVE = 30;
/** Lines with values. Besides people, a list has titles, countries and repeated headings. */
export const MOST_LINES = 10_000;
const MOST_COLUMNS = 100;
export const TOO_LARGE = listProblem(
  "TOO_LARGE",
  `The list is too large. It can have ${MOST_LINES} lines and ${MOST_COLUMNS} columns with values.`,
  MOST_LINES,
  MOST_COLUMNS,
);
export const EMPTY = listProblem("EMPTY", "The list is empty.");
export const NO_PEOPLE = listProblem("NO_PEOPLE", "The list has headings, but no people.");

/** A line of a spreadsheet. */
export interface TableRow {
  /** The number that the spreadsheet shows next to the line. */
  readonly number: number;
  readonly cells: readonly string[];
}

export interface Table {
  /** The lines above the headings. */
  readonly titles: readonly TableRow[];
  /** The headings of the columns; null if the table has none. */
  readonly headings: readonly string[] | null;
  readonly rows: readonly TableRow[];
}

/**
 * Finds the headings and the people in the lines of a CSV file or a sheet. Returns a problem if there are none, or if
 * somebody would be lost. `isValue` tells values from headings, in case no heading is known.
 */
export function findTable(lines: readonly TableRow[], isValue: (cell: string) => boolean): Table | ListProblem {
  if (lines.length > MOST_LINES || filledColumns(lines).length > MOST_COLUMNS) return TOO_LARGE;
  const rows = lines
    .map(({ number, cells }) => ({ number, cells: cells.slice(0, cells.findLastIndex(Boolean) + 1).map(cleanCell) }))
    .filter(({ cells }) => cells.some(Boolean));
  const top = rows.slice(0, LINES_ABOVE).map(({ cells }) => cells.filter(Boolean));
  // The function “Delegate” is also a known heading, so one known heading is not enough in a line with values.
  const known = top.map((cells) => {
    const count = cells.length > 1 ? cells.filter((cell) => contentOf(cell) !== null).length : 0;
    return (count >= 2 && mainHeadings(cells, isValue).length > 0) || !cells.some(isValue) ? count : 0;
  });
  const most = Math.max(0, ...known);
  const firstWide = top.findIndex((cells) => cells.length > 1);
  const first = most > 0 ? known.indexOf(most) : Math.max(0, firstWide);
  const found = rows[first];
  if (!found) return EMPTY;
  if (most === 0 && top[first]!.some(isValue))
    return { titles: rows.slice(0, first), headings: null, rows: rows.slice(first) };
  return tableWith(found, rows, isValue);
}

/** Lists repeat their headings on each page or for late registrations. That is one table if the columns stay in place. */
function tableWith(
  found: TableRow,
  rows: readonly TableRow[],
  isValue: (cell: string) => boolean,
): Table | ListProblem {
  const headingLines = rows.filter(
    (row) => row.cells.join("\n") === found.cells.join("\n") || isHeadings(row, isValue),
  );
  const repeated = new Set(headingLines.filter((row) => hasColumnsOf(found, row)));
  const first = rows.findIndex((row) => repeated.has(row));
  // Headings can take two lines.
  const own = rows.slice(Math.max(0, first - 1), first + 2);
  const other = headingLines.find((row) => !repeated.has(row) && !own.includes(row));
  if (other) {
    const [one, two] = [other.number, found.number].sort((a, b) => a - b);
    return listProblem(
      "DIFFERENT_HEADINGS",
      `Lines ${one} and ${two} have different headings. Give both tables the same columns, or import them one by one.`,
      one!,
      two!,
    );
  }
  const titles = rows.slice(0, first);
  const lost = titles.find((row) => isPerson(row, found, isValue));
  if (lost)
    return listProblem(
      "PERSON_ABOVE_HEADINGS",
      `Line ${lost.number} seems to name a person, but the headings are in line ${rows[first]!.number}. Move it below them, or remove it.`,
      lost.number,
      rows[first]!.number,
    );
  const people = rows.slice(first).filter((row) => !repeated.has(row));
  return people.length === 0 ? NO_PEOPLE : { titles, headings: found.cells.map(oneLine), rows: people };
}

/** Returns the headings of columns that are read, without those that can be values, such as “Delegate”. */
function mainHeadings(cells: readonly string[], isValue: (cell: string) => boolean): string[] {
  return cells.filter((cell) => (contentOf(cell) ?? "OTHER") !== "OTHER" && !isValue(cell));
}

/** The labels of a form, such as “Name:”, are no headings. */
function isHeadings({ cells }: TableRow, isValue: (cell: string) => boolean): boolean {
  const texts = cells.filter((cell) => cell !== "" && !cell.endsWith(":"));
  if (texts.some((cell) => isValue(cell) && contentOf(cell) === null)) return false;
  return new Set(mainHeadings(texts, isValue)).size >= 2;
}

function hasColumnsOf(headings: TableRow, { cells }: TableRow): boolean {
  const meaning = (heading: string): string => contentOf(heading) ?? heading;
  return cells.every((cell, index) => cell === "" || meaning(cell) === meaning(headings.cells[index] ?? ""));
}

/** Whether a line has what may be a name, next to a function or to a country in the column of countries. */
function isPerson({ cells }: TableRow, headings: TableRow, isValue: (cell: string) => boolean): boolean {
  const isName = (cell: string): boolean => /^\p{L}[^\p{Nd}:]*$/u.test(cell) && !isValue(cell) && !contentOf(cell);
  const isPlace = (cell: string, index: number): boolean =>
    functionOf(cell) !== null || (contentOf(headings.cells[index] ?? "") === "DELEGATION" && isValue(cell));
  return cells.some(isName) && cells.some(isPlace);
}

/** Returns the indexes of the columns that have values, in ascending order. */
export function filledColumns(rows: readonly Pick<TableRow, "cells">[]): number[] {
  const indexes = new Set<number>();
  for (const { cells } of rows) cells.forEach((cell, index) => cell !== "" && indexes.add(index));
  return [...indexes].sort((one, other) => one - other);
}

export const oneLine = (cell: string): string => cell.replaceAll("\n", " ");

/** Line breaks stay, because they can separate several people in one cell. */
function cleanCell(cell: string): string {
  if (/^[!-~]*$/.test(cell)) return cell;
  return normalizeText(cell).replace(/\s+/g, (space) => (space.includes("\n") ? "\n" : " "));
}
