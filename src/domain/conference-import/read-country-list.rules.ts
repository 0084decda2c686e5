import { hasLetter } from "./list-lines.rules.js";
import { delegationFinder } from "../accreditation/find-delegations.rules.js";
import { COUNTRY_CODES } from "../conference/countries/country-names.rules.js";

/** The limits of a pasted list, in UTF-16 code units and in parts between separators. All countries together need less than a quarter. */
export const MAX_LIST_LENGTH = 40_000;
export const MAX_LIST_PARTS = 2_000;

/** One name in a list. */
export interface ListedCountry {
  readonly text: string;
  /** The countries that the text can mean. */
  readonly countryCodes: readonly string[];
  /** Whether it certainly means the one country in `countryCodes`. */
  readonly isClear: boolean;
}

/** Returns the names in a pasted list of countries, in their order; null if the list is too long. */
export function readCountryList(text: string): ListedCountry[] | null {
  if (text.length > MAX_LIST_LENGTH) return null;
  const cells = text
    .replace(/\p{Cf}/gu, "")
    .replace(/\p{Zs}+/gu, " ")
    .split(BETWEEN_CELLS)
    .map((cell) => cell.trim().replace(NUMBERING, ""))
    .filter(hasLetter)
    .map((cell) => cell.split(BETWEEN_PARTS));
  const count = cells.reduce((sum, parts) => sum + (parts.length + 1) / 2, 0);
  if (count > MAX_LIST_PARTS) return null;
  const names = cells.flatMap(readCell); // a part can have many codes
  return names.length > MAX_LIST_PARTS ? null : names;
}

/** What is never part of a name: line ends, tabs, semicolons, bullets, and numbers such as "2." within a line. */
const BETWEEN_CELLS = /[\n\r\t\v\f\u2028\u2029;؛|•·]| \(?\p{Nd}{1,3}[.)] /u;
const NUMBERING = /^(?:\(?\p{Nd}{1,4} ?[-–.):]?|\(?(?:[a-z]|[ivx]{1,5})[.)] |[-–—*\p{So}\p{Co}]+) ?/u;
/** Commas and "and" separate names, but are also part of some: "Korea, Republic of", "Trinidad and Tobago". */
const BETWEEN_PARTS = /( ?[,،] ?(?:(?:and|et|y|e|&) |و ?)?| (?:and|et|y|e|&) | و ?)/u;
/** The longest name with separators has three parts: "Saint Helena, Ascension and Tristan da Cunha". */
const MOST_PARTS = 3;
/** Words such as "No." and "Can", which are also codes. */
const WORD_OR_CODE = /^(?:[A-Z][a-z]{1,2}|[A-Za-z]{2,3}\.)$/;

const findCountry = delegationFinder(COUNTRY_CODES.map((country) => ({ country, names: [] })));

/** `parts` has a separator at each odd position. */
function readCell(parts: readonly string[]): ListedCountry[] {
  const names: ListedCountry[] = [];
  for (let start = 0; start < parts.length;) {
    const { name, length } = longestName(parts, start);
    const [previous, separator = ""] = [names.at(-1), parts[start - 1]];
    // "Food and Agriculture Organization" is one unknown name.
    if (previous?.countryCodes.length === 0 && name.countryCodes.length === 0 && !/[,،]/.test(separator))
      names[names.length - 1] = { ...name, text: previous.text + separator + name.text };
    else if (hasLetter(name.text)) names.push(...(splitCodes(name) ?? [name]));
    start += length + 1;
  }
  return names;
}

/** Parts are joined if together they name a country. "China, Macao" among other names can also be two, so "China" is a question. */
function longestName(parts: readonly string[], start: number): { name: ListedCountry; length: number } {
  for (let length = Math.min(2 * MOST_PARTS - 1, parts.length - start); length > 1; length -= 2) {
    const joined = parts.slice(start, start + length);
    const own = joined.filter((_part, place) => place % 2 === 0);
    if (!own.every(hasLetter)) continue;
    const name = lookUp(joined.join(""));
    if (name.countryCodes.length === 0) continue;
    const alone = own.map(lookUp);
    const areSeveral =
      alone.every(({ isClear }) => isClear) && new Set(alone.map((one) => one.countryCodes[0])).size > 1;
    return areSeveral && length < parts.length
      ? { name: { ...alone[0]!, isClear: false }, length: 1 }
      : { name, length };
  }
  return { name: readName(parts[start]!.replace(NUMBERING, "")), length: 1 };
}

/** "Austria (AT)" is clear, because both parts agree. "Switzerland (observer)" is a question. */
function readName(text: string): ListedCountry {
  const whole = lookUp(text);
  if (whole.countryCodes.length > 0) return whole;
  const parts = text
    .split(/[()[\]:]| [-–—] /)
    .filter(hasLetter)
    .map(lookUp);
  const countryCodes = [...new Set(parts.flatMap((part) => part.countryCodes))];
  return { ...whole, countryCodes, isClear: countryCodes.length === 1 && parts.every((part) => part.isClear) };
}

function lookUp(part: string): ListedCountry {
  const text = part.trim();
  const { found, isClear } = findCountry(text.replace(/["“”«»]/g, ""));
  return { text, countryCodes: found.map(({ country }) => country), isClear: isClear && !WORD_OR_CODE.test(text) };
}

/** Returns the countries of "AT DE FRA"; null unless all words are codes in capitals. */
function splitCodes({ text, countryCodes }: ListedCountry): ListedCountry[] | null {
  if (countryCodes.length > 0 || !/^[A-Z]{2,3}(?: [A-Z]{2,3}){1,400}$/.test(text)) return null;
  const codes = text.split(" ").map(lookUp);
  return codes.every(({ isClear }) => isClear) ? codes : null;
}
