import type { Glyph } from "./drawing.js";

const MARK = /^[(,]?(?:\p{Nd}{1,3}(?:,\p{Nd}{1,3}){0,3}|[*†‡]{1,3}|[a-z])\)?$/u;
/** How far above its line a mark stands, as a multiple of the line's size. */
const [MIN_HEIGHT, MAX_HEIGHT] = [0.25, 1.1];
/** Higher than this, a figure before the first word is rather the end of the line above. */
const MAX_HEIGHT_AT_START = 0.9;
/** In points. Larger figures are no marks, and the search below them would be long. */
const MAX_SIZE = 24;

/**
 * Gives marks the usual size and height of raised type. Some programs draw them as large as the words, or so high that they
 * would be a line of their own. Unlike the figures of a table, they touch a word.
 */
export function withUsualMarks(glyphs: readonly Glyph[]): Glyph[] {
  const baselines = Map.groupBy(
    glyphs.filter(({ text }) => text.trim() !== "").sort((one, other) => one.left - other.left),
    ({ y }) => Math.round(y),
  );
  const moved = new Map<Glyph, Glyph>();
  for (const run of [...baselines.values()].flatMap(runsOf)) {
    if (run[0]!.size > MAX_SIZE || !MARK.test(run.map(({ text }) => text).join(""))) continue;
    const letter = letterBeside(run, baselines);
    if (!letter) continue;
    const usual = { size: 0.6 * letter.size, y: letter.y - 0.4 * letter.size };
    for (const glyph of run)
      moved.set(glyph, { ...glyph, ...usual, isHighMark: letter.y - glyph.y + glyph.size > 1.25 * letter.size });
  }
  return glyphs.map((glyph) => moved.get(glyph) ?? glyph);
}

/** Divides a baseline at its wide gaps. */
function runsOf(baseline: readonly Glyph[]): Glyph[][] {
  const runs: Glyph[][] = [];
  for (const [index, glyph] of baseline.entries()) {
    if (index === 0 || glyph.left - baseline[index - 1]!.right > glyph.size) runs.push([]);
    runs.at(-1)!.push(glyph);
  }
  return runs;
}

/** Returns the glyph that a run touches on a lower baseline, if that has room for it. */
function letterBeside(run: readonly Glyph[], baselines: ReadonlyMap<number, readonly Glyph[]>): Glyph | undefined {
  const [{ left, y, size }, { right }] = [run[0]!, run.at(-1)!];
  for (let lower = Math.round(y) + 1; lower <= y + 2 * size; lower += 1) {
    const baseline = baselines.get(lower) ?? [];
    const index = countBefore(baseline, (left + right) / 2);
    const [before, after] = [baseline[index - 1], baseline[index]];
    const [gapBefore, gapAfter] = [left - (before?.right ?? -Infinity), (after?.left ?? Infinity) - right];
    if (Math.min(gapBefore, gapAfter) < -0.2 * size) return undefined;
    const letter = gapBefore < 0.4 * size ? before : gapAfter < 0.8 * size ? after : undefined;
    if (!letter || size > 1.15 * letter.size) continue;
    const height = (letter.y - y) / letter.size;
    return height >= MIN_HEIGHT && height <= (letter === before ? MAX_HEIGHT : MAX_HEIGHT_AT_START)
      ? letter
      : undefined;
  }
  return undefined;
}

function countBefore(baseline: readonly Glyph[], x: number): number {
  let [low, high] = [0, baseline.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (baseline[middle]!.left < x) low = middle + 1;
    else high = middle;
  }
  return low;
}
