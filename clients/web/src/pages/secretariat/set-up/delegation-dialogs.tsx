import { useState } from "react";
import {
  StructureChangeDelegationDocument,
  StructureCountryNamesDocument,
  StructureWithdrawDelegationDocument,
} from "../../../api/generated/structure.js";
import { ChangeDialog } from "../../../features/structure/change-dialog.js";
import { FieldGroup, TextField } from "../../../features/structure/field.js";
import type { SendChange } from "../../../features/structure/use-change.js";
import { locale, LOCALES, t } from "../../../messages/messages.js";
import { enumLabel } from "../../../parts/forms/action.js";
import type { Closable } from "../../../parts/forms/form-dialog.js";
import { Loading } from "../../../parts/frame/loading.js";
import { nameOf } from "../../../parts/names.js";
import { usePolledQuery } from "../../../parts/requests/use-polled-query.js";
import { useSendValues } from "./use-send-values.js";
import { type Delegation, nameOfRegion, type Region, useStructure } from "./structure.js";
import type { Translations } from "./translations.js";

interface DelegationDialogProps extends Closable {
  readonly delegation: Delegation;
}

export function MoveDialog({
  delegation,
  region,
  onClose,
}: DelegationDialogProps & { readonly region: Region | null }) {
  const { onChanged } = useStructure();
  const mutate = useSendValues();
  const name = nameOf(delegation);
  const send: SendChange = (attempt) =>
    mutate(StructureChangeDelegationDocument, {
      input: { ...attempt, delegationId: delegation.id, regionId: region?.id ?? null },
      locale: locale(),
    });
  return (
    <ChangeDialog
      hasDryRun
      title={region ? t("move.title", { name, region: nameOfRegion(region) }) : t("move.out", { name })}
      label={t("move.send", { name })}
      effects={[{ icon: "check", title: t("move.badges") }]}
      send={send}
      onDone={onChanged}
      onClose={onClose}
    />
  );
}

export function WithdrawDialog({ delegation, onClose }: DelegationDialogProps) {
  const { onChanged } = useStructure();
  const mutate = useSendValues();
  const name = nameOf(delegation);
  const send: SendChange = (attempt) =>
    mutate(StructureWithdrawDelegationDocument, {
      input: { ...attempt, delegationId: delegation.id },
      locale: locale(),
    });
  return (
    <ChangeDialog
      hasDryRun
      isGrave
      title={t("withdraw.title", { name })}
      label={t("withdraw.send", { name })}
      effects={[{ icon: "check", title: t("withdraw.stays"), words: t("withdraw.again") }]}
      send={send}
      onDone={onChanged}
      onClose={onClose}
    />
  );
}

/** Corrects the names of a country and its bureau, or the name of an organisation. Only what was typed is sent. */
export function NamesDialog({ delegation, onClose }: DelegationDialogProps) {
  const { onChanged } = useStructure();
  const mutate = useSendValues();
  const [names, setNames] = useState<Translations>({});
  const [texts, setTexts] = useState<{ readonly bureau?: string; readonly organisation?: string }>({});
  const input = {
    ...texts,
    delegationId: delegation.id,
    names: LOCALES.flatMap((one) => (names[one] === undefined ? [] : { locale: one, text: names[one] })),
  };
  return (
    <ChangeDialog
      title={t("effect.value", { label: t("names.correct"), value: nameOf(delegation) })}
      label={t("structure.save")}
      send={(attempt) =>
        mutate(StructureChangeDelegationDocument, { input: { ...input, ...attempt }, locale: locale() })
      }
      onDone={onChanged}
      onClose={onClose}
    >
      <p>{t("names.words")}</p>
      {delegation.organisation === null ? (
        <CountryFields
          id={delegation.id}
          names={names}
          bureau={texts.bureau}
          onNames={setNames}
          onBureau={(bureau) => setTexts({ bureau })}
        />
      ) : (
        <TextField
          name="organisation"
          label={t("people.name")}
          limit={200}
          value={texts.organisation ?? delegation.organisation}
          onChange={(organisation) => setTexts({ organisation })}
        />
      )}
    </ChangeDialog>
  );
}

interface CountryFieldsProps {
  readonly id: string;
  readonly names: Translations;
  readonly bureau: string | undefined;
  readonly onNames: (names: Translations) => void;
  readonly onBureau: (bureau: string) => void;
}

function CountryFields({ id, names, bureau, onNames, onBureau }: CountryFieldsProps) {
  const { data, error, reload } = usePolledQuery(StructureCountryNamesDocument, { id }, 0);
  const country = data?.delegation?.country;
  if (!country) return <Loading error={error} retry={reload} />;
  return (
    <>
      <FieldGroup name="names" label={t("people.country")}>
        {LOCALES.map((one) => (
          <TextField
            key={one}
            name={`names.${one}`}
            label={t("structure.inLanguage", { language: enumLabel("language", one) })}
            lang={one.toLowerCase()}
            limit={200}
            value={names[one] ?? country.names.find((name) => name.locale === one)?.name ?? ""}
            onChange={(text) => onNames({ ...names, [one]: text })}
          />
        ))}
      </FieldGroup>
      <TextField
        name="bureau"
        label={t("names.bureau")}
        limit={200}
        value={bureau ?? country.bureau ?? ""}
        onChange={onBureau}
      />
    </>
  );
}
