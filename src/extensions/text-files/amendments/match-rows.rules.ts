import { diffArrays } from "diff";
import { visibleText } from "../../../platform/kernel/text.js";
import { pairTexts } from "../../../domain/recommendation/pair-texts.rules.js";
import { wordsOf } from "../../../domain/recommendation/word-diff.rules.js";

/** Neighbouring paragraphs of the file, and those of the download from which they come. Both are indexes. */
export interface Match {
  /** Several if a paragraph was split. */
  rows: number[];
  /** None for a new paragraph, and several if paragraphs were joined. */
  sources: number[];
}

/** Returns the matches in the order of `after`. `mayReplace` says whether a text with other words can stand for an old one. */
export function matchRows(
  before: readonly string[],
  after: readonly string[],
  mayReplace: (source: number, row: number) => boolean,
): Match[] {
  const [bySource, byRow] = [new Map<number, Match>(), new Map<number, Match>()];
  const note = (match: Match): Match => {
    for (const source of match.sources) bySource.set(source, match);
    for (const row of match.rows) byRow.set(row, match);
    return match;
  };
  const widen = (match: Match): void => {
    const [source, row] = [match.sources[0]!, match.rows[0]!];
    match.rows = partsOf(before[source]!, after, row, (index) => !byRow.has(index));
    if (match.rows.length === 1) match.sources = partsOf(after[row]!, before, source, (index) => !bySource.has(index));
    note(match);
  };
  // Unchanged runs come first, so that equal paragraphs are told apart by their neighbours.
  let [source, row] = [0, 0];
  for (const { added, removed, count } of diffArrays(before.map(visibleText), after.map(visibleText))) {
    if (!added && !removed)
      for (let step = 0; step < count; step += 1) note({ sources: [source + step], rows: [row + step] });
    if (!added) source += count;
    if (!removed) row += count;
  }
  const sources = [...before.keys()].filter((index) => !bySource.has(index));
  const rows = [...after.keys()].filter((index) => !byRow.has(index));
  pairTexts(
    sources.map((index) => before[index]!),
    rows.map((index) => after[index]!),
  )
    .flatMap((found, nth) => (found === null ? [] : note({ sources: [sources[found]!], rows: [rows[nth]!] })))
    .forEach(widen);
  let next = 0;
  for (const index of after.keys()) {
    if (!byRow.has(index) && next < before.length && !bySource.has(next) && mayReplace(next, index))
      widen(note({ sources: [next], rows: [index] }));
    if (byRow.has(index)) next = byRow.get(index)!.sources.at(-1)! + 1;
  }
  return [...new Set(after.map((_, index) => byRow.get(index) ?? { rows: [index], sources: [] }))];
}

/** Returns `start` with the free neighbours that consist mostly of words which `whole` has and `texts[start]` lacks. */
export function partsOf(
  whole: string,
  texts: readonly string[],
  start: number,
  isFree: (index: number) => boolean,
): number[] {
  const missing = countsOf(whole);
  const take = (counts: ReadonlyMap<string, number>): void => {
    for (const [word, count] of counts) missing.set(word, Math.max(0, (missing.get(word) ?? 0) - count));
  };
  take(countsOf(texts[start]!));
  const parts = [start];
  for (const direction of [1, -1])
    for (let index = start + direction; index in texts && isFree(index); index += direction) {
      const counts = countsOf(texts[index]!);
      const balance = [...counts].reduce(
        (sum, [word, count]) => sum + 2 * Math.min(count, missing.get(word) ?? 0) - count,
        0,
      );
      if (balance < 0) break;
      take(counts);
      parts.push(index);
    }
  return parts.sort((one, other) => one - other);
}

export function countsOf(text: string): Map<string, number> {
  const counts = new Map<string, number>();
  for (const word of wordsOf(visibleText(text).toLowerCase())) counts.set(word, (counts.get(word) ?? 0) + 1);
  return counts;
}
