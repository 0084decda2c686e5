import { useState } from "react";
import { Link } from "wouter";
import { enumLabel } from "../../../parts/forms/action.js";
import { day, zoneName } from "../../../messages/formats.js";
import { t } from "../../../messages/messages.js";
import { takeOverAgendas } from "./changes.js";
import { changeCity, chooseTimeZone } from "./city-zones.js";
import type { ConferenceDraft, Edition, LanguageTag } from "./conference-draft.js";
import { dateIn } from "../../../parts/dates.js";
import { TextField, useField, useForm } from "./form-context.js";

const LANGUAGES: readonly LanguageTag[] = ["ar", "en", "fr", "es"];

export const EMPTY = "empty";
export const TEMPLATE = "template";

/** Returns the name of the draft for an edition, such as HNCB/16. */
export const startOf = ({ series, conference }: Edition): string => `${series.code}/${conference.number}`;

const isEdition = (start: string): boolean => start !== EMPTY && start !== TEMPLATE;

/** Browsers write dates in numbers, whose order differs between countries. */
const dateInWords = (field: string): string | undefined => (dateIn(field) === "" ? undefined : day(field));

interface ConferenceStepProps {
  readonly editions: readonly Edition[];
  /** The draft that is open: the empty one, the template or an edition. */
  readonly start: string;
  readonly onStart: (start: string) => void;
}

/** Step 1: what the form starts from, and the title, place, dates and languages of the conference. */
export function ConferenceStep({ editions, start, onStart }: ConferenceStepProps) {
  const { draft } = useForm();
  const { conference, series } = draft;
  const set = (changes: Partial<ConferenceDraft["conference"]>): ConferenceDraft => ({
    ...draft,
    conference: { ...conference, ...changes },
  });
  const isNewSeries = !isEdition(start);
  return (
    <>
      <Starts editions={editions} start={start} onStart={onStart} />
      <TextField
        path="/conference/title"
        label={t("form.title")}
        value={conference.title}
        onChange={(title) => set({ title })}
      />
      <div className="form-thirds">
        <TextField
          path="/conference/city"
          label={t("form.city")}
          value={conference.city}
          onChange={(city) => changeCity(draft, city)}
        />
        <TextField
          path="/conference/startsOn"
          type="date"
          label={t("form.firstDay")}
          hint={dateInWords(conference.startsOn)}
          value={conference.startsOn}
          onChange={(startsOn) => set({ startsOn })}
        />
        <TextField
          path="/conference/endsOn"
          type="date"
          label={t("form.lastDay")}
          hint={dateInWords(conference.endsOn)}
          value={conference.endsOn}
          onChange={(endsOn) => set({ endsOn })}
        />
      </div>
      <div className="form-thirds">
        <TimeZone value={conference.timeZone} onChange={(timeZone) => chooseTimeZone(draft, timeZone)} />
        <TextField
          path="/conference/number"
          type="number"
          label={t("form.number")}
          value={conference.number === null ? "" : String(conference.number)}
          onChange={(number) => set({ number: number === "" ? null : Number(number) })}
        />
        {isNewSeries && (
          <TextField
            path="/series/code"
            label={t("form.code")}
            hint={t("form.codeWords")}
            value={series.code}
            onChange={(code) => ({ ...draft, series: { ...series, code: code.toUpperCase() } })}
          />
        )}
      </div>
      <TextField
        path="/series/title"
        label={t("form.series")}
        hint={t(isNewSeries ? "form.newSeriesWords" : "form.seriesWords")}
        value={series.title}
        onChange={(title) => ({ ...draft, series: { ...series, title } })}
      />
      <Languages chosen={conference.workingLanguages} onChange={(workingLanguages) => set({ workingLanguages })} />
      <TitleTranslations />
    </>
  );
}

