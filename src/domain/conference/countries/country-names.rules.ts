import { COUNTRY_LIST } from "./country-list.rules.js";

/** The possible working languages of a conference, as BCP 47 tags. Every country has a name in each of them. */
export const LANGUAGES = ["ar", "en", "fr", "es"] as const;

/** The names of a country or region by language tag. */
export type NamesByTag = Readonly<Record<string, string>>;

interface ListedCountry {
  readonly alpha3: string;
  readonly names: NamesByTag;
}

const COUNTRIES = new Map(
  COUNTRY_LIST.trim()
    .split("\n")
    .map((line): [string, ListedCountry] => {
      const [codes, en, fr, es, ar] = line.split("|") as [string, string, string, string, string];
      const [code, alpha3] = codes.split(" ") as [string, string];
      return [code, { alpha3, names: { ar, en, fr, es } }];
    }),
);

/** The alpha-2 codes of all countries, sorted. */
export const COUNTRY_CODES: readonly string[] = [...COUNTRIES.keys()];

/**
 * Returns the official short name of a country in a language (`ar`, `en`, `fr` or `es`), or the code if there is no
 * name. At a conference, a country can have another name: `Delegation.countryNames`.
 */
export function countryName(code: string, tag: string): string {
  return COUNTRIES.get(code)?.names[tag] ?? code;
}

/** Returns the names of a country in all languages: its own ones, and the official short names in other languages. */
export function countryNames(code: string, ownNames: { readonly [tag: string]: string | undefined } = {}): NamesByTag {
  return Object.fromEntries(LANGUAGES.map((tag) => [tag, ownNames[tag] ?? countryName(code, tag)]));
}

/** Returns the alpha-3 code for an alpha-2 code; undefined if there is no such country. */
export function alpha3(code: string): string | undefined {
  return COUNTRIES.get(code)?.alpha3;
}

/** Returns a function that compares two names as the language sorts them, for `Array.sort`. */
export function compareNames(tag: string): (a: string, b: string) => number {
  return new Intl.Collator(tag).compare;
}
