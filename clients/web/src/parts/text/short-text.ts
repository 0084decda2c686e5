export const MAX_PARAGRAPHS = 6;
const MAX_CHARACTERS = 700;

/** Returns whether these paragraphs take about one screen of a phone, which then shows them all. */
export const isShortText = (paragraphs: readonly string[]): boolean =>
  paragraphs.length <= MAX_PARAGRAPHS && paragraphs.join("").length <= MAX_CHARACTERS;
