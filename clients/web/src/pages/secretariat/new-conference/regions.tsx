import { language, t } from "../../../messages/messages.js";
import { enumLabel } from "../../../parts/action.js";
import { addRegion, removeRegion, replaceAt } from "./changes.js";
import type { ConferenceDraft, Region } from "./conference-draft.js";
import { TextField, useForm } from "./form-context.js";
import { RemoveButton } from "./remove-button.js";

/** The names of the regions in the working languages. */
export function Regions() {
  const { draft, change } = useForm();
  const { regions, conference } = draft;
  return (
    <details className="form-more">
      <summary>{t("form.regions", { count: regions.length })}</summary>
      <p className="quiet">{t("form.regionsWords")}</p>
      {regions.map((region, index) => (
        <fieldset key={region.code} className="form-region" data-path={`/regions/${index}`} tabIndex={-1}>
          <legend dir="auto">{regionName(region)}</legend>
          {conference.workingLanguages.map((one) => (
            <TextField
              key={one}
              path={`/regions/${index}/names/${one}`}
              label={enumLabel("language", one.toUpperCase())}
              value={region.names[one] ?? ""}
              onChange={(name) => {
                const names = { ...region.names, [one]: name };
                return { ...draft, regions: replaceAt(regions, index, { ...region, names }) };
              }}
            />
          ))}
          <RemoveButton
            label={t("form.remove")}
            name={regionName(region)}
            losses={lossesOf(region, draft)}
            onRemove={() => change(removeRegion(draft, region.code))}
          />
        </fieldset>
      ))}
      <button type="button" className="button" onClick={() => change(addRegion(draft))}>
        {t("form.addRegion")}
      </button>
    </details>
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

export function RegionOptions() {
  const { regions } = useForm().draft;
  return (
    <>
      <option value="">{t("form.noRegion")}</option>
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
