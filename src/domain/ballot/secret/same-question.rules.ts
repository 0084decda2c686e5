import unhomoglyph from "unhomoglyph";
import { countCommon, shinglesOf } from "../../forwarding/similarity.rules.js";

/** What a ballot is about. */
export interface Question {
  readonly isAmendment: boolean;
  /** For each language, the words and pairs of words that would change if it is adopted. */
  readonly changes: readonly { readonly locale: string; readonly words: ReadonlySet<string> }[];
}

/**
 * Returns the words and pairs of neighbouring words that are only in one of two texts. Letters that look the same count
 * as the same, for example a Latin and a Cyrillic “a”.
 */
export function changedWords(before: string, after: string): Set<string> {
  const [old, fresh] = [wordsOf(before), wordsOf(after)];
  return new Set([...old, ...fresh].filter((one) => !old.has(one) || !fresh.has(one)));
}

/**
 * Returns whether two secret ballots ask nearly the same: more than half of the words of one are in the other, even if the
 * other one is much longer. An amendment can be a small part of a whole text without being the same question, so there
 * the words of the whole text count.
 */
export function isSameQuestion(one: Question, other: Question): boolean {
  return one.changes.some((left) =>
    other.changes.some(
      (right) =>
        left.locale === right.locale &&
        2 * countCommon(left.words, right.words) > wordsThatCount(one, left.words, other, right.words),
    ),
  );
}

function wordsThatCount(one: Question, left: ReadonlySet<string>, other: Question, right: ReadonlySet<string>): number {
  if (one.isAmendment === other.isAmendment) return Math.min(left.size, right.size);
  return one.isAmendment ? right.size : left.size;
}

function wordsOf(text: string): Set<string> {
  return shinglesOf(unhomoglyph(text.normalize("NFKC").toLowerCase()));
}
