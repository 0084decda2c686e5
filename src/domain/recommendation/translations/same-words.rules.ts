/** Whether only punctuation, spaces and capitals differ. Then a checked translation stays checked. */
export function hasSameWords(one: string, other: string): boolean {
  const wordsOf = (text: string): string => (text.toLowerCase().match(WORD) ?? []).join(" ");
  return wordsOf(one) === wordsOf(other);
}

/** A symbol such as "€" or "%" counts as a word, and so does a sign within or before a figure: "1,500" is not "1.500". */
const WORD = /(?:[\p{L}\p{M}\p{N}]|(?<=\p{N})\p{P}(?=\p{N})|[-.](?=\p{N}))+|[\p{S}%‰٪]/gu;
