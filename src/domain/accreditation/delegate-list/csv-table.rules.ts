import { CsvError, type Options, parse } from "csv-parse/sync";
import { normalizeText } from "../../../platform/kernel/text.js";
import { contentOf } from "./list-terms.rules.js";

/** The separators that spreadsheets write, the most common first. */
const SEPARATORS = [",", ";", "\t", "|"];
/** The heading is searched in this many lines. Titles and notes can stand above it. */
const LINES_ABOVE = 30;

const MOST_LINES = 5_000;
const MOST_COLUMNS = 100;
/** How many characters are read with each separator to find the right one. */
const SAMPLE_LENGTH = 20_000;

/** A line of a spreadsheet. */
export interface TableRow {
  /** The number that the spreadsheet shows next to the line. */
  readonly number: number;
  readonly cells: readonly string[];
}

export interface Table {
  /** The headings of the columns; null if the table has none. */
  readonly headings: readonly string[] | null;
  readonly rows: readonly TableRow[];
}

/**
 * Reads the text of a CSV file as spreadsheets save it: any separator, lines above the headings, empty lines. Returns a
 * sentence if the text cannot be read. `isValue` tells values from headings, in case no heading is known.
 */
export function readTable(text: string, isValue: (cell: string) => boolean): Table | string {
  // Excel writes and understands a first line such as sep=; and does not show it.
  const [, named, content] = /^\uFEFF?(?:"?sep=(.)"?[^\n\r]*(?:\r\n|\n|\r))?([^]*)$/i.exec(text)!;
  try {
    const separator = named ?? separatorOf(content!.slice(0, SAMPLE_LENGTH));
    const records = readRecords(withoutEmptyEnd(content!, separator), separator, { to: MOST_LINES + 1 });
    if (records.length > MOST_LINES || records.some((cells) => cells.length > MOST_COLUMNS && cells.some(Boolean)))
      return `The list is too large. It can have ${MOST_LINES} lines and ${MOST_COLUMNS} columns.`;
    const rows = records.map(toRow).filter(isFilled);
    const top = rows.slice(0, LINES_ABOVE);
    // The function “Delegate” is also a known heading, so one known heading is not enough in a line with values.
    const known = top.map((row) => {
      const count = hasSeveralCells(row) ? knownHeadings(row) : 0;
      return count >= 2 || !row.cells.some(isValue) ? count : 0;
    });
    const most = Math.max(0, ...known);
    const first = most > 0 ? known.indexOf(most) : Math.max(0, top.findIndex(hasSeveralCells));
    const found = rows[first];
    if (!found) return "The list is empty.";
    if (most === 0 && found.cells.some(isValue)) return { headings: null, rows: rows.slice(first) };
    // Lists for printing repeat the headings on each page.
    const people = rows.slice(first + 1).filter((row) => row.cells.join("\n") !== found.cells.join("\n"));
    return people.length > 0 ? { headings: found.cells, rows: people } : "The list has headings, but no people.";
  } catch (error) {
    if (error instanceof CsvError) return `This text is not a readable CSV file: ${error.message}.`;
    throw error;
  }
}

/** Returns the separator with which the first lines have most known headings, then most cells. */
function separatorOf(text: string): string {
  const scores = SEPARATORS.map((separator) => {
    // With a wrong separator, quotes can be in wrong places.
    const rows = readRecords(text, separator, { to: LINES_ABOVE, skip_records_with_error: true }).map(toRow);
    const cells = rows.reduce((sum, row) => sum + row.cells.length, 0);
    return Math.max(0, ...rows.map(knownHeadings)) * 1_000_000 + cells;
  });
  return SEPARATORS[scores.indexOf(Math.max(...scores))]!;
}

/** Spreadsheets also save the empty lines below a table if they have a format. These do not count as lines of the list. */
function withoutEmptyEnd(text: string, separator: string): string {
  let end = text.length;
  for (let at = end - 1; at >= 0 && `${separator} \t\r\n`.includes(text[at]!); at -= 1)
    if ("\r\n".includes(text[at]!)) end = at;
  return text.slice(0, end);
}

function readRecords(text: string, separator: string, options: Options): string[][] {
  return parse(text, {
    delimiter: separator,
    record_delimiter: ["\r\n", "\n", "\r"],
    relax_column_count: true,
    relax_quotes: true,
    trim: true,
    ...options,
  });
}

const toRow = (cells: readonly string[], index: number): TableRow => ({
  number: index + 1,
  cells: cells.map(cleanCell),
});

/** A name can contain line breaks and no-break spaces. */
function cleanCell(cell: string): string {
  return normalizeText(cell).replace(/\s+/g, " ");
}

const isFilled = ({ cells }: TableRow): boolean => cells.some((cell) => cell !== "");
const hasSeveralCells = ({ cells }: TableRow): boolean => cells.filter((cell) => cell !== "").length > 1;
const knownHeadings = ({ cells }: TableRow): number => cells.filter((cell) => contentOf(cell) !== null).length;
