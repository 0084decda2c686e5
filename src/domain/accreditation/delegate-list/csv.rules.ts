import { contentOf } from "./list-terms.rules.js";
import { LINES_ABOVE, MOST_LINES, type TableRow, TOO_LARGE } from "./table.rules.js";

/** The separators that spreadsheets write, the most common first. */
const SEPARATORS = [",", ";", "\t", "|"];
/** How many characters are read with each separator to find the right one. */
const SAMPLE_LENGTH = 20_000;

/** Returns the lines with values of a CSV file, as spreadsheets save it or people type it. Returns a sentence if there are too many. */
export function readCsv(text: string): TableRow[] | string {
  // Excel writes and understands a first line such as sep=; and does not show it.
  const [, named, content] = /^\uFEFF*(?:"?sep=(.)"?[^\n\r]*(?:\r\n|\n|\r))?([^]*)$/i.exec(text)!;
  const separator = named ?? separatorOf(content!.replace(/^[\s,;|]*[\r\n]/, "").slice(0, SAMPLE_LENGTH));
  const rows = readRows(content!, separator, MOST_LINES + 1);
  return rows.length > MOST_LINES ? TOO_LARGE : rows;
}

/** Returns the separator with which the first lines have most known headings, then most further cells after their first. */
function separatorOf(text: string): string {
  const scores = SEPARATORS.map((separator) => {
    const rows = readRows(text, separator, LINES_ABOVE).map(({ cells }) => cells.filter(Boolean));
    const known = rows.map((cells) => cells.filter((cell) => contentOf(cell) !== null).length);
    return Math.max(0, ...known) * 1_000_000 + rows.flat().length - rows.length;
  });
  return SEPARATORS[scores.indexOf(Math.max(...scores))]!;
}

/**
 * Returns the first `most` lines with values. A quote opens a cell only if its partner ends the cell. So a stray quote
 * cannot swallow the people below it, and neither can ditto marks, which are followed by the separator.
 */
function readRows(text: string, separator: string, most: number): TableRow[] {
  const mark = `\\u${separator.charCodeAt(0).toString(16).padStart(4, "0")}`;
  const quoted = ` *"(?!${mark}[^"]*[\\r\\n])([^"]*(?:""[^"]*)*)" *`;
  const cell = new RegExp(`(?:${quoted}|([^${mark}\\r\\n]*))(${mark}|\\r\\n?|\\n|$)`, "y");
  const rows: TableRow[] = [];
  let cells: string[] = [];
  for (let number = 1; rows.length < most;) {
    const [, inQuotes, plain, end] = cell.exec(text)!;
    cells.push((inQuotes?.replaceAll('""', '"') ?? withoutStrayQuote(plain!)).trim());
    if (end === separator) continue;
    if (cells.some(Boolean)) rows.push({ number, cells });
    if (end === "") break;
    cells = [];
    number += 1;
  }
  return rows;
}

function withoutStrayQuote(cell: string): string {
  const isAlone = cell.includes('"') && cell.indexOf('"') === cell.lastIndexOf('"');
  return isAlone ? cell.trim().replace(/^"(?=.)|(?<=.)"$/, "") : cell;
}
