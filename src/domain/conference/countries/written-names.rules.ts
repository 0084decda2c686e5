/** Recognises the names of delegations in running text. */
import type { Delegation } from "../delegations/delegation.entity.js";
import { alpha3, COUNTRY_CODES, countryNames } from "./country-names.rules.js";
import { foldCountryName, otherNamesOf } from "./find-countries.rules.js";

export type NamedDelegation = Pick<Delegation, "id" | "countryCode" | "countryNames" | "organisation">;

export interface WrittenName {
  /** Null for a country without one of the delegations, and for a name that fits several of them. */
  readonly delegationId: string | null;
  readonly written: string;
}

/** "U.S.A." is one word. */
const WORD = /\p{L}(?:\.\p{L})+(?![\p{L}\p{N}])|[\p{L}\p{N}][\p{L}\p{N}\p{M}]*/gu;
/** What can stand between two words of a name. */
const GAP = /^[ \u00a0\u200e\u200f'’(),،.&/–\u2010\u2011-]{0,4}$/u;
const AND = /^(and|et|y)$/i;
/** No name is longer, in UTF-16 code units. */
const LONGEST_NAME = 400;
/** Abbreviations that are also ordinary words, and so count only in capitals. */
const ORDINARY_WORDS = new Set(["us", "car", "eau"]);
/** The title of a person, as in "Congo, Dr Okemba". */
const DOCTOR = /^Dr\.? \p{Lu}/u;
/** The part of a name that people also put last: "Congo DR", "Congo, Democratic Republic of the". */
const FORM_OF_STATE = /\b(republic|republique|republica|dr|rd|pdr|rdp)\b/;
/** These begin like a name of the United States. */
const AMERICAS = `Amérique latine|Amérique centrale|Amérique du Nord|Amérique du Sud|América Latina|América Central|
  América del Norte|América del Sur|أمريكا اللاتينية|أمريكا الوسطى|أمريكا الشمالية|أمريكا الجنوبية`.split("|");

/**
 * Returns a function that reads the name at the beginning of a text, in any language and in all forms that the list of
 * countries knows. Case, accents, articles and punctuation do not matter. The longest name wins, also that of a country
 * without one of the delegations: "Guinea-Bissau" never means Guinea.
 */
export function nameReader(delegations: readonly NamedDelegation[]): (text: string) => WrittenName | null {
  const known = (knownNames ??= indexNames());
  const own = new Map(
    delegations.flatMap(({ id, countryNames: names, organisation }) =>
      (organisation ? [organisation] : Object.values(names ?? {})).flatMap(keysOf).map((key) => [key, id] as const),
    ),
  );
  const ownBeginnings = beginningsOf(own.keys());
  const byCode = new Map(delegations.map(({ id, countryCode }) => [countryCode, id]));

  /** Returns undefined if it is no name. */
  const meaningOf = (key: string, written: string): string | null | undefined => {
    if (own.has(key)) return own.get(key);
    if (ORDINARY_WORDS.has(key) && written !== written.toUpperCase()) return undefined;
    const ids = (known.codes.get(key) ?? known.alpha3.get(written))?.flatMap((code) => byCode.get(code) ?? []);
    return ids && (ids.length === 1 ? ids[0] : null);
  };

  const read = (text: string, isNested = false): WrittenName | null => {
    let found: WrittenName | null = null;
    let [key, end] = ["", 0];
    for (const { 0: word, index } of text.slice(0, LONGEST_NAME).matchAll(WORD)) {
      if (!GAP.test(text.slice(end, index)) || (end > 0 && DOCTOR.test(text.slice(index)))) break;
      const folded = foldWord(word);
      end = index + word.length;
      if (!folded) continue;
      key = key ? `${key} ${folded}` : folded;
      const delegationId = meaningOf(key, text.slice(0, end));
      if (delegationId === undefined && !known.beginnings.has(key) && !ownBeginnings.has(key)) break;
      if (delegationId === undefined) continue;
      // In "Congo, DR Congo", the word "DR" begins the next name.
      if (found && known.inverted.has(key) && !isNested && endOfNextName(text, found.written.length) > end) break;
      found = { delegationId, written: withClosingBracket(text, end) };
    }
    return found;
  };

  const endOfNextName = (text: string, from: number): number => {
    const start = from + text.slice(from).search(/\p{L}/u);
    return start + (read(text.slice(start), true)?.written.length ?? 0);
  };
  return (text) => read(text);
}

/** The bracket may follow small words: "Bolivia (Plurinational State of)". */
function withClosingBracket(text: string, end: number): string {
  const rest = /^[\p{L} '’]{0,10}\)/u.exec(text.slice(end))?.[0] ?? "";
  const isOpen = /\([^)]*$/.test(text.slice(0, end));
  return text.slice(0, end + (isOpen && foldCountryName(rest) === "" ? rest.length : 0));
}

interface KnownNames {
  /** The countries that a folded name can mean. */
  readonly codes: ReadonlyMap<string, readonly string[]>;
  /** These count only in capitals: "CAN" and "PER" are also words. Codes of two letters have too many other meanings. */
  readonly alpha3: ReadonlyMap<string, readonly string[]>;
  /** The folded names that are known only in another order of words. */
  readonly inverted: ReadonlySet<string>;
  readonly beginnings: ReadonlySet<string>;
}

/** Built at the first use, because it would slow down the start of every command. */
let knownNames: KnownNames | undefined;

function indexNames(): KnownNames {
  // Later entries win: the official name "Congo" means only one country.
  const usual = new Map([
    ...AMERICAS.flatMap(keysOf).map((key): [string, string[]] => [key, []]),
    ...codesBy((code) => otherNamesOf(code).flatMap(keysOf)),
    ...codesBy((code) => Object.values(countryNames(code)).flatMap(keysOf)),
  ]);
  const inverted = codesBy((code) =>
    [...otherNamesOf(code), ...Object.values(countryNames(code))]
      .flatMap((name) => inversionsOf(keysOf(name)[0]!, usual))
      .filter((key) => !usual.has(key)),
  );
  const codes = new Map([...inverted, ...usual]);
  return {
    codes,
    alpha3: codesBy((code) => [alpha3(code)!]),
    inverted: new Set(inverted.keys()),
    beginnings: beginningsOf(codes.keys()),
  };
}

/** Returns a name with its first words at the end. "Sudan, south" is left out, because it would take the mention of Sudan. */
function inversionsOf(key: string, usual: ReadonlyMap<string, readonly string[]>): string[] {
  const words = key.split(" ");
  return words.slice(1).flatMap((word, index) => {
    const [first, rest] = [words.slice(0, index + 1).join(" "), words.slice(index + 1).join(" ")];
    const isCountry = usual.get(word)?.length === 1 || usual.get(rest)?.length === 1;
    return !isCountry || FORM_OF_STATE.test(first) ? `${rest} ${first}` : [];
  });
}

function codesBy(keysOfCountry: (code: string) => readonly string[]): Map<string, string[]> {
  const codes = new Map<string, string[]>();
  for (const code of COUNTRY_CODES)
    for (const key of new Set(keysOfCountry(code))) codes.set(key, [...(codes.get(key) ?? []), code]);
  return codes;
}

/** Returns the first word of each folded name, its first two words, and so on. */
function beginningsOf(keys: Iterable<string>): Set<string> {
  const beginnings = new Set<string>();
  for (const key of keys)
    for (let end = key.indexOf(" "); end > 0; end = key.indexOf(" ", end + 1)) beginnings.add(key.slice(0, end));
  return beginnings;
}

/** Returns a name folded word by word, with and without "and". */
function keysOf(name: string): string[] {
  const words = (name.replace("&", "and").match(WORD) ?? []).map(foldWord).filter(Boolean);
  return [words.join(" "), words.filter((word) => word !== "&").join(" ")];
}

/** Articles and "of" become empty. "And" stays, because it usually stands between two names. */
const foldWord = (word: string): string => (AND.test(word) ? "&" : foldCountryName(word));
