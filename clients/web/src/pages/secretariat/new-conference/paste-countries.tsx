import { useId, useRef, useState } from "react";
import { ReadListByRegionDocument } from "../../../api/generated/set-up.js";
import { list } from "../../../messages/formats.js";
import { t, tag } from "../../../messages/messages.js";
import { queryServer } from "../../../live/repeated-queries.js";
import { useApp } from "../../../parts/app-context.js";
import { causeOf, codeOf } from "../../../parts/failure.js";
import { Problem } from "../../../parts/problem.js";
import { addDelegation, addObserverCountry, removeAt } from "./changes.js";
import type { ConferenceDraft, UnclearName } from "./conference-draft.js";
import { useField, useForm, usePlacing } from "./form-context.js";
import { addCountry, addList, countChanges, type ListedName } from "./place-countries.js";
import { regionName, RegionOptions } from "./regions.js";

/** Adds the countries of a pasted list. Names that the server does not know for certain become questions. */
export function PasteCountries() {
  const { draft, suggested, change } = useForm();
  const [attributes, fieldProblem] = useField("/pastedList");
  const [chosenRegion, setRegion] = useState("");
  const region = draft.regions.some(({ code }) => code === chosenRegion) ? chosenRegion : "";
  const { add, isBusy, result, problem } = useCountryList(region);
  const id = useId();
  const hasUsualRegions = draft.regions.some(({ code }) => suggested.some((one) => one.code === code));
  return (
    <>
      <div className="form-field">
        <label htmlFor={id}>{t("paste.label")}</label>
        <small className="quiet">{t("paste.words")}</small>
        <textarea
          {...attributes}
          id={id}
          rows={5}
          dir="auto"
          value={draft.pastedList ?? ""}
          onChange={({ target }) => change({ ...draft, pastedList: target.value }, "/pastedList")}
        />
        {fieldProblem}
      </div>
      <div className="form-pasting">
        {draft.regions.length > 0 && (
          <label className="form-field">
            <span>{t("paste.region")}</span>
            <select value={region} onChange={({ target }) => setRegion(target.value)}>
              <RegionOptions none={t(hasUsualRegions ? "paste.usualRegion" : "form.noRegion")} />
            </select>
          </label>
        )}
        <button
          type="button"
          className={draft.pastedList?.trim() ? "button is-main" : "button"}
          disabled={isBusy}
          onClick={() => void add()}
        >
          {t("paste.add")}
        </button>
        <p role="status">{result}</p>
      </div>
      <Problem message={problem} />
      <Questions />
    </>
  );
}

function useCountryList(region: string) {
  const { api } = useApp();
  const { draft, change } = useForm();
  const placing = usePlacing();
  const latest = useRef({ draft, change });
  latest.current = { draft, change };
  const [isBusy, setBusy] = useState(false);
  const [result, setResult] = useState<string | null>(null);
  const [problem, setProblem] = useState<string | null>(null);
  const add = async (): Promise<void> => {
    const text = draft.pastedList ?? "";
    setBusy(true);
    const regionNames = draft.regions.flatMap(({ names }) => Object.values(names).filter(Boolean));
    const { data, error } = await queryServer(api.urql, ReadListByRegionDocument, { text, regionNames });
    setBusy(false);
    setResult(null);
    const names = data?.readCountryList;
    if (!names) return setProblem(error && codeOf(error) !== "BAD_USER_INPUT" ? causeOf(error) : t("paste.tooLong"));
    setProblem(null);
    const before = latest.current.draft;
    const after = addList(before, names, region, placing);
    // What was typed meanwhile stays in the field.
    latest.current.change(before.pastedList === text ? { ...after, pastedList: "" } : after);
    setResult(resultOf(before, after, names));
  };
  return { add, isBusy, result, problem };
}

function resultOf(before: ConferenceDraft, after: ConferenceDraft, names: readonly ListedName[]): string {
  const counts = countChanges(before, after, names);
  const regions = after.regions.slice(before.regions.length).map(regionName);
  const sentences = [
    ...(["added", "moved", "known", "unclear"] as const).flatMap((kind) =>
      counts[kind] > 0 ? t(`paste.result.${kind}`, { count: counts[kind] }) : [],
    ),
    ...(regions.length > 0 ? [t("paste.newRegions", { names: list(regions) })] : []),
  ];
  return sentences.join(" ") || t("paste.nothing");
}

function Questions() {
  const { unclearNames = [] } = useForm().draft;
  if (unclearNames.length === 0) return null;
  return (
    <section className="notice is-warning form-questions" aria-label={t("paste.questions")}>
      <p data-path="/unclearNames" tabIndex={-1}>
        {t("paste.questions")}
      </p>
      <ul>
        {unclearNames.slice(0, SHOWN_QUESTIONS).map((name, index) => (
          <Question key={name.text} name={name} index={index} />
        ))}
      </ul>
      {unclearNames.length > SHOWN_QUESTIONS && (
        <p>{t("paste.more", { count: unclearNames.length - SHOWN_QUESTIONS })}</p>
      )}
      {unclearNames.length > 1 && <LeaveAllOut />}
    </section>
  );
}

/** Each question has a list of all countries, so the others follow as these are answered. */
const SHOWN_QUESTIONS = 20;

function LeaveAllOut() {
  const { draft, change } = useForm();
  return (
    <button type="button" className="button is-small" onClick={() => change({ ...draft, unclearNames: [] })}>
      {t("paste.leaveAllOut")}
    </button>
  );
}

function Question({ name, index }: { readonly name: UnclearName; readonly index: number }) {
  const { draft, countries, change } = useForm();
  const placing = usePlacing();
  const [chosen, choose] = useState("");
  const { text, countryCodes, region } = name;
  const answered: ConferenceDraft = { ...draft, unclearNames: removeAt(draft.unclearNames!, index) };
  const { compare } = new Intl.Collator(tag());
  const answer = (label: string, next: () => ConferenceDraft) => (
    <button key={label} type="button" className="button is-small" onClick={() => change(next())}>
      {label}
    </button>
  );
  const countryAnswer = (code: string) =>
    answer(t("paste.take", { name: `${countries.get(code)} (${code})` }), () =>
      addCountry(answered, code, region, placing),
    );
  const meant = chosen || (countryCodes.length === 1 && countryCodes[0]!);
  const question = t(countryCodes.length === 0 ? "paste.unknown" : "paste.ambiguous", { text });
  return (
    <li>
      <div role="group" aria-label={question}>
        <strong>{question}</strong>
        {countryCodes.map(countryAnswer)}
        <select aria-label={t("people.country")} value={chosen} onChange={({ target }) => choose(target.value)}>
          <option value="">{t("paste.choose")}</option>
          {[...countries]
            .toSorted(([, a], [, b]) => compare(a, b))
            .map(([code, label]) => (
              <option key={code} value={code}>
                {label}
              </option>
            ))}
        </select>
        {chosen !== "" && !countryCodes.includes(chosen) && countryAnswer(chosen)}
        {meant && answer(t("paste.observer"), () => addObserverCountry(answered, meant))}
        {countryCodes.length === 0 &&
          answer(t("paste.organisation"), () => addDelegation(answered, { organisation: text }))}
        {answer(t("paste.leaveOut"), () => answered)}
      </div>
    </li>
  );
}
