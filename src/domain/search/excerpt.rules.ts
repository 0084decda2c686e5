import type { SearchPiece } from "./search.types.js";

const EXCERPT_LENGTH = 240;
/** How many characters come before the first match of an excerpt. */
const LEAD = 60;
/** How many different words of a text can be marked, and how many places are tried for its excerpt. */
const MAX_CANDIDATES = 40;

/** Letters and digits with their marks, and invisible characters between them. `search_vector` divides a text in the same way. */
const WORD = /[\p{L}\p{N}](?:[\p{L}\p{N}\u00ad\u061c\u200c-\u200f\ufeff]|\p{M})*/gu;

/** Returns the different words of a text. */
export function wordsOf(text: string): string[] {
  return [...new Set(text.match(WORD))];
}

/** Returns a word in lower case and without marks. */
export function plainOf(word: string): string {
  return word
    .normalize("NFD")
    .replace(/[\p{M}\p{Cf}\u0640]/gu, "")
    .toLowerCase();
}

/**
 * Returns the words of a text that may have one of these stems, the most likely first. Stemming all words of long texts would
 * take seconds. A stem can end with other letters than its word, and in Arabic it can begin later.
 */
export function candidatesIn(text: string, stems: readonly string[]): string[] {
  const beginnings = stems.map((stem) => stem.slice(0, Math.max(1, Math.min(3, stem.length - 1))));
  const [likely, possible]: [string[], string[]] = [[], []];
  for (const word of wordsOf(text)) {
    const plain = plainOf(word).replace("œ", "oe");
    if (stems.some((stem) => plain.startsWith(stem))) likely.push(word);
    else if (beginnings.some((beginning) => plain.includes(beginning)) || /\p{N}/u.test(word)) possible.push(word);
  }
  const byLength = (a: string, b: string): number => a.length - b.length;
  return [...likely.sort(byLength), ...possible].slice(0, MAX_CANDIDATES);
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
  for (const [index, { start }] of matches.slice(0, MAX_CANDIDATES).entries()) {
    const near = matches.slice(index, index + 20).filter((one) => one.start < start + EXCERPT_LENGTH - LEAD);
    const count = new Set(near.map(({ word }) => word.toLowerCase())).size;
    if (count > best.count) best = { start, count };
  }
  return best.start;
}
