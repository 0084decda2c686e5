import { languageTag, type Locale, type Translations } from "../../platform/graphql/locale.js";

export const MAX_TITLE_LENGTH = 200;
/** Also the limit of a title that has the words of an idea. */
export const MAX_IDEA_LENGTH = 500;
/** For a row of the plenary's table, which can take the translation of an idea. */
export const MAX_TRANSLATED_IDEA_LENGTH = 3 * MAX_IDEA_LENGTH;

interface Titled {
  readonly title: string | null;
  readonly locale: Locale | null;
  readonly titleTranslations: Translations;
}

/** Returns the columns of a title after it was written in one language. The other languages stay as they are. */
export function withTitle(
  row: Titled,
  locale: Locale,
  title: string,
): { title: string; locale?: Locale } | { titleTranslations: Translations } {
  if (row.title === null || row.locale === locale) return { title, locale };
  return { titleTranslations: { ...row.titleTranslations, [languageTag(locale)]: title } };
}

/** Returns the title that was written in this language; undefined if there is none. */
export function writtenTitle(row: Titled, locale: Locale): string | undefined {
  return row.locale === locale ? (row.title ?? undefined) : row.titleTranslations[languageTag(locale)];
}

/** The words of an idea can be erased, and an event cannot. So the events of its topic have an empty title. */
export function titleForEvent({ ideaId }: { readonly ideaId: string | null }, title: string): string {
  return ideaId === null ? title : "";
}
