/**
 * The share of words and pairs of neighbouring words that two paragraphs have in common if they are similar, in percent. It is
 * the measure of `Paragraph.similar`.
 */
const SIMILAR = 40;

export interface SimilarPair {
  /** The places in the two lists. */
  readonly left: number;
  readonly right: number;
  readonly similarity: number;
}

/** Returns the similar paragraphs of two lists in one language, the most similar first. It finds no paraphrase. */
export function similarPairs(lefts: readonly string[], rights: readonly string[]): SimilarPair[] {
  const ofLefts = lefts.map(shinglesOf);
  const places = new Map<string, number[]>();
  for (const [left, shingles] of ofLefts.entries())
    for (const shingle of shingles) if (!places.get(shingle)?.push(left)) places.set(shingle, [left]);
  const pairs: SimilarPair[] = [];
  for (const [right, shingles] of rights.map(shinglesOf).entries()) {
    const counts = lefts.map(() => 0);
    for (const shingle of shingles) for (const left of places.get(shingle) ?? []) counts[left]! += 1;
    for (const [left, common] of counts.entries()) {
      const similarity = Math.round((100 * common) / (ofLefts[left]!.size + shingles.size - common));
      if (similarity >= SIMILAR) pairs.push({ left, right, similarity });
    }
  }
  return pairs.sort((one, other) => other.similarity - one.similarity);
}

/** Returns the words of a text without case, accents, vowel signs and the line that stretches Arabic words. */
export function wordsOf(text: string): string[] {
  const plain = text.normalize("NFKD").replace(/[\p{M}\p{Cf}\u0640]/gu, "");
  return plain.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? [];
}

function shinglesOf(text: string): Set<string> {
  const words = wordsOf(text);
  return new Set([...words, ...words.slice(1).map((word, index) => `${words[index]} ${word}`)]);
}
