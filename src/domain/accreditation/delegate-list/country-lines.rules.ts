import { findCountries } from "../../conference/find-countries.rules.js";
import { delegationFinder, type FoundDelegations, type Nameable } from "../find-delegations.rules.js";
import { cellsWith, type ListColumn } from "./columns.rules.js";
import { agreedMeaning, functionOf } from "./list-terms.rules.js";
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
  if (text === undefined || others.some((cell) => !/^\(?\p{Nd}+ /u.test(cell))) return null;
  if (cellsWith("FUNCTION", columns, row).some((cell) => functionOf(cell) !== null)) return null;
  return search.isCountry(text) ? text : null;
}

/** Returns the cells of a line that have letters. */
export function wordsIn({ cells }: TableRow): string[] {
  return cells.filter((cell) => cell !== "" && /\p{L}/u.test(cell)).map(oneLine);
}

/** Finds the delegations that the texts of a list mean. */
export class DelegationSearch<Delegation extends Nameable> {
  readonly find: (text: string) => FoundDelegations<Delegation>;

  constructor(delegations: readonly Delegation[]) {
    this.find = delegationFinder(delegations);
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
