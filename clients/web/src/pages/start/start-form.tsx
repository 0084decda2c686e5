import { type FormEvent, type ReactNode, useEffect, useId, useRef, useState } from "react";
import { ReadCountryListDocument } from "../../api/generated/set-up.js";
import { LOCALES, t } from "../../messages/messages.js";
import { enumLabel } from "../../parts/forms/action.js";
import { LimitedInput } from "../../parts/forms/limited-field.js";
import { Problem } from "../../parts/problem.js";
import type { DraftField } from "../../parts/forms/use-draft.js";
import { useQuery } from "../../parts/requests/use-query.js";
import { itemsOf, readingOf, useStart } from "./use-start.js";

export function StartForm({ lastChairName }: { readonly lastChairName: string }) {
  const { title, agenda, countries, chairName, choices, choose, start, isBusy, problem } = useStart(lastChairName);
  const { workingLanguages, hasList, decisionMethod } = choices;
  // Browsers follow `autofocus` only until something else has had the focus.
  const first = useRef<HTMLInputElement>(null);
  useEffect(() => first.current?.focus(), []);
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    void start();
  };
  const toggle = (language: string): void =>
    choose({ workingLanguages: LOCALES.filter((one) => workingLanguages.includes(one) !== (one === language)) });
  return (
    <form onSubmit={submit}>
      <label className="quick-start-field">
        {t("start.name")}
        <LimitedInput
          limit={300}
          required
          dir="auto"
          fieldRef={first}
          value={title.text}
          onChange={({ target }) => title.write(target.value)}
        />
      </label>
      <Lines label={t("start.agenda")} field={agenda}>
        {t("start.agendaHint", { count: itemsOf(agenda.text).length })}
      </Lines>
      <label className="quick-start-field">
        {t("start.chairName")}
        <LimitedInput
          limit={200}
          dir="auto"
          autoComplete="name"
          value={chairName.text}
          onChange={({ target }) => chairName.write(target.value)}
        />
      </label>
      <fieldset className="quick-start-ticks">
        <legend>{t("start.languages")}</legend>
        {LOCALES.map((one) => (
          <label key={one} className="tick">
            <input type="checkbox" checked={workingLanguages.includes(one)} onChange={() => toggle(one)} />
            {enumLabel("language", one)}
          </label>
        ))}
      </fieldset>
      <fieldset className="quick-start-options">
        <legend>{t("start.who")}</legend>
        <Option group="who" name="ANY" isChosen={!hasList} onChoose={() => choose({ hasList: false })} />
        <Option group="who" name="LIST" isChosen={hasList} onChoose={() => choose({ hasList: true })} />
        {hasList && <Countries field={countries} />}
      </fieldset>
      <fieldset className="quick-start-options">
        <legend>{t("start.how")}</legend>
        {(["CONSENSUS", "SIMPLE_MAJORITY"] as const).map((one) => (
          <Option
            key={one}
            group="how"
            name={one}
            isChosen={decisionMethod === one}
            onChoose={() => choose({ decisionMethod: one })}
          />
        ))}
      </fieldset>
      <Problem message={problem} />
      <p className="row-of-buttons">
        <button type="submit" className="button is-main" data-busy={isBusy || undefined}>
          {t("start.send")}
        </button>
        <span className="small quiet">{t("start.youChair")}</span>
      </p>
    </form>
  );
}

interface OptionProps {
  readonly group: string;
  readonly name: "ANY" | "LIST" | "CONSENSUS" | "SIMPLE_MAJORITY";
  readonly isChosen: boolean;
  readonly onChoose: () => void;
}

function Option({ group, name, isChosen, onChoose }: OptionProps) {
  return (
    <label>
      <input type="radio" name={group} checked={isChosen} onChange={onChoose} />
      <span>
        {t(`start.option.${name}`)} <small>{t(`start.about.${name}`)}</small>
      </span>
    </label>
  );
}

function Lines({ label, field, children }: { label: string; field: DraftField; children: ReactNode }) {
  const id = useId();
  return (
    <div className="quick-start-field">
      <label htmlFor={id}>{label}</label>
      <textarea
        id={id}
        rows={4}
        dir="auto"
        value={field.text}
        onChange={({ target }) => field.write(target.value)}
        aria-describedby={`${id}-hint`}
      />
      <p id={`${id}-hint`} className="small quiet">
        {children}
      </p>
    </div>
  );
}

/** Says after each pause in typing whether the names are known. */
function Countries({ field }: { readonly field: DraftField }) {
  const [text, setText] = useState(field.text);
  useEffect(() => {
    const timer = setTimeout(() => setText(field.text), 400);
    return () => clearTimeout(timer);
  }, [field.text]);
  const [{ data }] = useQuery({ query: ReadCountryListDocument, variables: { text }, pause: text.trim() === "" });
  const reading = data?.readCountryList && readingOf(data.readCountryList);
  return (
    <Lines label={t("start.countries")} field={field}>
      {t("start.countriesHint")}{" "}
      <span role="status" className={reading?.isClear === false ? "problem" : undefined}>
        {reading?.message}
      </span>
    </Lines>
  );
}
