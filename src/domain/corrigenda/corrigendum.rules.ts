import type { Locale } from "../../platform/graphql/locale.js";
import { diffWords } from "../recommendation/word-diff.rules.js";

/** The whole words of a paragraph or of the title, before and after a corrigendum. */
export interface Change {
  /** Null for the title. */
  readonly paragraphId: string | null;
  readonly before: string;
  readonly after: string;
}

export interface Correction {
  readonly locale: Locale;
  readonly changes: readonly Change[];
}

/** Returns the words that the newest of these corrigenda gives a paragraph or the title; undefined if none changes it. */
export function correctedWords(
  corrigenda: readonly Correction[],
  locale: Locale,
  paragraphId: string | null,
): string | undefined {
  return corrigenda
    .flatMap((one) => (one.locale === locale ? one.changes : []))
    .findLast((change) => change.paragraphId === paragraphId)?.after;
}

/**
 * Whether other words may still have the mistake that a change corrects: they have something that it deletes or, if it only
 * inserts, they lack something. Words that are not translated yet may get it from the outdated translation.
 */
export function mayHaveMistake(words: string | undefined, { before, after }: Change): boolean {
  if (words === undefined || words === before) return true;
  if (words === after) return false;
  const pieces = diffWords(before, after);
  const textsOf = (wanted: string): string[] => pieces.flatMap(({ op, text }) => (op === wanted ? text : []));
  const deleted = textsOf("DELETE").filter((text) => !after.includes(text));
  if (deleted.length > 0) return deleted.some((text) => words.includes(text));
  return textsOf("INSERT").some((text) => !words.includes(text));
}
