import "./seat-choice.css";
import { useState } from "react";
import { FieldGroup, Tick } from "../../../features/structure/field.js";
import { t } from "../../../messages/messages.js";
import { nameOf, searchable } from "../../../parts/names.js";
import type { Delegation } from "./structure.js";

interface SeatChoiceProps {
  /** The field of the input. */
  readonly name: string;
  readonly candidates: readonly Delegation[];
  readonly seated: ReadonlySet<string>;
  readonly refusals?: Readonly<Record<string, string>> | undefined;
  readonly onChange: (seated: ReadonlySet<string>) => void;
}

/** A list of delegations to tick. "All" and "None" act on those that the search shows. */
export function SeatChoice({ name, candidates, seated, refusals, onChange }: SeatChoiceProps) {
  const [search, setSearch] = useState("");
  const shown = candidates.filter((one) => searchable(nameOf(one)).includes(searchable(search.trim())));
  const set = (some: readonly Delegation[], isSeated: boolean): void => {
    const next = new Set(seated);
    for (const { id } of some)
      if (isSeated) next.add(id);
      else next.delete(id);
    onChange(next);
  };
  return (
    <FieldGroup
      name={name}
      label={t("people.shown", { shown: shown.length, all: candidates.length })}
      refusals={refusals}
    >
      <div className="seat-search">
        <input
          type="search"
          aria-label={t("people.search")}
          placeholder={t("people.search")}
          value={search}
          onChange={({ target }) => setSearch(target.value)}
          onKeyDown={(event) => event.key === "Enter" && event.preventDefault()}
        />
        <button type="button" className="button is-plain is-small" onClick={() => set(shown, true)}>
          {t("seats.all")}
        </button>
        <button type="button" className="button is-plain is-small" onClick={() => set(shown, false)}>
          {t("seats.none")}
        </button>
      </div>
      <div className="seat-choice">
        {shown.map((one) => (
          <Tick
            key={one.id}
            label={one.kind === "OBSERVER" ? t("seats.observer", { name: nameOf(one) }) : nameOf(one)}
            isTicked={seated.has(one.id)}
            onChange={(isTicked) => set([one], isTicked)}
          />
        ))}
      </div>
    </FieldGroup>
  );
}
