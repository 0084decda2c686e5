// A frozen copy for the migration of this folder. Never change it (docs/decisions/0035-releases-and-upgrades.md).
import type { NamesByTag } from "./country-names.js";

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
 * by name in one language.
 */
export function sortDelegations<T extends OrderedDelegation>(delegations: readonly T[], tag: string): T[] {
  const collator = new Intl.Collator(tag);
  const nameOf = ({ countryNames, organisation }: T): string => countryNames?.[tag] ?? organisation ?? "";
  const isObserver = ({ kind }: T): number => (kind === "OBSERVER" ? 1 : 0);
  return delegations.toSorted((a, b) => isObserver(a) - isObserver(b) || collator.compare(nameOf(a), nameOf(b)));
}
