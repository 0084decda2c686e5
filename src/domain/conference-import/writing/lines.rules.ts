import type { Locale, Translations } from "../../../platform/graphql/locale.js";
import { normalizeText } from "../../../platform/kernel/text.js";
import { line } from "../../conference/checks/plain-text.rules.js";
import { LENGTHS } from "../../conference/structure.rules.js";

/** Returns a title or name as a conference file can contain it. Some mutations accept more, such as line breaks. */
export function toLine(text: string, maximum: number): string {
  const plain = normalizeText(text).replace(/[\s\p{Cc}\u202d\u202e]+/gu, " ");
  return line(maximum).safeParse([...plain].slice(0, maximum).join("")).data ?? "…";
}

/** The same for a text in several languages. */
export function toLines(texts: Translations, maximum: number): Translations {
  return Object.fromEntries(Object.entries(texts).map(([tag, text]) => [tag, toLine(text, maximum)]));
}

interface Languages {
  readonly workingLanguages: readonly Locale[];
}

/** Returns a title with its translations as a conference file can contain them: on one line, and in working languages. */
export function titlesIn(
  conference: Languages,
  { title, titleTranslations }: { readonly title: string; readonly titleTranslations: Translations },
): { readonly title: string; readonly titles: Translations } {
  return {
    title: toLine(title, LENGTHS.title),
    titles: toLines(inWorkingLanguages(conference, titleTranslations), LENGTHS.title),
  };
}

export function inWorkingLanguages({ workingLanguages }: Languages, texts: Translations): Translations {
  const tags: readonly string[] = workingLanguages.map((locale) => locale.toLowerCase());
  return Object.fromEntries(Object.entries(texts).filter(([tag]) => tags.includes(tag)));
}
