import { type FormEvent, useState } from "react";
import { comma, list, number } from "../../../messages/formats.js";
import { t } from "../../../messages/messages.js";
import { announceNow } from "../../../parts/announcer.js";
import { Icon } from "../../../parts/icon.js";
import { LimitedInput } from "../../../parts/forms/limited-field.js";
import { Menu } from "../../../parts/menu.js";
import { nameOf, searchable } from "../../../parts/names.js";
import { Select } from "../../../parts/forms/select.js";
import { type Choices, type Delegation, labelOf, mayMove, mayStay, type Plan, type PlannedRegion } from "./plan.js";

interface RegionRowsProps {
  readonly plan: Plan;
  readonly choices: Choices;
  readonly onChange: (choices: Choices) => void;
}

/** The regions with their countries and leads. A row unfolds its countries, and pressing one moves it. */
export function RegionRows({ plan, choices, onChange }: RegionRowsProps) {
  const [unfolded, setUnfolded] = useState<readonly (string | null)[]>([]);
  const move = (delegation: Delegation, to: PlannedRegion | null): void => {
    onChange({ ...choices, moves: { ...choices.moves, [delegation.id]: to?.key ?? null } });
    setUnfolded([...unfolded, to?.key ?? null]);
    announceNow(`${nameOf(delegation)}: ${to?.name ?? t("split.staying")}`);
    // The country is drawn anew in its other row.
    requestAnimationFrame(() => document.querySelector<HTMLElement>(`#country-${delegation.id} summary`)?.focus());
  };
  const countriesOf = (region: PlannedRegion | null) => {
    const key = region?.key ?? null;
    const isUnfolded = unfolded.includes(key);
    const toggle = (): void => setUnfolded(isUnfolded ? unfolded.filter((other) => other !== key) : [...unfolded, key]);
    return <Countries region={region} plan={plan} isUnfolded={isUnfolded} onToggle={toggle} onMove={move} />;
  };
  const chooseLead = (key: string, id: string): void =>
    onChange({ ...choices, leads: { ...choices.leads, [key]: id } });
  return (
    <>
      <div className="split-rows">
        <header className="small quiet">
          <span>{t(plan.isFirst ? "split.unofficial" : "split.pressToMove")}</span>
          <span aria-hidden="true">{t("split.whoLeads")}</span>
        </header>
        {plan.regions.map((region) => (
          <section key={region.key}>
            <h3>
              <bdi>{region.name}</bdi>
            </h3>
            <div>
              {countriesOf(region)}
              <Warning region={region} />
              {!region.isOver && <Unseated region={region} />}
            </div>
            {plan.meeting.includes(region) && <Lead region={region} onChoose={(id) => chooseLead(region.key, id)} />}
          </section>
        ))}
        {plan.staying.length > 0 && (
          <section>
            <h3>{t("split.staying")}</h3>
            <div>{countriesOf(null)}</div>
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

/** How many names a folded row has. The style sheet cuts those that do not fit. */
const FOLDED_NAMES = 12;

interface CountriesProps extends Pick<CountryProps, "plan" | "onMove"> {
  /** Null for those in no region. */
  readonly region: PlannedRegion | null;
  readonly isUnfolded: boolean;
  readonly onToggle: () => void;
}

function Countries({ region, plan, isUnfolded, onToggle, onMove }: CountriesProps) {
  const delegations = region?.delegations ?? plan.staying;
  if (delegations.length === 0) return null;
  const names = delegations.slice(0, FOLDED_NAMES).map(nameOf).join(comma());
  return (
    <>
      <button type="button" className="split-fold" aria-expanded={isUnfolded} onClick={onToggle}>
        <span className="unseen">{region?.name ?? t("split.staying")}</span>{" "}
        <b className="number">{number(delegations.length)}</b>{" "}
        <span className="small quiet">
          {isUnfolded ? t("split.pressCountry") : names + (delegations.length > FOLDED_NAMES ? " …" : "")}
        </span>
        <Icon name="down" />
      </button>
      {isUnfolded && (
        <ul>
          {delegations.map((delegation) => (
            <Country key={delegation.id} delegation={delegation} from={region} plan={plan} onMove={onMove} />
          ))}
        </ul>
      )}
    </>
  );
}

/** A lead that the region has already is changed on its card. */
function Lead({ region, onChoose }: { readonly region: PlannedRegion; readonly onChoose: (id: string) => void }) {
  const { name, people, lead, newLead } = region;
  const options = people.map((person) => ({ value: person.id, label: labelOf(person) }));
  return (
    <label>
      <span className="unseen">{t("lead.title", { name })}</span>
      <Select
        value={(lead ?? newLead)?.id ?? ""}
        options={[{ value: "", label: t("split.noLead") }, ...options]}
        disabled={lead !== undefined}
        onChoose={onChoose}
      />
    </label>
  );
}

interface CountryProps {
  readonly delegation: Delegation;
  readonly from: PlannedRegion | null;
  readonly plan: Plan;
  readonly onMove: (delegation: Delegation, to: PlannedRegion | null) => void;
}

function Country({ delegation, from, plan, onMove }: CountryProps) {
  const regions = plan.regions.filter((to) => mayMove(delegation, to));
  const others = [...regions, ...(mayStay(plan.isFirst, delegation) ? [null] : [])].filter((to) => to !== from);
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

function Unseated({ region: { unseated } }: { readonly region: PlannedRegion }) {
  if (unseated.length === 0) return null;
  return <p className="notice is-warning small">{t("split.lackSeats", { names: list(unseated.map(nameOf)) })}</p>;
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
