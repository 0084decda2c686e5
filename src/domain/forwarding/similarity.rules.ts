const WORDS = /[\p{L}\p{N}]+/gu;
// Accents and vowel signs, characters that nobody sees, and the line that stretches Arabic words.
const MARKS = /[\p{M}\p{Default_Ignorable_Code_Point}\u0640]/gu;

/** With a lower similarity, two paragraphs share little more than words that occur in every text. */
export const MIN_SIMILARITY = 20;

/**
 * Returns the words and the pairs of neighbouring words of a text, without case, accents and vowel signs. This works in
 * every language without a word list.
 */
export function shinglesOf(text: string): Set<string> {
  const words = text.normalize("NFKD").replace(MARKS, "").toLowerCase().match(WORDS) ?? [];
  const pairs = words.slice(1).map((word, index) => `${words[index]} ${word}`);
  return new Set([...words, ...pairs]);
}

/** Returns how many elements are in both sets. */
export function countCommon(left: ReadonlySet<string>, right: ReadonlySet<string>): number {
  const [small, large] = left.size < right.size ? [left, right] : [right, left];
  let common = 0;
  for (const element of small) if (large.has(element)) common += 1;
  return common;
}

/** Returns the Jaccard similarity of two sets, from 0 to 100. */
export function jaccardSimilarity(left: ReadonlySet<string>, right: ReadonlySet<string>): number {
  const common = countCommon(left, right);
  const all = left.size + right.size - common;
  return all === 0 ? 0 : Math.round((100 * common) / all);
}

/** Returns at most `limit` rows, the most similar first. Rows with the same similarity keep their order. */
export function mostSimilar<Row extends { readonly shingles: ReadonlySet<string> }>(
  shingles: ReadonlySet<string>,
  rows: readonly Row[],
  limit: number,
): { readonly row: Row; readonly similarity: number }[] {
  return rows
    .map((row) => ({ row, similarity: jaccardSimilarity(shingles, row.shingles) }))
    .filter(({ similarity }) => similarity >= MIN_SIMILARITY)
    .sort((one, other) => other.similarity - one.similarity)
    .slice(0, limit);
}
