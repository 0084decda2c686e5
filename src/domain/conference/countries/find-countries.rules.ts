import { COUNTRY_ALIASES } from "./country-aliases.rules.js";
import { alpha3, COUNTRY_CODES, countryNames, LANGUAGES } from "./country-names.rules.js";

/** Words that people leave out or add: articles, "of" and "and". */
const SMALL_WORDS = new Set("the of and la le les l de du des d et el los las del y".split(" "));
const ABBREVIATIONS: Readonly<Record<string, string>> = { st: "saint", ste: "sainte" };
/** No name is longer, in UTF-16 code units. Folding a megabyte would take seconds. */
const LONGEST_NAME = 400;

const CODES = new Map(COUNTRY_CODES.flatMap((code) => [code, alpha3(code)!].map((one) => [one, [code]])));
/** Built at the first use, because it would slow down the start of every command. */
let names: { readonly short: Map<string, string[]>; readonly other: Map<string, string[]> } | undefined;

/**
 * Returns the alpha-2 codes of the countries that a text can mean, sorted: one code if the text is clear, several if it
 * is ambiguous ("Korea"), none if no country is called so. Recognises ISO 3166-1 codes, official short names, formal
 * names, and common and former names, in Arabic, English, French and Spanish. The official short name takes precedence:
 * "Congo" means only CG.
 */
export function findCountries(text: string): readonly string[] {
  names ??= indexNames();
  const key = foldCountryName(text);
  return (
    CODES.get(text.replace(/[\s\p{Cf}.]/gu, "").toUpperCase()) ?? names.short.get(key) ?? names.other.get(key) ?? []
  );
}

/**
 * Returns a form of a name in which spellings of the same name are equal. It ignores case, accents, Arabic vowel signs and
 * articles, punctuation, small words, and the order of the words ("Korea, Republic of").
 */
export function foldCountryName(text: string): string {
  if (text.length > LONGEST_NAME) return text;
  return text
    .normalize("NFKD")
    .replace(/[\p{M}\p{Cf}ـ.]/gu, "")
    .toLowerCase()
    .replace(/(?<!\p{L})[dl]['’ʼ`´]/gu, "")
    .replace(/['’ʼ`´]/g, "")
    .replaceAll("ة", "ه")
    .replace(/[ىی]/g, "ي")
    .replaceAll("ک", "ك")
    .split(/[^\p{L}\p{N}]+/u)
    .filter((word) => word && !SMALL_WORDS.has(word))
    .map((word) => ABBREVIATIONS[word] ?? word.replace(/^ال(?=..)/, ""))
    .sort()
    .join(" ");
}

let otherNames: Map<string, readonly string[]> | undefined;

/** Returns the formal, common, former and abbreviated names of a country in all languages. */
export function otherNamesOf(code: string): readonly string[] {
  if (!otherNames) {
    const [common, listed] = [commonNames(), aliases()];
    const all = (one: string): string[] => [
      ...new Set([...common.map((names) => names.of(one)!), ...(listed.get(one) ?? [])]),
    ];
    otherNames = new Map(COUNTRY_CODES.map((one) => [one, all(one)]));
  }
  return otherNames.get(code) ?? [];
}

function indexNames(): NonNullable<typeof names> {
  return {
    short: index((code) => Object.values(countryNames(code))),
    other: index(otherNamesOf),
  };
}

/** The customary names in Unicode CLDR, which are part of Node, for example "Russia" and "UK". */
function commonNames(): Intl.DisplayNames[] {
  return LANGUAGES.flatMap((tag) =>
    (["long", "short"] as const).map((style) => new Intl.DisplayNames(tag, { type: "region", style })),
  );
}

function aliases(): Map<string, string[]> {
  const byCode = new Map<string, string[]>();
  for (const line of COUNTRY_ALIASES.trim().split("\n")) {
    const [code, ...listed] = line.split("|") as [string, ...string[]];
    byCode.set(code, [...(byCode.get(code) ?? []), ...listed]);
  }
  return byCode;
}

/** Maps each folded name to the codes of the countries that have it. */
function index(namesOf: (code: string) => readonly string[]): Map<string, string[]> {
  const codes = new Map<string, string[]>();
  for (const code of COUNTRY_CODES)
    for (const key of new Set(namesOf(code).map(foldCountryName).filter(Boolean)))
      codes.set(key, [...(codes.get(key) ?? []), code]);
  return codes;
}
