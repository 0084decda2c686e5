import { useState } from "react";
import { StructureAddDelegationsDocument, StructureCountriesDocument } from "../../../api/generated/structure.js";
import type { NewDelegationInput, StructureCountriesQuery } from "../../../api/generated/types.js";
import { ChangeDialog } from "../../../features/structure/change-dialog.js";
import type { Effect } from "../../../features/structure/effects.js";
import { type Option, SelectField, TextField } from "../../../features/structure/field.js";
import type { SendChange } from "../../../features/structure/use-change.js";
import { locale, t, tag } from "../../../messages/messages.js";
import type { Closable } from "../../../parts/forms/form-dialog.js";
import { Loading } from "../../../parts/frame/loading.js";
import { searchable } from "../../../parts/names.js";
import { usePolledQuery } from "../../../parts/requests/use-polled-query.js";
import { useSendValues } from "./use-send-values.js";

interface AddDelegationDialogProps extends Closable {
  readonly conferenceId: string;
  /** What a list of delegates calls the delegation. The country of this name is chosen at first. */
  readonly listed?: string;
  /** Gets the code of the country, or the name of the organisation. */
  readonly onAdded: (value: string) => void;
}

interface Values {
  readonly kind: "MEMBER" | "OBSERVER" | "ORGANISATION";
  readonly countryCode: string;
  readonly organisation: string;
  readonly regionId: string;
}

/** Adds a country or an organisation, also one that has left. It needs nothing of the page around it. */
export function AddDelegationDialog({ conferenceId, listed = "", onAdded, onClose }: AddDelegationDialogProps) {
  const mutate = useSendValues();
  const { data, error, reload } = usePolledQuery(StructureCountriesDocument, { id: conferenceId, locale: locale() }, 0);
  const [chosen, setChosen] = useState<Partial<Values>>({});
  const countryCode = findCountry(data?.countries ?? [], listed);
  const values: Values = { kind: "MEMBER", countryCode, organisation: listed, regionId: "", ...chosen };
  const delegation = toInput(values);
  // Only the dry run knows, because a delegation that comes back keeps its credentials.
  const [lacksCredentials, setLacksCredentials] = useState(false);
  const send: SendChange = async (attempt) => {
    const input = { ...attempt, conferenceId, delegations: [delegation] };
    const outcome = await mutate(StructureAddDelegationsDocument, { input, locale: locale() });
    const added = outcome.kind === "done" ? outcome.success.delegations : [];
    if (attempt.dryRun)
      setLacksCredentials(added.some(({ credentials }) => credentials === "PENDING" || credentials === "REJECTED"));
    return outcome;
  };
  const effects: Effect[] = [{ icon: "person", title: t("joining.noPeople"), words: t("joining.noPeopleWords") }];
  if (lacksCredentials && values.kind === "MEMBER")
    effects.unshift({ icon: "warning", title: t("joining.noVote"), words: t("joining.noVoteWords") });
  return (
    <ChangeDialog
      hasDryRun
      title={t("joining.title")}
      label={t("joining.send")}
      effects={effects}
      send={send}
      onDone={() => onAdded(delegation.countryCode ?? values.organisation.trim())}
      onClose={onClose}
    >
      <Fields data={data} values={values} set={(some) => setChosen((earlier) => ({ ...earlier, ...some }))} />
      {!data && <Loading error={error} retry={reload} />}
    </ChangeDialog>
  );
}

type Countries = StructureCountriesQuery["countries"];

function findCountry(countries: Countries, text: string): string {
  const wanted = searchable(text.trim());
  const isMeant = ({ code, alpha3, names }: Countries[number]): boolean =>
    [code, alpha3, ...names.map(({ name }) => name)].some((one) => searchable(one) === wanted);
  return (wanted && countries.find(isMeant)?.code) || "";
}

function toInput({ kind, countryCode, organisation, regionId }: Values): NewDelegationInput {
  const represented = kind === "ORGANISATION" ? { organisation } : { countryCode, kind };
  return { ...represented, regionId: regionId || null };
}

interface FieldsProps {
  readonly data: StructureCountriesQuery | undefined;
  readonly values: Values;
  readonly set: (values: Partial<Values>) => void;
}

const KINDS = ["MEMBER", "OBSERVER", "ORGANISATION"] as const;

function Fields({ data, values, set }: FieldsProps) {
  const regions = data?.conference?.regions ?? [];
  const needsRegion = values.kind === "MEMBER" && regions.some(({ roundTable }) => roundTable);
  const none: Option = ["", t(needsRegion ? "structure.choose" : "joining.noRegion")];
  return (
    <>
      <SelectField
        name="delegations.0.kind"
        label={t("joining.kind")}
        refusals={{ VALUES_CONFLICT: t("joining.otherKind") }}
        options={KINDS.map((kind) => [kind, t(`joining.${kind}`)])}
        value={values.kind}
        onChange={(kind) => set({ kind })}
      />
      {values.kind === "ORGANISATION" ? (
        <TextField
          name="delegations.0.organisation"
          label={t("people.name")}
          limit={200}
          value={values.organisation}
          onChange={(organisation) => set({ organisation })}
        />
      ) : (
        <SelectField
          name="delegations.0.countryCode"
          label={t("people.country")}
          refusals={{ VALUE_UNKNOWN: t("change.missing") }}
          options={[["", t("structure.choose")], ...countryOptions(data, values.countryCode)]}
          value={values.countryCode}
          onChange={(countryCode) => set({ countryCode })}
        />
      )}
      {regions.length > 0 && (
        <SelectField
          name="delegations.0.regionId"
          label={t("joining.region")}
          refusals={{ VALUE_MISSING: t("joining.needsRegion") }}
          options={[none, ...regions.map(({ id, name }): Option => [id, name])]}
          value={values.regionId}
          onChange={(regionId) => set({ regionId })}
        />
      )}
    </>
  );
}

/** The countries that have no delegation, and the chosen one. */
function countryOptions(data: StructureCountriesQuery | undefined, chosen: string): Option[] {
  const present = new Set(data?.conference?.delegations.map(({ country }) => country?.code));
  const { compare } = new Intl.Collator(tag());
  return (data?.countries ?? [])
    .filter(({ code }) => code === chosen || !present.has(code))
    .map(({ code, names }): Option => [code, names.find((one) => one.locale === locale())?.name ?? code])
    .sort(([, a], [, b]) => compare(a, b));
}