function Starts({ editions, start, onStart }: ConferenceStepProps) {
  const { draft, change } = useForm();
  const option = (value: string, title: string, words: string) => (
    <label key={value} className="form-option">
      <input type="radio" name="start" checked={start === value} onChange={() => onStart(value)} />
      <span>
        {title}
        <small dir="auto">{words}</small>
      </span>
    </label>
  );
  const editionOption = (edition: Edition) => {
    const { series, conference } = edition;
    const { number, city, startsOn } = conference;
    const values = { series: series.code, number, date: day(startsOn) };
    const words = city ? t("form.edition", { ...values, city }) : t("form.editionWithoutCity", values);
    return option(startOf(edition), t("form.nextEdition"), words);
  };
  return (
    <fieldset>
      <legend>{t("form.start")}</legend>
      <div className="form-options">
        {option(EMPTY, t("form.startEmpty"), t("form.startEmptyWords"))}
        {editions.slice(0, 1).map(editionOption)}
        {option(TEMPLATE, t("form.template"), t("form.templateWords"))}
        {editions.slice(1).map(editionOption)}
      </div>
      {isEdition(start) && (
        <label className="tick">
          <input
            type="checkbox"
            checked={draft.setAside === null}
            onChange={({ target }) => change(takeOverAgendas(draft, target.checked))}
          />
          {t("form.withAgendas")}
        </label>
      )}
      <p className="quiet">
        {t("form.haveFile")} <Link href="/conference/new/file">{t("form.upload")}</Link>
      </p>
    </fieldset>
  );
}

interface TimeZoneProps {
  readonly value: string;
  readonly onChange: (timeZone: string) => ConferenceDraft;
}

function TimeZone({ value, onChange }: TimeZoneProps) {
  const { change } = useForm();
  const path = "/conference/timeZone";
  const [attributes, problem] = useField(path);
  const zones = new Set([value, ...Intl.supportedValuesOf("timeZone"), "UTC"]);
  return (
    <label className="form-field">
      <span>{t("form.timeZone")}</span>
      <select {...attributes} value={value} onChange={({ target }) => change(onChange(target.value), path)}>
        {[...zones].sort().map((zone) => (
          <option key={zone} value={zone}>
            {zoneName(zone)}
          </option>
        ))}
      </select>
      {problem}
    </label>
  );
}

interface LanguagesProps {
  readonly chosen: readonly LanguageTag[];
  readonly onChange: (languages: readonly LanguageTag[]) => ConferenceDraft;
}

function Languages({ chosen, onChange }: LanguagesProps) {
  const { change } = useForm();
  const path = "/conference/workingLanguages";
  const [attributes, problem] = useField(path, chosen.length === 0);
  const toggle = (language: LanguageTag): void => {
    const next = LANGUAGES.filter((one) => (one === language) !== chosen.includes(one));
    // Names in a new language can be missing in other steps, so all problems are out of date.
    change(onChange(next));
  };
  return (
    <fieldset>
      <legend>{t("form.languages")}</legend>
      <div className="form-ticks">
        {LANGUAGES.map((one, place) => (
          <label key={one} className="tick">
            <input
              {...(place === 0 ? attributes : {})}
              type="checkbox"
              checked={chosen.includes(one)}
              onChange={() => toggle(one)}
            />
            {enumLabel("language", one.toUpperCase())}
          </label>
        ))}
      </div>
      {problem}
    </fieldset>
  );
}

/** The title in each working language. They are folded away until there is one. */
function TitleTranslations() {
  const { draft } = useForm();
  const { conference } = draft;
  const [isOpen] = useState(Object.values(conference.titles ?? {}).some(Boolean));
  if (conference.workingLanguages.length < 2) return null;
  return (
    <details className="form-titles" open={isOpen}>
      <summary>{t("form.titleTranslations")}</summary>
      {conference.workingLanguages.map((tag) => (
        <TextField
          key={tag}
          path={`/conference/titles/${tag}`}
          label={t("form.titleIn", { language: enumLabel("language", tag.toUpperCase()) })}
          value={conference.titles?.[tag] ?? ""}
          onChange={(title) => ({
            ...draft,
            conference: { ...conference, titles: { ...conference.titles, [tag]: title } },
          })}
        />
      ))}
    </details>
  );
}
