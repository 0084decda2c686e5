import { useState } from "react";
import {
  StructureCancelRoundTableDocument,
  StructureChangeRoundTableDocument,
  StructureCreateRoundTableDocument,
  StructureRemoveRoundTableDocument,
} from "../../../api/generated/structure.js";
import { ChangeDialog } from "../../../features/structure/change-dialog.js";
import { type Option, SelectField, TextField } from "../../../features/structure/field.js";
import type { SendChange } from "../../../features/structure/use-change.js";
import { t } from "../../../messages/messages.js";
import { enumLabel } from "../../../parts/forms/action.js";
import type { Closable } from "../../../parts/forms/form-dialog.js";
import { useDraft } from "../../../parts/forms/use-draft.js";
import { useSendValues } from "./use-send-values.js";
import { SeatChoice } from "./seat-choice.js";
import {
  changedValues,
  type Delegation,
  maySit,
  nameOfRegion,
  type Region,
  type RoundTable,
  type SetUpConference,
  titleOf,
  useStructure,
} from "./structure.js";
import { changedTranslations, type Titles, toInput, TranslationFields, translationsOf } from "./translations.js";

/** Adds a round table. It starts with the usual seats of its kind, which can be changed before it is created. */
export function NewRoundTableDialog({ region, onClose }: Closable & { readonly region?: Region }) {
  const { conference, delegations, onChanged } = useStructure();
  const mutate = useSendValues();
  const options = useKindOptions(conference);
  const [choice, setChoice] = useState(region?.id ?? options[0]![0]);
  const [titles, setTitles] = useState<Titles>({ title: region ? nameOfRegion(region) : "", translations: {} });
  const [ticked, setTicked] = useState<ReadonlySet<string> | null>(null);
  const place = placeOf(choice);
  const seated = ticked ?? new Set(delegations.flatMap((one) => (sitsUsually(one, place) ? one.id : [])));
  const send: SendChange = ({ idempotencyKey }) => {
    const input = {
      conferenceId: conference.id,
      kind: place.kind,
      regionId: place.region?.id ?? null,
      title: titles.title,
      titleTranslations: toInput(titles.translations),
      delegationIds: ticked && delegations.flatMap(({ id }) => (ticked.has(id) ? id : [])),
      idempotencyKey,
    };
    return mutate(StructureCreateRoundTableDocument, { input });
  };
  const choose = (value: string): void => {
    setChoice(value);
    setTicked(null);
  };
  return (
    <ChangeDialog title={t("form.addTable")} label={t("place.add")} send={send} onDone={onChanged} onClose={onClose}>
      <TitleFields titles={titles} onChange={setTitles} />
      <SelectField
        name={place.region ? "regionId" : "kind"}
        label={t("place.kind")}
        options={options}
        value={choice}
        onChange={choose}
      />
      <details>
        <summary>{t("seats.count", { count: seated.size })}</summary>
        <SeatChoice
          name="delegationIds"
          candidates={delegations.filter((one) => maySit(one, place))}
          seated={seated}
          onChange={setTicked}
        />
      </details>
    </ChangeDialog>
  );
}

type Place = Pick<RoundTable, "kind" | "region">;

/** New regions join the list. No option leaves it, because a retry after a lost answer must send the same choice. */
function useKindOptions(conference: SetUpConference): Option[] {
  const [labels] = useState(() => new Map<string, string>());
  for (const [value, label] of kindOptions(conference)) labels.set(value, label);
  return [...labels];
}

/** The kinds that the conference can still get. The value of a regional round table is the id of its region. */
function kindOptions({ roundTables, regions }: SetUpConference): Option[] {
  const kinds = roundTables.some(({ kind }) => kind === "PLENARY") ? ["PANEL"] : ["PLENARY", "PANEL"];
  const bare = regions.filter(({ id }) => !roundTables.some(({ region }) => region?.id === id));
  const label = enumLabel("tableKind", "REGIONAL");
  return [
    ...kinds.map((kind): Option => [kind, enumLabel("tableKind", kind)]),
    ...bare.map((one): Option => [one.id, t("effect.value", { label, value: nameOfRegion(one) })]),
  ];
}

