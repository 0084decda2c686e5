import { countryNames } from "../conference/countries/country-names.rules.js";
import { findCountries, foldCountryName } from "../conference/countries/find-countries.rules.js";

/** What a list can call a delegation. */
export interface Nameable {
  /** The alpha-2 code of the country; null for an organisation. */
  readonly country: string | null;
  /** The name of the organisation, or the names of the country that only this conference uses. */
  readonly names: readonly string[];
}

/** “Congo” is the official short name of one country, and people also use it for the other one. */
const CONGO = new Set(Object.values(countryNames("CG")).map(foldCountryName));

export interface FoundDelegations<Delegation> {
  readonly found: readonly Delegation[];
  /** False if the text can also mean another country, even one without a delegation at the conference. */
  readonly isClear: boolean;
}

/**
 * Returns a function that finds the delegation that a text in a list means: by a code or name of its country, or the name
 * of its organisation.
 */
export function delegationFinder<Delegation extends Nameable>(
  delegations: readonly Delegation[],
): (text: string) => FoundDelegations<Delegation> {
  const byName = new Map<string, Delegation[]>();
  for (const delegation of delegations)
    for (const key of new Set(delegation.names.map(foldCountryName)))
      byName.set(key, [...(byName.get(key) ?? []), delegation]);
  const find = (text: string): FoundDelegations<Delegation> => {
    const key = foldCountryName(text);
    const named = byName.get(key);
    if (named) return { found: named, isClear: named.length === 1 };
    const codes = CONGO.has(key) ? ["CD", "CG"] : findCountries(text);
    const found = delegations.filter(({ country }) => country !== null && codes.includes(country));
    return { found, isClear: found.length === 1 && codes.length === 1 };
  };
  // A list repeats its countries.
  const known = new Map<string, FoundDelegations<Delegation>>();
  return (text) => known.get(text) ?? known.set(text, find(text)).get(text)!;
}
