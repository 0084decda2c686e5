import Papa from "papaparse";
import { type TextFault, textFault } from "../../../platform/kernel/text.js";
import { contentOf } from "./list-terms.rules.js";
import { LINES_ABOVE, MOST_LINES, type TableRow } from "./table.rules.js";

/** The separators that spreadsheets write, the most common first. */
const SEPARATORS = [",", ";", "\t", "|"];
/** How many characters are read with each separator to find the right one. */
const SAMPLE_LENGTH = 20_000;

const NOT_CLOSED =
  'a cell begins with a quotation mark (") but does not end with one. Remove the mark, or save the list as .xlsx.';
const JOINS_LINES =
  'a cell begins with a quotation mark (") and goes on in the next line, which looks like another person. Write out a ditto mark. If it really is one cell, save the list as .xlsx.';

interface CsvRow extends TableRow {
  /** What is wrong with its quotes, and what to do; null if nothing is. */
  readonly fault: string | null;
}

/**
 * Returns the lines with values of a CSV file, and stops at one more than a list may have. Throws `CsvRefused` for U+0000,
 * and for a quote that could hide the people below it.
 */
export function readCsv(file: string): TableRow[] {
  const fault = file.includes("\0") && textFault(file, Infinity);
  if (fault) throw new CsvRefused(`${fault.sentence.en} Save the list as .xlsx or “CSV UTF-8”.`, fault);
  // Excel writes and understands a first line such as sep=; and does not show it.
  const [, named, text] = /^\uFEFF*(?:"?sep=([,;\t|])"?[^\n]*\n)?([^]*)$/i.exec(file.replace(/\r\n?/g, "\n"))!;
  const separator = named ?? separatorOf(text!.replace(/^[\s,;|]*\n/, "").slice(0, SAMPLE_LENGTH));
  const rows = readRows(text!, separator, MOST_LINES + 1);
  const wrong = rows.find((row) => row.fault !== null);
  if (!wrong) return rows;
  throw new CsvRefused(`In line ${wrong.number}, ${wrong.fault}`, { character: "U+0022", line: wrong.number });
}

/** It is no domain error, because the process that reads workbooks loads this file, and should not load GraphQL. */
export class CsvRefused extends Error {
  constructor(
    message: string,
    readonly place: Pick<TextFault, "character" | "line" | "column">,
  ) {
    super(message);
  }
}

/**
 * Returns the separator with which the first lines have most known headings, then most further cells after their first. The
 * library's own choice needs lines of equal length, which titles and countries above their people do not have.
 */
function separatorOf(text: string): string {
  const scores = SEPARATORS.map((separator) => {
    const rows = readRows(text, separator, LINES_ABOVE).map(({ cells }) => cells.filter(Boolean));
    const known = rows.map((cells) => cells.filter((cell) => contentOf(cell) !== null).length);
    return Math.max(0, ...known) * 1_000_000 + rows.flat().length - rows.length;
  });
  return SEPARATORS[scores.indexOf(Math.max(...scores))]!;
}

/** Returns the first `most` lines with values. */
function readRows(text: string, separator: string, most: number): CsvRow[] {
  const rows: CsvRow[] = [];
  let number = 0;
  // People type a space after the separator, but the library sees a quote only at the very start of a cell.
  const tight = text.replace(new RegExp(`(?<=^|[${separator}\n]) +(?="[^"]|""(?:[${separator}\n]|$))`, "g"), "");
  Papa.parse<string[]>(tight, {
    delimiter: separator,
    newline: "\n",
    step({ data, errors }, parser) {
      number += 1;
      const width = data.length > 1 ? data.length : (rows.at(-1)?.cells.length ?? 1);
      const joinsLines = data.some((cell, index) => hasLine(cell, index, width, separator));
      const fault = errors.length > 0 ? NOT_CLOSED : joinsLines ? JOINS_LINES : null;
      const cells = data.map((cell) => cell.trim());
      if (fault || cells.some(Boolean)) rows.push({ number, cells, fault });
      if (rows.length === most) parser.abort();
    },
  });
  return rows;
}

/**
 * Whether a cell contains a line of the table. Two ditto marks or stray quotes in one column are valid CSV, but their cell then
 * has the rest of one line and the start of another.
 */
function hasLine(cell: string, index: number, width: number, separator: string): boolean {
  const end = cell.indexOf("\n");
  if (end < 0 || width === 1) return false;
  // A ditto mark is all that its cell has, however many cells its line leaves out.
  if (cell.includes(separator) && [separator, "\n"].includes(/^ *([^])/.exec(cell)![1]!)) return true;
  return cell.split(separator).length >= width && cell.slice(end).split(separator).length > index;
}
