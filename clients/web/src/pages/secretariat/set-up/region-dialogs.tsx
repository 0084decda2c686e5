import { useState } from "react";
import {
  StructureChangeRegionDocument,
  StructureCreateRegionDocument,
  StructureRemoveRegionDocument,
} from "../../../api/generated/structure.js";
import type { Locale } from "../../../api/generated/types.js";
import { ChangeDialog } from "../../../features/structure/change-dialog.js";
import { TextField } from "../../../features/structure/field.js";
import type { SendChange } from "../../../features/structure/use-change.js";
import { LOCALES, t } from "../../../messages/messages.js";
import type { Closable } from "../../../parts/forms/form-dialog.js";
import { useSendValues } from "./use-send-values.js";
import { changedValues, nameOfRegion, type Region, useStructure } from "./structure.js";
import { toInput, TranslationFields, type Translations } from "./translations.js";

/** Adds a region, or renames one. */
export function RegionDialog({ region, onClose }: Closable & { readonly region?: Region }) {
  const { conference, onChanged } = useStructure();
  const mutate = useSendValues();
  // The language of `name` in the API.
  const main = conference.workingLanguages.includes("EN") ? "EN" : conference.workingLanguages[0]!;
  const [first] = useState(() => namesOf(region, main));
  const [name, setName] = useState(first.name);
  const [translations, setTranslations] = useState(first.translations);
  const send: SendChange = ({ idempotencyKey }) => {
    if (!region) {
      const input = { conferenceId: conference.id, name, nameTranslations: toInput(translations), idempotencyKey };
      return mutate(StructureCreateRegionDocument, { input });
    }
    // The API removes no translation, so an emptied one becomes the name.
    const changed = Object.entries(changedValues(first.translations, translations));
    const nameTranslations = toInput(Object.fromEntries(changed.map(([one, text]) => [one, text.trim() || name])));
    const input = { regionId: region.id, nameTranslations, ...(name !== first.name && { name }) };
    return mutate(StructureChangeRegionDocument, { input });
  };
  const refusals = { VALUE_REPEATED: t("region.repeated") };
  return (
    <ChangeDialog
      title={t(region ? "region.rename" : "form.addRegion")}
      label={t(region ? "structure.save" : "region.add")}
      send={send}
      onDone={onChanged}
      onClose={onClose}
    >
      <TextField name="name" label={t("people.name")} refusals={refusals} limit={100} value={name} onChange={setName} />
      <TranslationFields
        name="nameTranslations"
        original={name}
        limit={100}
        languages={LOCALES.filter((one) => one !== main)}
        refusals={refusals}
        value={translations}
        onChange={setTranslations}
      />
    </ChangeDialog>
  );
}

function namesOf(region: Region | undefined, main: Locale): { name: string; translations: Translations } {
  if (!region) return { name: "", translations: {} };
  const name = nameOfRegion(region, main);
  const others = region.names.filter((one) => one.name !== name);
  return { name, translations: Object.fromEntries(others.map((one) => [one.locale, one.name])) };
}

export function RemoveRegionDialog({ region, onClose }: Closable & { readonly region: Region }) {
  const { onChanged } = useStructure();
  const mutate = useSendValues();
  return (
    <ChangeDialog
      isGrave
      title={t("form.removeQuestion", { name: nameOfRegion(region) })}
      label={t("region.remove")}
      effects={[{ icon: "minus", title: t("region.removeEffect"), words: t("region.removeWords") }]}
      send={({ idempotencyKey }) =>
        mutate(StructureRemoveRegionDocument, { input: { regionId: region.id, idempotencyKey } })
      }
      onDone={onChanged}
      onClose={onClose}
    />
  );
}
