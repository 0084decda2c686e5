/** Ordinary text, alternating with runs that may be wider than a line. The template measures those, and breaks them if they are. */
export type Pieces = readonly string[];

/** Consecutive lines of a text. */
export interface Lines {
  /** With gaps instead of tabs. */
  readonly pieces: Pieces;
  /** The cells of lines that have the same number of tabs. They are aligned in columns if these fit on the page. */
  readonly rows: readonly (readonly string[])[] | null;
}

/** Splits a text where a table of tabs begins or ends. `width` is the least room for a line, in ems. */
export function splitLines(text: string, width: number): Lines[] {
  const groups: string[][][] = [];
  for (const line of text.split("\n")) {
    const cells = line.split("\t");
    if (groups.at(-1)?.[0]!.length === cells.length) groups.at(-1)!.push(cells);
    else groups.push([cells]);
  }
  return groups.map((rows) => ({
    pieces: splitRuns(rows.map((cells) => cells.join(GAP)).join("\n"), width),
    rows: rows.length > 1 && rows[0]!.length > 1 && rows[0]!.length <= MAX_COLUMNS ? rows : null,
  }));
}

export const withGaps = (text: string): string => text.replaceAll("\t", GAP);

/** Typst draws nothing for a tab. The middle one of these spaces is as wide as the letter M. */
const GAP = " \u2003 ";
/** More columns never fit on the page. */
const MAX_COLUMNS = 30;

function splitRuns(text: string, width: number): Pieces {
  const pieces = [""];
  for (const run of text.split(BREAK))
    if (greatestWidth(run) > width) pieces.push(run, "");
    else pieces[pieces.length - 1] += run;
  return pieces;
}

/** Where a line can certainly break. A space is not enough: there is no break in "( ( (" or in "! ! !". */
const BREAK = /(?<=\n)|(?=\n)|(?<=[^\s\p{Ps}\p{Cf}¿¡][ \u2003]{0,19} )(?=\p{L}|[\p{Sc}+−-]?\p{N})/u;

/** In ems. Letters of alphabets are narrow, but a symbol or an Arabic ligature can be as wide as several words. */
function greatestWidth(run: string): number {
  let width = 0;
  for (const character of run) width += character < "\u2100" ? 1.3 : 12;
  return run === "\n" ? 0 : width;
}
