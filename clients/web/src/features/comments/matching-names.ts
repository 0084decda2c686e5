import { searchable, sortNames } from "../../parts/names.js";

export interface DelegationNames {
  /** The name in the language of the page. */
  readonly shown: string;
  readonly others: readonly string[];
}

/**
 * Returns the shown names of the delegations that somebody may mean, the most likely first. Enter takes the first, so a whole
 * name, also with its words in another order, comes before a beginning: "USA", "Congo DR".
 */
export function matchingNames(delegations: readonly DelegationNames[], typed: string): string[] {
  const letters = searchable(typed);
  const sorted = (name: string): string => wordsOf(name).toSorted().join(" ");
  const whole = /\s$/.test(typed) ? null : sorted(typed);
  const begins = (name: string): boolean => searchable(name).startsWith(letters);
  const hasWord = (name: string): boolean => ` ${searchable(name)}`.replace(/[-(]| ال/g, " ").includes(` ${letters}`);
  // "Mar" begins "Marshall Islands", and is the code of Morocco only in capitals.
  const isWhole = (name: string): boolean =>
    sorted(name) === whole && (name !== name.toUpperCase() || !/[a-z]/.test(typed));
  const tests: readonly ((names: DelegationNames) => boolean)[] = [
    ({ shown }) => sorted(shown) === whole,
    ({ others }) => others.some(isWhole),
    ({ shown }) => begins(shown),
    ({ shown }) => hasWord(shown),
    ({ others }) => letters.length > 2 && others.some(begins),
  ];
  return [...new Set(tests.flatMap((fits) => sortNames(delegations.filter(fits).map(({ shown }) => shown))))];
}

const wordsOf = (name: string): string[] =>
  searchable(name)
    .replaceAll(".", "")
    .match(/[\p{L}\p{N}]+/gu) ?? [];
