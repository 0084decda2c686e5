import { saysRegion } from "./region-names.rules.js";

/** How a line of a pasted list differs from a plain one. Headings have such marks, but in some lists the countries do. */
export type Mark = "colon" | "emphasis" | "count" | "capitals" | "noBullet" | "firstOfBlock";

export interface Line {
  /** The cells of a spreadsheet or table, also the empty ones. */
  readonly cells: readonly string[];
  /** Without its bullet or number and without the signs of its marks. */
  readonly text: string;
  readonly marks: readonly Mark[];
}

/** Returns the lines of a pasted list that have a letter. */
export function linesOf(list: string): Line[] {
  const rows = list
    .replace(/\p{Cf}/gu, "")
    .replace(/\p{Zs}+/gu, " ")
    .split(/\r\n|[\n\r\v\f\u2028\u2029]/);
  // Otherwise "S. Africa" would be the 19th heading.
  const isLettered = rows.some((row) => /^[ #*]*[AI]\. /.test(row));
  const betweenCells = hasCommaColumns(rows.filter(hasLetter)) ? /,/ : /[\t;؛|]/;
  return rows.flatMap((row, index) => {
    if (!hasLetter(row)) return [];
    const marks: Mark[] = [];
    let text = row.trim();
    const strip = (sign: RegExp, mark?: Mark): boolean => {
      const before = text;
      // The signs at the end of a line would take quadratic time in a very long one, which is no heading anyway.
      if (text.length <= LONGEST_HEADING) text = text.replace(sign, "").trim();
      if (mark && text !== before) marks.push(mark);
      return text !== before;
    };
    strip(EMPHASIS, "emphasis");
    if (!strip(BULLET) && !(isLettered && strip(/^[A-Z]\. /)) && !/^\s/.test(row)) marks.push("noBullet");
    strip(COLON, "colon");
    strip(EMPHASIS, "emphasis");
    strip(COUNT, "count");
    strip(EMPHASIS, "emphasis");
    strip(COLON, "colon");
    if (/^ ?[-=_]{3,} ?$/.test(rows[index + 1] ?? "")) marks.push("emphasis");
    if (/\p{Lu}/u.test(text) && text === text.toUpperCase()) marks.push("capitals");
    if (!hasLetter(rows[index - 1] ?? "")) marks.push("firstOfBlock");
    return { cells: row.split(betweenCells).map((cell) => cell.trim().replace(/^"(.*)"$/, "$1")), text, marks };
  });
}

/** Commas make columns only if every line has the same few. Notes above a header row do not count. */
function hasCommaColumns(rows: readonly string[]): boolean {
  const header = rows.findIndex((row) => row.includes(",") && row.split(",").filter(hasLetter).some(saysRegion));
  const table = rows.slice(Math.max(0, header));
  const commas = new Set(table.map((row) => row.split(",").length - 1));
  return commas.size === 1 && (commas.has(1) || commas.has(2)) && !table.some((row) => row.includes(":"));
}

export const hasLetter = (text: string): boolean => /\p{L}/u.test(text);

const LONGEST_HEADING = 200;
const EMPHASIS = /^(?:#+|[*_=-]{2,}|\*(?=\S)|\[(?=[^\]]*\]$))|(?:[#*_=]+|-{2,}|(?<=^\[[^\]]*)\])$/gu;
/** Word writes the bullet of its second level as the letter o. */
const BULLET =
  /^(?:[o§]\t|\(?(?:[a-z]|[ivx]{1,5}|[IVX]{2,5})[.)]\s|\(?[A-Z](?:\)\s|\.\t)|\(?\p{Nd}{1,4}(?:\.\p{Nd}{1,3})* ?[-–.):]?|[-–—*+•·‣⁃\p{So}\p{Co}]+)/u;
const COLON = /[:：]$/u;
/** "(32)", "(32 countries)", "– 32 members", or a number in the next cell. */
const COUNT = /(?:[([]\p{Nd}{1,3}(?: [\p{L}\p{M} ]+)?[)\]]|(?: [-–—] |: ?|\t)\p{Nd}{1,3}(?: [\p{L}\p{M}]+)?)$/u;
