import { type KeyboardEvent, useState } from "react";
import { Problem } from "../../../parts/problem.js";
import { searchable } from "../../../parts/names.js";
import { number } from "../../../messages/formats.js";
import { t, tag } from "../../../messages/messages.js";
import { addDelegation, changeRegion, removeAllDelegations, removeDelegation } from "./changes.js";
import type { Delegation } from "./conference-draft.js";
import { delegationName } from "./delegation-name.js";
import { TextField, useField, useForm } from "./form-context.js";
import { PasteCountries } from "./paste-countries.js";
import { RegionOptions, Regions } from "./regions.js";
import { RemoveButton } from "./remove-button.js";

/** Step 2: the delegations with their regions, and the staff that looks after them. */
export function DelegationsStep() {
  const { draft, countries, change } = useForm();
  const [search, setSearch] = useState("");
  const { compare } = new Intl.Collator(tag());
  const shown = draft.delegations
    .map((delegation, index) => ({ delegation, index, name: delegationName(delegation, countries) }))
    .filter(({ name }) => searchable(name).includes(searchable(search)))
    .toSorted((a, b) => compare(a.name, b.name));
  return (
    <>
      <p className="quiet">{t("form.delegationsWords")}</p>
      <Regions />
      <PasteCountries />
      <AddDelegation />
      <ListProblem />
      {draft.delegations.length > 0 && (
        <>
          <label className="form-field">
            <span>{t("people.search")}</span>
            <input type="search" value={search} onChange={({ target }) => setSearch(target.value)} dir="auto" />
          </label>
          <div className="form-pasting">
            <p className="quiet" role="status">
              {t("people.shown", { shown: number(shown.length), all: number(draft.delegations.length) })}
            </p>
            <RemoveButton
              label={t("form.removeAll")}
              name={t("stage.delegations")}
              losses={[t("form.removeAllWords")]}
              onRemove={() => change(removeAllDelegations(draft))}
            />
          </div>
          <ul className="form-delegations" data-path="/delegations" tabIndex={-1}>
            {shown.map(({ delegation, index, name }) => (
              <DelegationRow key={delegation.ref} delegation={delegation} index={index} name={name} />
            ))}
          </ul>
        </>
      )}
      <Staff />
    </>
  );
}

/** A problem of the list as a whole, such as too many delegations. */
function ListProblem() {
  const problem = useForm().problems.find(({ path }) => path === "/delegations");
  return <Problem message={problem?.message ?? null} />;
}

/** Whether credentials are examined, and the names of those who look after the delegations. */
function Staff() {
  const { draft, change } = useForm();
  const { conference } = draft;
  const { requiresCredentials = true } = conference;
  return (
    <>
      <div>
        <label className="tick">
          <input
            type="checkbox"
            checked={requiresCredentials}
            onChange={({ target }) =>
              change({ ...draft, conference: { ...conference, requiresCredentials: target.checked } })
            }
          />
          {t("form.credentials")}
        </label>
        <p className="quiet">{t(requiresCredentials ? "form.credentialsWords" : "form.noCredentialsWords")}</p>
      </div>
      <div className="form-halves">
        <TextField
          path="/secretariat"
          label={t("form.secretariat")}
          hint={t("form.secretariatWords")}
          value={draft.secretariat}
          onChange={(secretariat) => ({ ...draft, secretariat })}
        />
        {requiresCredentials && (
          <TextField
            path="/credentialsOfficer"
            label={t("role.CREDENTIALS_OFFICER")}
            hint={t("form.officerWords")}
            value={draft.credentialsOfficer}
            onChange={(credentialsOfficer) => ({ ...draft, credentialsOfficer })}
          />
        )}
      </div>
    </>
  );
}

interface DelegationRowProps {
  readonly delegation: Delegation;
  readonly index: number;
  readonly name: string;
}

function DelegationRow({ delegation, index, name }: DelegationRowProps) {
  const { draft, change } = useForm();
  const path = `/delegations/${index}`;
  const [attributes, problem] = useField(path);
  return (
    <li>
      <bdi>{name}</bdi>
      {delegation.kind === "MEMBER" && draft.regions.length > 0 ? (
        <select
          {...attributes}
          aria-label={t("form.regionOf", { name })}
          value={delegation.region ?? ""}
          onChange={({ target }) => change(changeRegion(draft, index, target.value), path)}
        >
          <RegionOptions />
        </select>
      ) : (
        <span className="quiet" data-path={path} tabIndex={-1}>
          {delegation.kind === "OBSERVER" && t("people.observer")}
        </span>
      )}
      <button type="button" className="button is-small" onClick={() => change(removeDelegation(draft, delegation.ref))}>
        {t("form.remove")}
        <span className="unseen"> {name}</span>
      </button>
      {problem}
    </li>
  );
}

/** Adds a country to a region, or an organisation as an observer. */
function AddDelegation() {
  const { draft, countries, change } = useForm();
  const [country, setCountry] = useState("");
  const [region, setRegion] = useState("");
  const [organisation, setOrganisation] = useState("");
  const present = new Set(draft.delegations.map((one) => one.country));
  const { compare } = new Intl.Collator(tag());
  const absent = [...countries].filter(([code]) => !present.has(code)).toSorted(([, a], [, b]) => compare(a, b));
  const addCountry = (): void => {
    if (country !== "") change(addDelegation(draft, { country, region }));
    setCountry("");
  };
  const addOrganisation = (): void => {
    if (organisation.trim() !== "") change(addDelegation(draft, { organisation: organisation.trim() }));
    setOrganisation("");
  };
  const onEnter = (event: KeyboardEvent): void => {
    if (event.key !== "Enter") return;
    event.preventDefault();
    addOrganisation();
  };
  return (
    <details className="form-more">
      <summary>{t("form.addDelegation")}</summary>
      <div className="form-adding">
        <label className="form-field">
          <span>{t("people.country")}</span>
          <select value={country} onChange={({ target }) => setCountry(target.value)}>
            <option value="">{t("list.choosePlease")}</option>
            {absent.map(([code, name]) => (
              <option key={code} value={code}>
                {name}
              </option>
            ))}
          </select>
        </label>
        <label className="form-field">
          <span>{t("form.region")}</span>
          <select value={region} onChange={({ target }) => setRegion(target.value)}>
            <RegionOptions />
          </select>
        </label>
        <button type="button" className="button" onClick={addCountry}>
          {t("form.addCountry")}
        </button>
        <label className="form-field is-wide">
          <span>{t("form.organisation")}</span>
          <input
            value={organisation}
            dir="auto"
            onChange={({ target }) => setOrganisation(target.value)}
            onKeyDown={onEnter}
          />
        </label>
        <button type="button" className="button" onClick={addOrganisation}>
          {t("form.addOrganisation")}
        </button>
      </div>
    </details>
  );
}
