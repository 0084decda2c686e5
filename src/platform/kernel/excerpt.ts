export interface ExcerptPiece {
  readonly text: string;
  readonly isMatch: boolean;
}

const EXCERPT_LENGTH = 240;
/** How many characters come before the first match of an excerpt. */
const LEAD = 60;
/** How many different words of a text can be marked, and how many places are tried for its excerpt. */
const MAX_CANDIDATES = 40;

/** Letters and digits with their marks, and invisible characters between them. `search_vector` divides a text in the same way. */
const WORD = /[\p{L}\p{N}](?:[\p{L}\p{N}\u00ad\u061c\u200c-\u200f\ufeff]|\p{M})*/gu;
const COMPOUND =
  /(?<!\p{Script=Latin})(?:\p{Script=Latin}+(?:[-\u2010\u2011]\p{Script=Latin}+)+|\p{Script=Latin}{1,2}(?:\.\p{Script=Latin}{1,2})+(?!\p{L}))/gu;

/** Returns the different words of a text. */
export function wordsOf(text: string): string[] {
  return [...new Set(text.match(WORD))];
}

export interface PlacedWord {
  readonly word: string;
  readonly start: number;
  readonly end: number;
}

export function placedWordsOf(text: string, pattern = WORD): PlacedWord[] {
  return [...text.matchAll(pattern)].map(({ 0: word, index }) => ({ word, start: index, end: index + word.length }));
}

/** Returns the compounds and dotted abbreviations of a text, each as the one word that `search_vector` makes of it. */
export function compoundsOf(text: string): PlacedWord[] {
  return placedWordsOf(text, COMPOUND).map((one) => ({ ...one, word: one.word.replace(/[-.\u2010\u2011]/g, "") }));
}

const FOLDED: Readonly<Record<string, string>> = { œ: "oe", ة: "ه", ى: "ي", ی: "ي", ک: "ك", ٱ: "ا" };

/** Returns a word in lower case and without marks, as `search_vector` does. */
export function plainOf(word: string): string {
  return word
    .normalize("NFKD")
    .replace(/[\p{M}\p{Cf}\u0640]/gu, "")
    .toLowerCase()
    .replace(/[œةىیکٱ]/g, (letter) => FOLDED[letter]!);
}

/**
 * Returns the words of a text that may have one of these stems, the most likely first. Stemming all words of long texts would
 * take seconds. A stem can end with other letters than its word, and in Arabic it can begin later.
 */
export function candidatesIn(text: string, stems: readonly string[]): string[] {
  const beginnings = [...new Set(stems.map((stem) => stem.slice(0, Math.max(1, Math.min(3, stem.length - 1)))))];
  const arabic = stems.filter((stem) => stem.length > 2 && /\p{Script=Arabic}/u.test(stem));
  const [likely, possible]: [string[], string[]] = [[], []];
  for (const word of new Set([...wordsOf(text), ...compoundsOf(text).map((one) => one.word)])) {
    const plain = plainOf(word);
    const isLikely = stems.some((stem) => plain.startsWith(stem) || plain.endsWith(`ال${stem}`));
    if (isLikely || arabic.some((stem) => plain.includes(stem))) likely.push(word);
    else if (beginnings.some((beginning) => plain.includes(beginning)) || /\p{N}/u.test(word)) possible.push(word);
  }
  const byLength = (a: string, b: string): number => a.length - b.length;
  return [...likely.sort(byLength), ...possible].slice(0, MAX_CANDIDATES);
}

/** Returns the matching words of a text in their order. A compound is one match, unless a part of it matches by itself. */
export function matchesIn(text: string, matching: ReadonlySet<string>): PlacedWord[] {
  const words = placedWordsOf(text).filter(({ word }) => matching.has(word));
  const compounds = compoundsOf(text).filter(
    ({ word, start, end }) => matching.has(word) && !words.some((one) => one.start < end && start < one.end),
  );
  return [...words, ...compounds].sort((a, b) => a.start - b.start);
}

/** Returns the part of a text with the most different matches, cut between words where possible. */
export function excerptOf(text: string, matching: ReadonlySet<string>): ExcerptPiece[] {
  const [words, matches] = [placedWordsOf(text), matchesIn(text, matching)];
  const first = densestStart(matches);
  const earliest = Math.min(first - LEAD, text.length - EXCERPT_LENGTH);
  const start = earliest <= 0 ? 0 : words.find((one) => one.start >= earliest)!.start;
  const limit = start + EXCERPT_LENGTH;
  const end = limit >= text.length ? text.length : (words.findLast((one) => one.start < limit)?.end ?? limit);

  const pieces: ExcerptPiece[] = [];
  const add = (part: string, isMatch: boolean): void =>
    void (part && pieces.push({ text: part.toWellFormed(), isMatch }));
  let [position, before] = [start, start > 0 ? "… " : ""];
  for (const match of matches.filter((one) => one.start >= start && one.end <= end)) {
    add(before + text.slice(position, match.start), false);
    add(text.slice(match.start, match.end), true);
    [position, before] = [match.end, ""];
  }
  add(before + text.slice(position, end) + (end < text.length ? " …" : ""), false);
  return pieces;
}

/** Returns where the match begins that has the most different matches close behind it; 0 if there is none. */
function densestStart(matches: readonly PlacedWord[]): number {
  let best = { start: 0, count: 0 };
  for (const [index, { start }] of matches.slice(0, MAX_CANDIDATES).entries()) {
    const near = matches.slice(index, index + 20).filter((one) => one.start < start + EXCERPT_LENGTH - LEAD);
    const count = new Set(near.map(({ word }) => word.toLowerCase())).size;
    if (count > best.count) best = { start, count };
  }
  return best.start;
}
