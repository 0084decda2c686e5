import { COUNTRY_CODES, countryNames } from "../../conference/countries/country-names.rules.js";
import { findCountries, otherNamesOf } from "../../conference/countries/find-countries.rules.js";
import { delegationFinder, type FoundDelegations, type Nameable } from "../find-delegations.rules.js";
import { cellsWith, type ListColumn } from "./columns.rules.js";
import { agreedMeaning, foldTerm, functionOf } from "./list-terms.rules.js";
import { misspellingTest } from "./misspellings.rules.js";
import { oneLine, type TableRow } from "./table.rules.js";

/**
 * Returns the country or organisation if the line names one and nobody: some lists group the people below such lines. A
 * number can stand next to it, or a note with a number, such as “3 delegates”.
 */
export function countryLineIn(
  row: TableRow,
  columns: readonly ListColumn[],
  search: DelegationSearch<Nameable>,
): string | null {
  const [text, ...others] = wordsIn(row);
  if (text === undefined || !others.every(isCount)) return null;
  if (cellsWith("FUNCTION", columns, row).some((cell) => functionOf(cell) !== null)) return null;
  return search.isCountry(text) ? text : null;
}

/** Whether a cell is a note with a number, such as “3 delegates”. */
export const isCount = (cell: string): boolean => /^\(?\p{Nd}+ /u.test(cell);

/** Words around the country in a title, such as “Delegation of Kenya”. */
const TITLE_WORDS = new Set(
  `delegation delegates participants members list country délégués membres liste pays delegación delegados participantes
   miembros lista país وفد قائمة أعضاء الدولة`
    .split(/\s+/)
    .map(foldTerm),
);
const LONGEST_TITLE = 400;

/** Returns the countries whose list the titles say this is. The venue in “Annual meeting, Nairobi, Kenya” is none. */
export function countriesInTitles(titles: readonly TableRow[], search: DelegationSearch<Nameable>): string[] {
  const texts = titles.flatMap(wordsIn).filter((text) => text.length <= LONGEST_TITLE);
  const named = texts.flatMap((text) =>
    [text, ...text.split(/[,;/|()]|\s[-–—]\s/)].flatMap((part) => {
      const words = part.split(/[\s:]+/);
      if (!words.some((word) => TITLE_WORDS.has(foldTerm(word)))) return [];
      const start = words.findIndex((word) => foldTerm(word) !== "" && !TITLE_WORDS.has(foldTerm(word)));
      return words
        .slice(start)
        .filter((word) => !TITLE_WORDS.has(foldTerm(word)))
        .join(" ")
        .trim();
    }),
  );
  return [...new Set([...texts, ...named])].filter((text) => search.isCountry(text));
}

/** Returns the cells of a line that have letters. */
export function wordsIn({ cells }: TableRow): string[] {
  return cells.filter((cell) => cell !== "" && /\p{L}/u.test(cell)).map(oneLine);
}

/** Built at the first use: few lists need it. */
let resemblesAnyCountry: ((text: string) => boolean) | undefined;

/** Finds the delegations that the texts of a list mean. */
export class DelegationSearch<Delegation extends Nameable> {
  readonly find: (text: string) => FoundDelegations<Delegation>;
  private readonly resemblesOwnName: (text: string) => boolean;

  constructor(delegations: readonly Delegation[]) {
    this.find = delegationFinder(delegations);
    this.resemblesOwnName = misspellingTest(delegations.flatMap(({ names }) => names));
  }

  /** Whether a text may be a misspelt country or organisation. */
  resemblesCountry(text: string): boolean {
    resemblesAnyCountry ??= misspellingTest(
      COUNTRY_CODES.flatMap((code) => [...Object.values(countryNames(code)), ...otherNamesOf(code)]),
    );
    return resemblesAnyCountry(text) || this.resemblesOwnName(text);
  }

  /** Returns null if the text is unknown or ambiguous. */
  readonly findClearly = (text: string): Delegation | null =>
    agreedMeaning(text, (part) => {
      const { found, isClear } = this.find(part);
      return isClear ? found[0]! : null;
    });

  readonly isDelegation = (text: string): boolean => this.findClearly(text) !== null;

  readonly isValue = (text: string): boolean => this.isDelegation(text) || functionOf(text) !== null;

  /** Also true for countries without a delegation. A code must be in capitals, because “Ben” is a name and the code of Benin. */
  isCountry(text: string): boolean {
    if (text.length <= 3 && text !== text.toUpperCase()) return false;
    return this.find(text).found.length > 0 || findCountries(text).length > 0 || this.isDelegation(text);
  }
}
