export const MAX_PARAGRAPHS = 6;
const MAX_CHARACTERS = 700;

/** Returns whether these paragraphs take about one screen of a phone, which then shows them all. */
export const isShortText = (paragraphs: readonly string[]): boolean =>
  paragraphs.length <= MAX_PARAGRAPHS && paragraphs.join("").length <= MAX_CHARACTERS;

/** Nobody reads out texts that are decided together, or by consensus. So their ballots show up to so many paragraphs. */
export const MAX_UNREAD_PARAGRAPHS = 30;
