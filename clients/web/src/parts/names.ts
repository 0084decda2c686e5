import { t, tag } from "../messages/messages.js";

interface Named {
  readonly kind?: string;
  readonly isChair?: boolean;
  readonly organisation: string | null;
  readonly country: { readonly code: string; readonly name: string } | null;
}

/** Returns the name of a delegation: its country in the current language, its organisation, or "Chair". */
export const nameOf = (delegation: Named): string =>
  delegation.isChair ? t("name.chair") : (delegation.country?.name ?? delegation.organisation ?? "?");

/**
 * Returns a short code for a delegation: the two-letter country code, or the first three letters of the organisation.
 */
export const codeOf = (delegation: Named): string =>
  delegation.country?.code ?? delegation.organisation?.slice(0, 3).toUpperCase() ?? "?";

/** Sorts names in the alphabetical order of the current language. */
export const sortNames = (names: readonly string[]): string[] => names.toSorted(new Intl.Collator(tag()).compare);

/** Sorts delegations, or objects that have one, by name in the current language: members first, then observers. */
export function sortByName<T>(items: readonly T[], delegationOf: (item: T) => Named): T[] {
  const { compare } = new Intl.Collator(tag());
  const isObserver = (item: T): number => (delegationOf(item).kind === "OBSERVER" ? 1 : 0);
  return items.toSorted(
    (a, b) => isObserver(a) - isObserver(b) || compare(nameOf(delegationOf(a)), nameOf(delegationOf(b))),
  );
}

/** Normalises a text for searching: lower case, without accents and apostrophes. */
export const searchable = (text: string): string =>
  text
    .normalize("NFKD")
    .replaceAll(/[\p{M}'’ʼ]/gu, "")
    .toLocaleLowerCase(tag());