function placeOf(choice: string): Place {
  if (choice === "PLENARY" || choice === "PANEL") return { kind: choice, region: null };
  return { kind: "REGIONAL", region: { __typename: "Region", id: choice } };
}

function sitsUsually(delegation: Delegation, { kind, region }: Place): boolean {
  return region ? delegation.region?.id === region.id : kind === "PLENARY" || delegation.kind === "MEMBER";
}

function TitleFields({ titles, onChange }: { readonly titles: Titles; readonly onChange: (titles: Titles) => void }) {
  return (
    <>
      <TextField
        name="title"
        label={t("form.title")}
        limit={300}
        value={titles.title}
        onChange={(title) => onChange({ ...titles, title })}
      />
      <TranslationFields
        name="titleTranslations"
        original={titles.title}
        limit={300}
        value={titles.translations}
        onChange={(translations) => onChange({ ...titles, translations })}
      />
    </>
  );
}

interface RoundTableDialogProps extends Closable {
  readonly roundTable: RoundTable;
}

export function RenameRoundTableDialog({ roundTable, onClose }: RoundTableDialogProps) {
  const { conference, onChanged } = useStructure();
  const mutate = useSendValues();
  const current = conference.roundTables.find(({ id }) => id === roundTable.id) ?? roundTable;
  const first = { title: roundTable.title, translations: translationsOf(roundTable), code: roundTable.code };
  const [values, setValues] = useState(first);
  const input = {
    ...changedValues(first, { ...values, translations: first.translations }),
    ...changedTranslations(first, values, current),
    roundTableId: roundTable.id,
  };
  return (
    <ChangeDialog
      title={t("place.rename")}
      label={t("structure.save")}
      send={() => mutate(StructureChangeRoundTableDocument, { input })}
      onDone={onChanged}
      onClose={onClose}
    >
      <TitleFields titles={values} onChange={(titles) => setValues({ ...values, ...titles })} />
      <TextField
        name="code"
        label={t("form.code")}
        hint={t("place.codeWords")}
        refusals={{ VALUE_INVALID: t("refusal.VALUE_INVALID") }}
        limit={6}
        value={values.code}
        onChange={(code) => setValues({ ...values, code })}
      />
    </ChangeDialog>
  );
}

export function CancelRoundTableDialog({ roundTable, onClose }: RoundTableDialogProps) {
  const { conference, onChanged } = useStructure();
  const mutate = useSendValues();
  const { text: reason, write, remove } = useDraft(`cancel ${roundTable.id}`);
  const send: SendChange = ({ idempotencyKey }) =>
    mutate(StructureCancelRoundTableDocument, { input: { roundTableId: roundTable.id, reason, idempotencyKey } });
  const finish = (): void => {
    remove();
    onChanged();
  };
  return (
    <ChangeDialog
      isGrave
      title={t("cancelTable.title", { name: titleOf(roundTable) })}
      label={t("cancelTable.send")}
      closeLabel={t("page.back")}
      send={send}
      onDone={finish}
      onClose={onClose}
    >
      <p>{t("cancelTable.words")}</p>
      <p>{t(conference.conclusionsPublishedAt ? "cancelTable.final" : "cancelTable.reopens")}</p>
      <TextField name="reason" label={t("reopen.reason")} limit={500} value={reason} onChange={write} />
    </ChangeDialog>
  );
}

export function RemoveRoundTableDialog({ roundTable, onClose }: RoundTableDialogProps) {
  const { onChanged } = useStructure();
  const mutate = useSendValues();
  const send: SendChange = ({ idempotencyKey }) =>
    mutate(StructureRemoveRoundTableDocument, { input: { roundTableId: roundTable.id, idempotencyKey } });
  return (
    <ChangeDialog
      isGrave
      title={t("form.removeQuestion", { name: titleOf(roundTable) })}
      label={t("form.removeTable")}
      effects={[{ icon: "minus", title: t("place.removeEffect"), words: t("place.removeWords") }]}
      send={send}
      onDone={onChanged}
      onClose={onClose}
    />
  );
}
