/** A word of this length may have two wrong letters, a shorter one only one. */
const LONG_WORD = 8;
/** Up to this length, another letter makes another word: "now" and "not". */
const SHORT_WORD = 3;

/**
 * Whether two texts differ only as a typing mistake and its correction do: in capitals, accents, spaces and punctuation, or in
 * a letter or two of a word. No word may come or go, and no number or currency may change. It refuses the usual ways to
 * turn a meaning round, but cannot tell whether the meaning is the same.
 */
export function isRespelling(before: string, after: string): boolean {
  const numbersOf = (text: string): string => (text.match(/\p{N}+|[\p{Sc}%]/gu) ?? []).join(" ");
  if (numbersOf(before) !== numbersOf(after)) return false;
  const [a, b] = [wordsIn(before), wordsIn(after)];
  if (a.length === 0) return before === after; // such as an emoji
  if (a.join("") === b.join("")) return true;
  return a.length === b.length && a.every((word, index) => isClose(word, b[index]!));
}

/** A word as the room saw it, and as it was corrected. */
export interface ReplacedWord {
  readonly asked: string;
  readonly corrected: string;
}

/** Returns the words of a respelling that have other letters. Any of them can be another word, such as "Iraq" for "Iran". */
export function replacedWords(before: string, after: string): ReplacedWord[] {
  const [a, b] = [typedWordsIn(before), typedWordsIn(after)];
  if (a.length !== b.length || wordsIn(before).join("") === wordsIn(after).join("")) return [];
  return a
    .map((asked, index) => ({ asked, corrected: b[index]! }))
    .filter(({ asked, corrected }) => wordsIn(asked).join() !== wordsIn(corrected).join());
}

const typedWordsIn = (text: string): string[] => text.match(/[\p{L}\p{M}\p{N}]+/gu) ?? [];

function isClose(word: string, other: string): boolean {
  const length = Math.max(word.length, other.length);
  const lettersOf = (one: string): string => [...one].sort().join("");
  if (length <= SHORT_WORD && word.length === other.length && lettersOf(word) !== lettersOf(other)) return false;
  // Two letters at the start are often a prefix: "increase" and "decrease", "possible" and "impossible".
  return isWithin(length >= LONG_WORD && word.slice(0, 2) === other.slice(0, 2) ? 2 : 1, word, other);
}

function wordsIn(text: string): string[] {
  const folded = text.normalize("NFKD").replace(/\p{M}/gu, "").toLowerCase();
  return folded.match(/[\p{L}\p{N}]+/gu) ?? [];
}

/** Whether so many edits turn one word into the other. An edit adds, removes or replaces a letter, or swaps two. */
function isWithin(edits: number, a: string, b: string): boolean {
  if (a === b) return true;
  if (a[0] === b[0]) return isWithin(edits, a.slice(1), b.slice(1));
  if (edits === 0) return false;
  const skipping = (inA: number, inB: number): boolean => isWithin(edits - 1, a.slice(inA), b.slice(inB));
  return skipping(1, 0) || skipping(0, 1) || skipping(1, 1) || (a[0] === b[1] && a[1] === b[0] && skipping(2, 2));
}
