import { useRef, useState } from "react";
import { list } from "../../../messages/formats.js";
import { language, t } from "../../../messages/messages.js";
import { enumLabel } from "../../../parts/forms/action.js";
import { addRegion, removeRegion, renameRegion } from "./changes.js";
import type { ConferenceDraft, LanguageTag, Names, Region } from "./conference-draft.js";
import { TextField, useForm, usePlacing } from "./form-context.js";
import { addSuggestedRegions } from "./place-countries.js";
import { RemoveButton } from "./remove-button.js";

/** The regions with their names. A conference without any is offered the suggested ones. */
export function Regions() {
  const { draft, change } = useForm();
  const placing = usePlacing();
  const { regions } = draft;
  const summary = useRef<HTMLElement>(null);
  /** The button that was pressed disappears. */
  const changeAll = (changed: ConferenceDraft): void => {
    change(changed);
    summary.current?.focus();
  };
  return (
    <>
      {regions.length === 0 && (
        <div className="notice">
          <p>{t("form.offeredRegions", { names: list(placing.suggested.map(regionName)) })}</p>
          <p className="row-of-buttons">
            <button type="button" className="button" onClick={() => changeAll(addSuggestedRegions(draft, placing))}>
              {t("form.useRegions")}
            </button>
          </p>
        </div>
      )}
      <details className="form-more">
        <summary ref={summary}>{t("form.regions", { count: regions.length })}</summary>
        <p className="quiet">{t("form.regionsWords")}</p>
        {regions.map((region, index) => (
          <RegionFields key={region.code} region={region} index={index} />
        ))}
        <div className="row-of-buttons">
          <button type="button" className="button" onClick={() => change(addRegion(draft, { [language()]: "" }))}>
            {t("form.addRegion")}
          </button>
          {regions.length > 1 && (
            <RemoveButton
              label={t("form.removeAll")}
              name={t("form.allRegions")}
              losses={[t("form.removeRegionsWords")]}
              onRemove={() => changeAll(regions.reduce((changed, { code }) => removeRegion(changed, code), draft))}
            />
          )}
        </div>
      </details>
    </>
  );
}

/** One name is enough. Those in the other working languages are folded away. */
function RegionFields({ region, index }: { readonly region: Region; readonly index: number }) {
  const { draft, change } = useForm();
  const { names } = region;
  const path = `/regions/${index}`;
  const main = language() in names ? language() : ((Object.keys(names)[0] as LanguageTag | undefined) ?? language());
  const name = names[main] ?? "";
  const others = draft.conference.workingLanguages.filter((tag) => tag !== main);
  const [initialName] = useState(name);
  // Translations of the former name would otherwise stay unseen.
  const areOutdated = name !== initialName && others.some((tag) => names[tag] && names[tag] !== name);
  // An earlier edition has copies of the name in the languages without one of their own.
  const withName = (text: string): Names => ({
    ...Object.fromEntries(Object.entries(names).map(([tag, old]) => [tag, old !== "" && old === name ? text : old])),
    [main]: text,
  });
  return (
    <div className="form-region" data-path={path} tabIndex={-1}>
      <TextField
        path={`${path}/names/${main}`}
        label={t("form.regionName", { position: index + 1 })}
        isLabelHidden
        placeholder={t("people.name")}
        value={name}
        onChange={(text) => renameRegion(draft, index, withName(text))}
      />
      <RemoveButton
        label={t("form.remove")}
        name={regionName(region)}
        losses={lossesOf(region, draft)}
        onRemove={() => change(removeRegion(draft, region.code))}
      />
      {others.length > 0 && (
        <details open={areOutdated || undefined}>
          <summary>
            {t("structure.translations")}
            <span className="unseen"> {regionName(region)}</span>
          </summary>
          <div className="form-thirds">
            {others.map((tag) => (
              <TextField
                key={tag}
                path={`${path}/names/${tag}`}
                label={t("form.titleIn", { language: enumLabel("language", tag.toUpperCase()) })}
                placeholder={name}
                value={names[tag] ?? ""}
                onChange={(text) => renameRegion(draft, index, { ...names, [tag]: text })}
              />
            ))}
          </div>
        </details>
      )}
    </div>
  );
}

/** Returns what else is lost if a region is removed. */
function lossesOf({ code }: Region, { delegations, roundTables }: ConferenceDraft): string[] {
  const members = delegations.filter(({ region }) => region === code).length;
  const roundTable = roundTables.find(({ region }) => region === code);
  return [
    ...(members > 0 ? [t("form.regionMembers", { count: members })] : []),
    ...(roundTable ? [t("form.regionTable", { items: t("form.items", { count: roundTable.agenda.length }) })] : []),
  ];
}

export function RegionOptions({ none = t("form.noRegion") }: { readonly none?: string }) {
  const { regions } = useForm().draft;
  return (
    <>
      <option value="">{none}</option>
      {regions.map((one) => (
        <option key={one.code} value={one.code}>
          {regionName(one)}
        </option>
      ))}
    </>
  );
}

/** Returns the name of a region in the current language, or in another one. */
export const regionName = ({ names }: Region): string =>
  names[language()] || names.en || Object.values(names).find((name) => name !== "") || t("form.region");
