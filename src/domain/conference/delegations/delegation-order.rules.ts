import { compareNames, type NamesByTag } from "../countries/country-names.rules.js";

interface OrderedDelegation {
  readonly kind: string;
  readonly countryNames: NamesByTag | null;
  readonly organisation: string | null;
}

/**
 * Returns the language in whose alphabetical order a conference lists its delegations: the one that the rule set names,
 * otherwise English if it is a working language, otherwise the first working language.
 */
export function orderLanguage(rule: string | undefined, workingLanguages: readonly string[]): string {
  return rule ?? (workingLanguages.includes("en") ? "en" : workingLanguages[0]!);
}

/**
 * Returns the delegations in the order in which the conference lists, seats and calls them: members, then observers, each
 * by name in one language. This is the only place that decides the order. It is stored as `Delegation.position`, so
 * that it does not depend on the version of the server or of PostgreSQL.
 */
export function sortDelegations<T extends OrderedDelegation>(delegations: readonly T[], tag: string): T[] {
  const compare = compareNames(tag);
  const nameOf = ({ countryNames, organisation }: T): string => countryNames?.[tag] ?? organisation ?? "";
  const isObserver = ({ kind }: T): number => (kind === "OBSERVER" ? 1 : 0);
  return delegations.toSorted((a, b) => isObserver(a) - isObserver(b) || compare(nameOf(a), nameOf(b)));
}
