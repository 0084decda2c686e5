import { useState } from "react";
import { PeopleCountriesDocument } from "../../../api/generated/people.js";
import type { PeopleCountriesQuery } from "../../../api/generated/types.js";
import { locale, t } from "../../../messages/messages.js";
import { Loading } from "../../../parts/frame/loading.js";
import { searchable } from "../../../parts/names.js";
import { useQuery } from "../../../parts/requests/use-query.js";

export type Country = PeopleCountriesQuery["countries"][number];

interface CountrySearchProps {
  readonly label: string;
  /** Says what pressing a country does. */
  readonly labelOf: (country: Country) => string;
  readonly exceptCode?: string | undefined;
  readonly isBusy: boolean;
  readonly onChoose: (country: Country) => void;
}

const MOST_MATCHES = 5;

/** Finds a country by a part of its name in any language. Enter takes it only if no other matches, as Nigeria does "Niger". */
export function CountrySearch({ label, labelOf, exceptCode, isBusy, onChoose }: CountrySearchProps) {
  const [{ data, error }, refetch] = useQuery({ query: PeopleCountriesDocument, variables: { locale: locale() } });
  const [typed, setTyped] = useState("");
  const wanted = searchable(typed.trim());
  const rankOf = ({ name }: Country): number => (searchable(name).startsWith(wanted) ? 0 : 1);
  const matches = (wanted && data ? data.countries : [])
    .filter(
      ({ code, knownNames }) => code !== exceptCode && knownNames.some((name) => searchable(name).includes(wanted)),
    )
    .sort((a, b) => rankOf(a) - rankOf(b) || a.name.length - b.name.length);
  return (
    <>
      <label>
        {label}
        <input
          dir="auto"
          autoComplete="off"
          value={typed}
          onChange={({ target }) => setTyped(target.value)}
          onKeyDown={({ key }) => key === "Enter" && matches.length === 1 && onChoose(matches[0]!)}
        />
      </label>
      <div className="country-matches">
        {!data && <Loading error={error} retry={refetch} />}
        {data && matches.length === 0 && (
          <p className="quiet" role="status">
            {t(wanted ? "mend.noCountry" : "mend.typeCountry")}
          </p>
        )}
        {matches.slice(0, MOST_MATCHES).map((country) => (
          <button
            key={country.code}
            type="button"
            className="button"
            aria-disabled={isBusy}
            onClick={() => onChoose(country)}
          >
            {labelOf(country)}
          </button>
        ))}
      </div>
    </>
  );
}
