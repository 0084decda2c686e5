import type { Locale } from "../../api/generated/types.js";
import { detectLanguage } from "../../../../../common/detect-language.js";
import { compare } from "./compare.js";

/** Returns the language of the words that an edit adds. Names and abbreviations in Latin letters belong to every language. */
export function typedLanguage(before: string, after: string, expected: Locale): Locale {
  const added = compare(before, after).flatMap(({ op, text }) => (op === "INSERT" ? text : []));
  const words = added.join(" ").replace(/\p{Lu}\S*/gu, " ");
  return detectLanguage(words, expected);
}
