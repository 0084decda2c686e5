import { searchable } from "../../parts/names.js";

/** Returns whether the phrase begins at a word of the text. */
export const hasPhrase = (text: string, phrase: string): boolean => spaced(text).includes(spaced(phrase.trim()));

/** Puts a space before each word, also behind an article that French or Arabic attaches to it. */
const spaced = (text: string): string =>
  ` ${searchable(text.replaceAll(/['’]/g, " "))}`.replaceAll(/ ال(?=\p{L})/gu, " ");
