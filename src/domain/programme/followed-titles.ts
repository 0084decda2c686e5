import { languageTag, Locale, type Translations } from "../../platform/graphql/locale.js";

export interface Titles {
  readonly title: string;
  readonly titleTranslations: Translations;
}

/**
 * Returns the titles of a copy after its source was renamed; null if they stay. A copy with a title of its own keeps all, and
 * otherwise each language that was written for the copy alone.
 */
export function followSource(copy: Titles, before: Titles, after: Titles): Titles | null {
  if (copy.title !== before.title) return null;
  const tags = Object.values(Locale).map(languageTag);
  const translations = tags.flatMap((tag) => {
    const own = copy.titleTranslations[tag];
    const text = own === before.titleTranslations[tag] ? after.titleTranslations[tag] : own;
    return text === undefined ? [] : [[tag, text] as const];
  });
  const titleTranslations: Translations = Object.fromEntries(translations);
  const stays =
    after.title === copy.title && tags.every((tag) => titleTranslations[tag] === copy.titleTranslations[tag]);
  return stays ? null : { title: after.title, titleTranslations };
}
