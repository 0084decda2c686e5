/** A word of this length may have two wrong letters, a shorter one only one. */
const LONG_WORD = 8;

/**
 * Whether two texts differ only as a typing mistake and its correction do: in capitals, accents, spaces and punctuation, or in
 * a letter or two of a word. No word may come or go, and no number may change. It cannot tell whether the meaning is the same.
 */
export function isRespelling(before: string, after: string): boolean {
  const numbersOf = (text: string): string => (text.match(/\p{N}+/gu) ?? []).join(" ");
  if (numbersOf(before) !== numbersOf(after)) return false;
  const [a, b] = [wordsIn(before), wordsIn(after)];
  if (a.length === 0) return before === after; // such as an emoji
  if (a.join("") === b.join("")) return true;
  const isClose = (word: string, other: string): boolean =>
    isWithin(Math.max(word.length, other.length) < LONG_WORD ? 1 : 2, word, other);
  return a.length === b.length && a.every((word, index) => isClose(word, b[index]!));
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
