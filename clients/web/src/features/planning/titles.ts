import type { Locale } from "../../api/generated/types.js";

/** The titles that somebody has written, by language. A language without one shows the first of them. */
export type Titles = Readonly<Partial<Record<Locale, string>>>;

/** The order in which a language is chosen as the original one. */
const LANGUAGES: readonly Locale[] = ["EN", "FR", "ES", "AR"];
const ARABIC = /[\u0600-\u06ff]/;

/** A title as the API returns it: the original, and what readers of each language see. */
export interface TranslatedTitle {
  readonly originalTitle: string;
  readonly titleLocale?: Locale;
  readonly ar: string;
  readonly en: string;
  readonly fr: string;
  readonly es: string;
}

/**
 * Returns the titles that were written. The API returns the original title for languages without a translation. Where it does not
 * say which language that is in, the first language that shows it counts as the original one.
 */
export function readTitles({ originalTitle, titleLocale, ar, en, fr, es }: TranslatedTitle): Titles {
  const shown: Readonly<Record<Locale, string>> = { AR: ar, EN: en, FR: fr, ES: es };
  const untranslated = LANGUAGES.filter((one) => shown[one] === originalTitle);
  const known = titleLocale ?? (ARABIC.test(originalTitle) ? "AR" : "EN");
  const original = untranslated.includes(known) ? known : untranslated[0];
  const written = LANGUAGES.filter((one) => one === original || shown[one] !== originalTitle);
  return Object.fromEntries(written.map((one) => [one, shown[one]]));
}

/** Returns the titles as the API expects them, without those that are empty or the same as the original. */
export function writeTitles(
  titles: Titles,
  original: Locale = "EN",
): {
  readonly title: string | null;
  readonly titleTranslations: { readonly locale: Locale; readonly text: string }[];
} {
  const [first, ...others] = [...new Set([original, ...LANGUAGES])].flatMap((locale) => {
    const text = titles[locale]?.trim();
    return text ? [{ locale, text }] : [];
  });
  return { title: first?.text ?? null, titleTranslations: others.filter(({ text }) => text !== first?.text) };
}

/** Returns the language of the title that `writeTitles` makes the original. */
export const originalOf = (titles: Titles, original: Locale = "EN"): Locale =>
  [original, ...LANGUAGES].find((locale) => titles[locale]?.trim()) ?? original;

/** Returns the title that readers of a language see; an empty text if there is none. */
export const titleIn = (titles: Titles, locale: Locale): string =>
  titles[locale]?.trim() || (writeTitles(titles).title ?? "");
