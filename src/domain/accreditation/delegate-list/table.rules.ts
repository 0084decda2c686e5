import { normalizeText } from "../../../platform/kernel/text.js";
import { contentOf } from "./list-terms.rules.js";

/** The heading is searched in this many lines. Titles and notes can stand above it. */
export const LINES_ABOVE = 30;
/** Lines with values. Besides people, a list has titles, countries and repeated headings. */
export const MOST_LINES = 10_000;
const MOST_COLUMNS = 100;
export const TOO_LARGE = `The list is too large. It can have ${MOST_LINES} lines and ${MOST_COLUMNS} columns with values.`;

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
 * Finds the headings and the people in the lines of a CSV file or a sheet. Returns a sentence if there are none. `isValue`
 * tells values from headings, in case no heading is known.
 */
export function findTable(lines: readonly TableRow[], isValue: (cell: string) => boolean): Table | string {
  if (lines.length > MOST_LINES || filledColumns(lines).length > MOST_COLUMNS) return TOO_LARGE;
  const rows = lines
    .map(({ number, cells }) => ({ number, cells: cells.slice(0, cells.findLastIndex(Boolean) + 1).map(cleanCell) }))
    .filter(({ cells }) => cells.some(Boolean));
  const top = rows.slice(0, LINES_ABOVE).map(({ cells }) => cells.filter(Boolean));
  // The function “Delegate” is also a known heading, so one known heading is not enough in a line with values.
  const known = top.map((cells) => {
    const count = cells.length > 1 ? cells.filter((cell) => contentOf(cell) !== null).length : 0;
    return count >= 2 || !cells.some(isValue) ? count : 0;
  });
  const most = Math.max(0, ...known);
  const firstWide = top.findIndex((cells) => cells.length > 1);
  const first = most > 0 ? known.indexOf(most) : Math.max(0, firstWide);
  const found = rows[first];
  if (!found) return "The list is empty.";
  const titles = rows.slice(0, first);
  if (most === 0 && top[first]!.some(isValue)) return { titles, headings: null, rows: rows.slice(first) };
  // Lists for printing repeat the headings on each page.
  const repeated = found.cells.join("\n");
  const people = rows.slice(first + 1).filter((row) => row.cells.join("\n") !== repeated);
  if (people.length === 0) return "The list has headings, but no people.";
  return { titles, headings: found.cells.map(oneLine), rows: people };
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
