import { type FormEvent, useState } from "react";
import { list, number } from "../../../messages/formats.js";
import { t } from "../../../messages/messages.js";
import { announceNow } from "../../../parts/announcer.js";
import { LimitedInput } from "../../../parts/limited-field.js";
import { Menu } from "../../../parts/menu.js";
import { nameOf, searchable } from "../../../parts/names.js";
import { type Choices, type Delegation, mayStay, type Plan, type PlannedRegion } from "./plan.js";

interface RegionRowsProps {
  readonly plan: Plan;
  readonly choices: Choices;
  readonly onChange: (choices: Choices) => void;
}

/** The regions with their countries. Pressing a country moves it. */
export function RegionRows({ plan, choices, onChange }: RegionRowsProps) {
  const move = (delegation: Delegation, to: PlannedRegion | null): void => {
    onChange({ ...choices, moves: { ...choices.moves, [delegation.id]: to?.key ?? null } });
    announceNow(`${nameOf(delegation)}: ${to?.name ?? t("split.staying")}`);
    // The country is drawn anew in its other row.
    requestAnimationFrame(() => document.querySelector<HTMLElement>(`#country-${delegation.id} summary`)?.focus());
  };
  const countries = (delegations: readonly Delegation[], from: PlannedRegion | null) => (
    <ul>
      {delegations.map((delegation) => (
        <Country key={delegation.id} delegation={delegation} from={from} plan={plan} onMove={move} />
      ))}
    </ul>
  );
  return (
    <>
      <p className="small quiet">{t(plan.isFirst ? "split.unofficial" : "split.pressToMove")}</p>
      <div className="split-rows">
        {plan.regions.map((region) => (
          <section key={region.key}>
            <h3>
              <bdi>{region.name}</bdi> <span className="quiet">{number(region.delegations.length)}</span>
            </h3>
            <div>
              {countries(region.delegations, region)}
              <Warning region={region} />
              {plan.meeting.includes(region) && <Unseated region={region} kind="OBSERVER" />}
              {!region.isOver && <Unseated region={region} kind="MEMBER" />}
            </div>
          </section>
        ))}
        {plan.staying.length > 0 && (
          <section>
            <h3>{t("split.staying")}</h3>
            {countries(plan.staying, null)}
          </section>
        )}
      </div>
      {plan.moved.length > 0 && <p className="notice is-warning">{t("split.movedWarning")}</p>}
      {plan.isFirst && (
        <NewRegion plan={plan} onAdd={(name) => onChange({ ...choices, newNames: [...choices.newNames, name] })} />
      )}
    </>
  );
}

interface CountryProps {
  readonly delegation: Delegation;
  readonly from: PlannedRegion | null;
  readonly plan: Plan;
  readonly onMove: (delegation: Delegation, to: PlannedRegion | null) => void;
}

function Country({ delegation, from, plan, onMove }: CountryProps) {
  const others = [...plan.regions, ...(mayStay(plan.isFirst, delegation) ? [null] : [])].filter((to) => to !== from);
  return (
    <li id={`country-${delegation.id}`}>
      <Menu className="split-country" label={nameOf(delegation)}>
        {() => (
          <>
            <p className="small quiet">{t("split.moveTo", { name: nameOf(delegation) })}</p>
            {others.map((to) => (
              <button
                key={to?.key ?? ""}
                type="button"
                className="button is-plain"
                onClick={() => onMove(delegation, to)}
              >
                {to?.name ?? t("split.stay")}
              </button>
            ))}
          </>
        )}
      </Menu>
    </li>
  );
}

function Warning({ region: { isOver, memberCount } }: { readonly region: PlannedRegion }) {
  if (!isOver && memberCount > 1) return null;
  return (
    <p className="small quiet">{t(isOver ? "split.isOver" : memberCount === 0 ? "split.isEmpty" : "split.isAlone")}</p>
  );
}

function Unseated({ region, kind }: { readonly region: PlannedRegion; readonly kind: Delegation["kind"] }) {
  const names = region.unseated.flatMap((delegation) => (delegation.kind === kind ? nameOf(delegation) : []));
  if (names.length === 0) return null;
  return (
    <p className="notice is-warning small">
      {t(kind === "MEMBER" ? "split.lackSeats" : "split.getSeats", { names: list(names) })}
    </p>
  );
}

function NewRegion({ plan, onAdd }: { readonly plan: Plan; readonly onAdd: (name: string) => void }) {
  const [name, setName] = useState<string | null>(null);
  const add = (event: FormEvent): void => {
    event.preventDefault();
    const typed = name!.trim();
    if (typed && plan.regions.every((region) => searchable(region.name) !== searchable(typed))) onAdd(typed);
    setName(null);
  };
  if (name === null)
    return (
      <p>
        <button type="button" className="button is-small" onClick={() => setName("")}>
          {t("split.newRegion")} …
        </button>
      </p>
    );
  return (
    <form className="form split-form" onSubmit={add}>
      <label>
        {t("split.regionName")}
        <LimitedInput limit={100} dir="auto" autoFocus value={name} onChange={({ target }) => setName(target.value)} />
      </label>
      <button type="submit" className="button">
        {t("split.addRegion")}
      </button>
    </form>
  );
}
