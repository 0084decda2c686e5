import { contentOf } from "./list-terms.rules.js";
import { LINES_ABOVE, MOST_LINES, type TableRow, TOO_LARGE } from "./table.rules.js";
import type { ListProblem } from "./list-problem.rules.js";

/** The separators that spreadsheets write, the most common first. */
const SEPARATORS = [",", ";", "\t", "|"];
/** How many characters are read with each separator to find the right one. */
const SAMPLE_LENGTH = 20_000;

/** Returns the lines with values of a CSV file, as spreadsheets save it or people type it. Returns a problem if there are too many. */
export function readCsv(text: string): TableRow[] | ListProblem {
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
 * cannot swallow the people below it, and neither can ditto marks, which are followed by the separator. Two quotes with a
 * line of the table between them are stray too.
 */
function readRows(text: string, separator: string, most: number): TableRow[] {
  const mark = `\\u${separator.charCodeAt(0).toString(16).padStart(4, "0")}`;
  const quoted = ` *"(?!${mark}[^"]*[\\r\\n])([^"]*(?:""[^"]*)*)" *`;
  const [unquoted, ending] = [`([^${mark}\\r\\n]*)`, `(${mark}|\\r\\n?|\\n|$)`];
  const cell = new RegExp(`(?:${quoted}|${unquoted})${ending}`, "y");
  const plainCell = new RegExp(unquoted + ending, "y");
  const rows: TableRow[] = [];
  let cells: string[] = [];
  let widest = 0;
  for (let number = 1; rows.length < most;) {
    plainCell.lastIndex = cell.lastIndex;
    let [, inQuotes, plain, end]: (string | undefined)[] = cell.exec(text)!;
    // The separators in a line of the table. A line that ends here shows them itself.
    const usual = end === separator ? Math.max(widest, cells.length + 1) : cells.length || widest;
    if (inQuotes !== undefined && hasLineWith(usual, separator, inQuotes)) {
      inQuotes = undefined;
      [, plain, end] = plainCell.exec(text)!;
      cell.lastIndex = plainCell.lastIndex;
    }
    cells.push((inQuotes?.replaceAll('""', '"') ?? withoutStrayQuote(plain!)).trim());
    if (end === separator) continue;
    if (cells.some(Boolean)) rows.push({ number, cells });
    if (end === "") break;
    widest = Math.max(widest, cells.length - 1);
    cells = [];
    number += 1;
  }
  return rows;
}

/** Whether a line of a cell, after its first, has at least `count` separators. */
function hasLineWith(count: number, separator: string, cell: string): boolean {
  const [, ...lines] = cell.split(/[\r\n]+/);
  return count > 0 && lines.some((line) => line.split(separator, count + 1).length > count);
}

function withoutStrayQuote(cell: string): string {
  const isAlone = cell.includes('"') && cell.indexOf('"') === cell.lastIndexOf('"');
  return isAlone ? cell.trim().replace(/^"(?=.)|(?<=.)"$/, "") : cell;
}
