import { endingOf, opensParagraph } from "../../../domain/recommendation/reading/phrases.rules.js";
import { labelOf } from "./line-label.rules.js";
import type { Cell, Line } from "./page-lines.rules.js";

/** How many lines on each side of a gap must continue a sentence. Mastheads and tables of figures have fewer. */
const [FIRST_COLUMN, SECOND_COLUMN] = [4, 2];
const STEPS = 100;

/**
 * Returns the part of a page in which running text stands side by side; empty if there is none. On the last page,
 * it includes the titles above, which would otherwise have nothing below them.
 */
export function linesInColumns(lines: readonly Line[], pageWidth: number, isLastPage: boolean): Line[] {
  const x = gapBetweenColumns(lines, pageWidth);
  if (x === null) return [];
  const hasSecondColumn = ({ cells }: Line): boolean => cells.some(({ left }) => left >= x);
  let [start, end] = [lines.findIndex(hasSecondColumn), lines.findLastIndex(hasSecondColumn) + 1];
  const isTitle = (at: number): boolean =>
    endingOf(lines[at]!.text) === null && (at === 0 || endingOf(lines[at - 1]!.text) !== null || lines[at]!.right <= x);
  while (isLastPage && start > 0 && isTitle(start - 1)) start -= 1;
  // The first column can be the longer one.
  while (end < lines.length && lines[end]!.right <= x && lines[end]!.y - lines[end - 1]!.y < 2 * lines[end]!.size)
    end += 1;
  return lines.slice(start, end);
}

/** Whether the text itself is in columns, and not only a table in it: they come first, and have most of its letters. */
export function isTextInColumns(body: readonly Line[], inColumns: ReadonlySet<Line>): boolean {
  const lengthOf = (lines: readonly Line[]): number => lines.reduce((sum, { text }) => sum + text.length, 0);
  if (lengthOf([...inColumns]) <= lengthOf(body) / 2) return false;
  const first = body.findIndex((line) => inColumns.has(line));
  return !body.slice(0, first).some(({ text }) => opensParagraph(text.slice(labelOf(text)?.length ?? 0).trimStart()));
}

/** Returns a vertical line near the middle that no word crosses for some lines of running text. */
function gapBetweenColumns(lines: readonly Line[], pageWidth: number): number | null {
  const running = lines.map(({ cells }) => cells.filter((cell) => isRunning(cell, pageWidth)));
  for (let step = 0; step <= STEPS; step += 1) {
    const x = pageWidth * (0.25 + (0.5 * step) / STEPS);
    let [before, after] = [0, 0];
    for (const [index, { cells }] of lines.entries()) {
      if (cells.some(({ left, right }) => left < x && x < right)) [before, after] = [0, 0];
      else {
        if (running[index]!.some(({ right }) => right <= x)) before += 1;
        if (running[index]!.some(({ left }) => left >= x)) after += 1;
      }
      if (before >= FIRST_COLUMN && after >= SECOND_COLUMN) return x;
    }
  }
  return null;
}

/** Arabic has no capitals to tell a continued sentence from a line of a masthead, so there it must be longer. */
function isRunning({ text, left, right }: Cell, pageWidth: number): boolean {
  const share = (right - left) / pageWidth;
  if (/^\p{Ll}+\S* \S+ \S/u.test(text)) return share > 0.15;
  return /^(?:\p{Lo}\S* ){3}|^.{20,}[,;،؛]$/u.test(text) && share > 0.2;
}
