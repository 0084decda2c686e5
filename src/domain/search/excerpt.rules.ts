import type { SearchPiece } from "./search.types.js";

const EXCERPT_LENGTH = 240;
/** How many characters come before the first match of an excerpt. */
const LEAD = 60;

/** Letters and digits with their marks, and invisible characters between them. `search_vector` divides a text in the same way. */
const WORD = /[\p{L}\p{N}](?:[\p{L}\p{N}\u00ad\u061c\u200c-\u200f\ufeff]|\p{M})*/gu;

/** Returns the different words of a text. */
export function wordsOf(text: string): string[] {
  return [...new Set(text.match(WORD))];
}

/** Returns the part of a text with the most different matches, cut between words where possible. */
export function excerptOf(text: string, matching: ReadonlySet<string>): SearchPiece[] {
  const words = [...text.matchAll(WORD)].map(({ 0: word, index }) => ({
    word,
    start: index,
    end: index + word.length,
  }));
  const matches = words.filter(({ word }) => matching.has(word));
  const first = densestStart(matches);
  const earliest = Math.min(first - LEAD, text.length - EXCERPT_LENGTH);
  const start = earliest <= 0 ? 0 : words.find((one) => one.start >= earliest)!.start;
  const limit = start + EXCERPT_LENGTH;
  const end = limit >= text.length ? text.length : (words.findLast((one) => one.start < limit)?.end ?? limit);

  const pieces: SearchPiece[] = [];
  const add = (part: string, isMatch: boolean): void =>
    void (part && pieces.push({ text: part.toWellFormed(), isMatch }));
  let [position, before] = [start, start > 0 ? "… " : ""];
  for (const match of matches.filter((one) => one.start >= start && one.end <= end)) {
    add(before + text.slice(position, match.start), false);
    add(match.word, true);
    [position, before] = [match.end, ""];
  }
  add(before + text.slice(position, end) + (end < text.length ? " …" : ""), false);
  return pieces;
}

/** Returns where the match begins that has the most different matches close behind it; 0 if there is none. */
function densestStart(matches: readonly { word: string; start: number }[]): number {
  let best = { start: 0, count: 0 };
  for (const [index, { start }] of matches.entries()) {
    const near = matches
      .slice(index, index + EXCERPT_LENGTH / 2)
      .filter((one) => one.start < start + EXCERPT_LENGTH - LEAD);
    const count = new Set(near.map(({ word }) => word.toLowerCase())).size;
    if (count > best.count) best = { start, count };
  }
  return best.start;
}
