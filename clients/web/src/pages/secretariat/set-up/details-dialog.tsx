import { useState } from "react";
import { StructureChangeConferenceDocument } from "../../../api/generated/structure.js";
import type { Locale } from "../../../api/generated/types.js";
import { ChangeDialog } from "../../../features/structure/change-dialog.js";
import type { Effect } from "../../../features/structure/effects.js";
import { FieldGroup, RangeField, SelectField, TextField, Tick } from "../../../features/structure/field.js";
import type { SendChange } from "../../../features/structure/use-change.js";
import { days, list, zoneName } from "../../../messages/formats.js";
import { locale, LOCALES, t } from "../../../messages/messages.js";
import { enumLabel } from "../../../parts/forms/action.js";
import type { Closable } from "../../../parts/forms/form-dialog.js";
import { useSendValues } from "./use-send-values.js";
import { changedValues, type SetUpConference, useStructure } from "./structure.js";
import { changedTranslations, TranslationFields, type Translations, translationsOf } from "./translations.js";

interface Values {
  readonly title: string;
  readonly translations: Translations;
  readonly theme: string;
  readonly city: string;
  readonly startsOn: string;
  readonly endsOn: string;
  readonly timeZone: string;
  readonly workingLanguages: readonly Locale[];
  readonly seriesCode: string;
  readonly seriesTitle: string;
  readonly number: string;
}

interface FieldsProps {
  readonly values: Values;
  readonly set: (values: Partial<Values>) => void;
}

/** Changes the details of the conference. New days, a new time zone and other languages show their consequences first. */
export function DetailsDialog({ onClose }: Closable) {
  const { conference, onChanged } = useStructure();
  const mutate = useSendValues();
  const [first] = useState(() => valuesOf(conference));
  const [values, setValues] = useState(first);
  const set = (some: Partial<Values>): void => setValues((earlier) => ({ ...earlier, ...some }));
  const { number, workingLanguages, ...texts } = changedValues(first, { ...values, translations: first.translations });
  const input = {
    ...texts,
    ...changedTranslations(first, values, conference),
    ...(workingLanguages && { workingLanguages: [...workingLanguages] }),
    ...(number && { number: Number(number) }),
    conferenceId: conference.id,
  };
  const send: SendChange = (attempt) =>
    mutate(StructureChangeConferenceDocument, { input: { ...input, ...attempt }, locale: locale() });
  const effects = describe(first, values);
  return (
    <ChangeDialog
      title={t("details.edit")}
      label={t("structure.save")}
      hasDryRun={effects.length > 0}
      effects={effects}
      send={send}
      onDone={onChanged}
      onClose={onClose}
    >
      <TextField
        name="title"
        label={t("form.title")}
        limit={300}
        value={values.title}
        onChange={(title) => set({ title })}
      />
      <TranslationFields
        name="titleTranslations"
        original={values.title}
        limit={300}
        value={values.translations}
        onChange={(changed) => set({ translations: changed })}
      />
      <TextField
        name="theme"
        label={t("details.theme")}
        limit={300}
        value={values.theme}
        onChange={(theme) => set({ theme })}
      />
      <CityAndDayFields values={values} set={set} />
      <Languages values={values} set={set} />
      <Symbols values={values} set={set} />
      <TextField
        name="seriesTitle"
        label={t("form.series")}
        limit={300}
        value={values.seriesTitle}
        onChange={(seriesTitle) => set({ seriesTitle })}
      />
    </ChangeDialog>
  );
}

function valuesOf(conference: SetUpConference): Values {
  const { title, city, startsOn, endsOn, timeZone, workingLanguages } = conference;
  return {
    title,
    translations: translationsOf(conference),
    theme: conference.theme ?? "",
    city,
    startsOn,
    endsOn,
    timeZone,
    workingLanguages,
    seriesCode: conference.series.code,
    seriesTitle: conference.seriesTitle,
    number: String(conference.number),
  };
}

/** Names the changes that have consequences. */
function describe(first: Values, values: Values): Effect[] {
  const changes: readonly (readonly [label: string, show: (values: Values) => string])[] = [
    [t("details.days"), ({ startsOn, endsOn }) => (isDay(startsOn) && isDay(endsOn) ? days(startsOn, endsOn) : "")],
    [t("form.timeZone"), ({ timeZone }) => timeZone],
    [t("form.languages"), ({ workingLanguages }) => list(workingLanguages.map((one) => enumLabel("language", one)))],
  ];
  const effects = changes
    .filter(([, show]) => show(first) !== show(values))
    .map(([label, show]): Effect => ({
      icon: "pen",
      title: t("effect.value", { label, value: show(values) }),
      words: t("effect.before", { value: show(first) }),
    }));
  const { city, timeZone } = values;
  if (city && city === first.city && timeZone !== first.timeZone)
    effects.push({ icon: "warning", title: t("effect.sameCity", { city }), words: t("effect.sameCityWords") });
  return effects;
}

const isDay = (text: string): boolean => !Number.isNaN(Date.parse(`${text}T00:00:00Z`));

const DAY = { type: "date", min: "1971-01-01", max: "2999-12-31" } as const;

function CityAndDayFields({ values, set }: FieldsProps) {
  const [zones] = useState(() => [...new Set([values.timeZone, ...Intl.supportedValuesOf("timeZone"), "UTC"])].sort());
  const refusals = { VALUE_OUT_OF_RANGE: t("details.endsTooEarly") };
  return (
    <>
      <div className="change-row">
        <TextField
          name="city"
          label={t("form.city")}
          limit={100}
          value={values.city}
          onChange={(city) => set({ city })}
        />
        <SelectField
          name="timeZone"
          label={t("form.timeZone")}
          options={zones.map((zone) => [zone, zoneName(zone)])}
          value={values.timeZone}
          onChange={(timeZone) => set({ timeZone })}
        />
      </div>
      <div className="change-row">
        {(["startsOn", "endsOn"] as const).map((name) => (
          <RangeField
            {...DAY}
            key={name}
            name={name}
            label={t(name === "startsOn" ? "form.firstDay" : "form.lastDay")}
            refusals={refusals}
            value={values[name]}
            onChange={(day) => set({ [name]: day })}
          />
        ))}
      </div>
    </>
  );
}

function Languages({ values: { workingLanguages }, set }: FieldsProps) {
  const refusals = { VALUE_OUT_OF_RANGE: t("details.noLanguage"), VALUE_MISSING: t("details.noLanguage") };
  return (
    <FieldGroup name="workingLanguages" label={t("form.languages")} refusals={refusals}>
      <div className="choices">
        {LOCALES.map((one) => (
          <Tick
            key={one}
            label={enumLabel("language", one)}
            isTicked={workingLanguages.includes(one)}
            onChange={(isTicked) =>
              set({
                workingLanguages: isTicked
                  ? [...workingLanguages, one]
                  : workingLanguages.filter((other) => other !== one),
              })
            }
          />
        ))}
      </div>
    </FieldGroup>
  );
}

function Symbols({ values, set }: FieldsProps) {
  return (
    <div className="change-row">
      <TextField
        name="seriesCode"
        label={t("form.code")}
        hint={t("form.codeWords")}
        refusals={{ VALUE_INVALID: t("refusal.VALUE_INVALID") }}
        limit={12}
        value={values.seriesCode}
        onChange={(seriesCode) => set({ seriesCode })}
      />
      <RangeField
        type="number"
        min={1}
        max={9999}
        name="number"
        label={t("form.number")}
        value={values.number}
        onChange={(number) => set({ number })}
      />
    </div>
  );
}
