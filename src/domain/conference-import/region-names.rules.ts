import { COUNTRY_CODES, countryNames, LANGUAGES } from "../conference/countries/country-names.rules.js";
import { foldCountryName, otherNamesOf } from "../conference/countries/find-countries.rules.js";
import { SUGGESTED_REGIONS } from "../conference/regions/suggested-regions.rules.js";

/** What a heading of a pasted list stands for. */
export interface NamedRegion {
  readonly name: string;
  /** Null unless it is one of the suggested regions. */
  readonly suggestedCode: string | null;
}

/** Returns a function that finds the region that a text names: one of `ownNames`, a suggested one, or a part of the world. */
export function regionFinder(ownNames: readonly string[]): (text: string) => NamedRegion | undefined {
  const own = new Map(ownNames.map((name) => [regionKey(name), name]));
  return (text) => {
    const key = regionKey(text);
    const [name, known] = [own.get(key), (wellKnown ??= indexRegions()).get(key)];
    return name === undefined && known === undefined ? undefined : { name: name ?? text, suggestedCode: known ?? null };
  };
}

/** Spellings of one name have the same key, with or without the word "region". */
export function regionKey(text: string): string {
  const words = foldCountryName(text.replace(/(?<!\p{L})و(?=ال|جنوب|شمال)/gu, "")).split(" ");
  return words.filter((word) => !REGION_WORDS.has(word)).join(" ") || words.join(" ");
}

const keysOf = (names: string): ReadonlySet<string> => new Set(names.split("|").map(foldCountryName));

const REGION_WORDS = keysOf("region|regions|regiones|regional|régional|group|groupe|grupo|منطقة|إقليم|مجموعة");
const COUNTRY_WORDS = keysOf(
  "country|countries|state|states|member|members|delegation|delegations|participants|participating|list|" +
    "pays|état|états|membre|membres|liste|país|países|estado|estados|miembro|miembros|delegación|delegaciones|" +
    "participantes|lista|بلد|بلدان|دولة|دول|عضو|أعضاء|وفد|وفود|مشاركون|مشاركة|قائمة",
);
const OBSERVER_WORDS = keysOf("observer|observers|observateur|observateurs|observador|observadores|مراقب|مراقبون");

const wordsOf = (text: string): string[] => foldCountryName(text).split(" ");

/** Such as "Region" above a column. */
export const saysRegion = (text: string): boolean => wordsOf(text).every((word) => REGION_WORDS.has(word));
/** Such as "Country" above a column, or "List of member states" above the list. */
export const saysCountries = (text: string): boolean => wordsOf(text).every((word) => COUNTRY_WORDS.has(word));
export const saysObservers = (text: string): boolean => wordsOf(text).some((word) => OBSERVER_WORDS.has(word));

const OTHER_NAMES: Readonly<Record<string, string>> = {
  AMERICAS: "America|Amérique|أمريكا|الأمريكتين|الأمريكيتان|الأمريكيتين",
  ASIA_SOUTH_PACIFIC: "Asia-Pacific|Asie-Pacifique|Asia-Pacífico|آسيا والمحيط الهادئ",
  MIDDLE_EAST_NORTH_AFRICA: "MENA|Oriente Medio y Norte de África|Medio Oriente y Norte de África",
};
/** The continents and their parts in the standard M49 of the United Nations. */
const AREAS = "003 005 009 011 013 014 015 017 018 021 029 030 034 035 039 142 143 145 151 154 155 202 419";
const OTHER_AREAS =
  "Middle East|Moyen-Orient|Oriente Medio|الشرق الأوسط|North Africa|Afrique du Nord|West Africa|Afrique de l’Ouest|" +
  "East Africa|Afrique de l’Est|Central Africa|Pacific|Pacifique|Pacífico|Latin America and the Caribbean";

/** The code of the suggested region, or null, by key. Built at the first use, like the names of countries. */
let wellKnown: Map<string, string | null> | undefined;

function indexRegions(): Map<string, string | null> {
  const areas = LANGUAGES.flatMap((tag) => {
    const names = new Intl.DisplayNames(tag, { type: "region" });
    return AREAS.split(" ").map((code) => names.of(code)!);
  });
  return new Map<string, string | null>([
    ...[...areas, ...OTHER_AREAS.split("|")].map((name) => [regionKey(name), null] as const),
    ...SUGGESTED_REGIONS.flatMap(({ code, names }) =>
      [...Object.values(names), ...(OTHER_NAMES[code]?.split("|") ?? [])].map(
        (name) => [regionKey(name), code] as const,
      ),
    ),
  ]);
}

let countryKeys: readonly string[] | undefined;

/** Whether a text is the name of a country but for two wrong letters, or one if it is short. */
export function resemblesCountry(text: string): boolean {
  countryKeys ??= [
    ...new Set(
      COUNTRY_CODES.flatMap((code) => [...Object.values(countryNames(code)), ...otherNamesOf(code)]).map(plain),
    ),
  ];
  const key = plain(text);
  return countryKeys.some((name) => differsAtMost(key, name, key.length < 5 ? 1 : 2));
}

const plain = (text: string): string => text.normalize("NFKD").replace(/\P{L}/gu, "").toLowerCase();

function differsAtMost(a: string, b: string, edits: number): boolean {
  if (Math.abs(a.length - b.length) > edits) return false;
  let same = 0;
  while (same < a.length && a[same] === b[same]) same += 1;
  if (same === a.length || same === b.length) return true;
  const rest = (inA: number, inB: number): boolean =>
    differsAtMost(a.slice(same + inA), b.slice(same + inB), edits - 1);
  return edits > 0 && (rest(1, 1) || rest(1, 0) || rest(0, 1));
}
