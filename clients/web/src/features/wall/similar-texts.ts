import { isUndecided } from "../region-step/region-texts.js";
import type { Text } from "./card.js";

/** The share of words and pairs of words that two paragraphs have in common if they are similar. Unrelated ones reach about 0.2. */
const SIMILAR = 0.4;

/**
 * Returns the titles of the first two texts that have a similar operative paragraph, of which one is undecided; null if there are
 * none. Only words are compared, so it finds no paraphrase, and nothing between languages without a translation.
 */
export function similarTexts(texts: readonly Text[]): readonly [string, string] | null {
  const standing = texts.filter((text) => isUndecided(text) || text.state === "ADOPTED");
  const wordings = standing.map(wordingsOf);
  for (const [right, second] of standing.entries())
    for (const [left, first] of standing.slice(0, right).entries()) {
      const areTwins = wordings[left]!.some((a) => wordings[right]!.some((b) => similarity(a, b) >= SIMILAR));
      if (areTwins && [first, second].some(isUndecided)) return [first.correctedTitle, second.correctedTitle];
    }
  return null;
}

function wordingsOf({ currentVersion: { correctedParagraphs, original } }: Text): Set<string>[] {
  const all = correctedParagraphs.flatMap(({ kind, text }, place) =>
    kind === "OPERATIVE" ? [text, original[place]?.text] : [],
  );
  return [...new Set(all)].flatMap((words) => (words ? [shinglesOf(words)] : []));
}

/** Returns the words and the pairs of neighbouring words, without case, accents and vowel signs. */
function shinglesOf(text: string): Set<string> {
  const plain = text.normalize("NFKD").replace(/\p{M}/gu, "").toLowerCase();
  const words: readonly string[] = plain.match(/[\p{L}\p{N}]+/gu) ?? [];
  return new Set([...words, ...words.slice(1).map((word, index) => `${words[index]} ${word}`)]);
}

function similarity(left: ReadonlySet<string>, right: ReadonlySet<string>): number {
  const common = [...left].filter((shingle) => right.has(shingle)).length;
  return common / Math.max(1, left.size + right.size - common);
}
