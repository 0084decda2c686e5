/** In a shorter word, a letter more or less often makes another word: "cost" and "coast". */
const LONG_WORD = 6;

/**
 * Whether two texts differ only as a typing mistake and its correction do: in capitals, accents, spaces and punctuation, or in
 * a slip within a word. No word may come or go, and no number or currency may change. No letter may take the place of another,
 * which is how most words turn into others: "Gambia" and "Zambia", "hire" and "fire".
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

/** Returns the words of a respelling that have other letters. It can still be another word, such as "trial" for "trail". */
export function replacedWords(before: string, after: string): ReplacedWord[] {
  const [a, b] = [typedWordsIn(before), typedWordsIn(after)];
  if (a.length !== b.length || wordsIn(before).join("") === wordsIn(after).join("")) return [];
  return a
    .map((asked, index) => ({ asked, corrected: b[index]! }))
    .filter(({ asked, corrected }) => wordsIn(asked).join() !== wordsIn(corrected).join());
}

const typedWordsIn = (text: string): string[] => text.match(/[\p{L}\p{M}\p{N}]+/gu) ?? [];

/** Whether two letters have changed places, a letter is doubled, or one is missing inside of a long word. */
function isClose(word: string, other: string): boolean {
  const [short, long] = word.length <= other.length ? [word, other] : [other, word];
  const at = long.split("").findIndex((letter, index) => letter !== short[index]);
  if (at === -1) return true;
  if (short.length === long.length)
    return short === long.slice(0, at) + long.charAt(at + 1) + long.charAt(at) + long.slice(at + 2);
  if (short !== long.slice(0, at) + long.slice(at + 1)) return false;
  return long[at] === long[at - 1] || (long.length >= LONG_WORD && at > 0 && at < short.length);
}

function wordsIn(text: string): string[] {
  const folded = text.normalize("NFKD").replace(/\p{M}/gu, "").toLowerCase();
  return folded.match(/[\p{L}\p{N}]+/gu) ?? [];
}
