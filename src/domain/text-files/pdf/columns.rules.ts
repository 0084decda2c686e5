import type { Cell, Line } from "./page-lines.rules.js";

/** How many lines on each side of a gap must continue a sentence. Mastheads and tables of figures have fewer. */
const [FIRST_COLUMN, SECOND_COLUMN] = [4, 2];
const STEPS = 100;

/** Whether running text stands side by side: for some lines, no word crosses a vertical line near the middle. */
export function hasColumns(lines: readonly Line[], pageWidth: number): boolean {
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
      if (before >= FIRST_COLUMN && after >= SECOND_COLUMN) return true;
    }
  }
  return false;
}

/** Arabic has no capitals to tell a continued sentence from a line of a masthead, so there it must be longer. */
function isRunning({ text, left, right }: Cell, pageWidth: number): boolean {
  const share = (right - left) / pageWidth;
  if (/^\p{Ll}+\S* \S+ \S/u.test(text)) return share > 0.15;
  return /^(?:\p{Lo}\S* ){3}|^.{20,}[,;،؛]$/u.test(text) && share > 0.2;
}
