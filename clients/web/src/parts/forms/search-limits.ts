/** The limits of the query `search`. */
export const SEARCH_LIMITS = { characters: 200, words: 12 };

export function isTooLongToSearch(text: string): boolean {
  const words = new Set(text.match(/[\p{L}\p{N}][\p{L}\p{N}\p{M}]*/gu));
  return [...text].length > SEARCH_LIMITS.characters || words.size > SEARCH_LIMITS.words;
}
