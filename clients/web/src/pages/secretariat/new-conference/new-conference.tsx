import "./new-conference.css";
import { type FormEvent, useEffect, useMemo, useRef } from "react";
import { SecretariatNewConferenceDocument } from "../../../api/generated/secretariat.js";
import { OfferedRegionsDocument } from "../../../api/generated/set-up.js";
import { useQuery } from "../../../parts/requests/use-query.js";
import { locale, t } from "../../../messages/messages.js";
import { causeOf } from "../../../parts/failure.js";
import { Imported } from "./imported.js";
import { type Preview, useConferenceImport } from "./use-conference-import.js";
import { CheckStep } from "./check-step.js";
import { type Edition, type Step, STEPS, type SuggestedRegion, toConferenceFile } from "./conference-draft.js";
import { ConferenceStep } from "./conference-step.js";
import { DelegationsStep } from "./delegations-step.js";
import { FormProvider, useForm } from "./form-context.js";
import { RoundTablesStep } from "./round-tables-step.js";
import { RulesStep } from "./rules-step.js";
import { Stages } from "./stages.js";
import { Summary } from "./summary.js";
import { useConferenceDraft } from "./use-conference-draft.js";
import { useFileCheck } from "./use-file-check.js";

/** The form for a new conference. It writes a conference file and imports it. */
export function NewConference() {
  const [{ data, error }] = useQuery({ query: SecretariatNewConferenceDocument, variables: { locale: locale() } });
  const editions = useMemo(() => data?.lastEditions?.map((file) => JSON.parse(file) as Edition), [data]);
  const countries = useMemo(() => new Map(data?.countries.map(({ code, name }) => [code, name])), [data]);
  const [offer] = useQuery({ query: OfferedRegionsDocument });
  const suggested = useMemo(
    () =>
      offer.data?.suggestedRegions.map(({ code, names, countryCodes }) => ({
        code,
        names: Object.fromEntries(names.map((one) => [one.locale.toLowerCase(), one.name])),
        countryCodes,
      })),
    [offer.data],
  );
  const failure = error ?? offer.error;
  if (!editions || !suggested) return <p role="status">{failure ? causeOf(failure) : t("page.loading")}</p>;
  return <Form editions={editions} countries={countries} suggested={suggested} />;
}

interface FormProps {
  readonly editions: readonly Edition[];
  readonly countries: ReadonlyMap<string, string>;
  readonly suggested: readonly SuggestedRegion[];
}

function Form({ editions, countries, suggested }: FormProps) {
  const form = useConferenceDraft(editions, suggested);
  const { draft, step, edition } = form;
  const importing = useConferenceImport();
  const file = useMemo(() => JSON.stringify(toConferenceFile(draft)), [draft]);
  const { checked, problems, isChecking, check, forget } = useFileCheck(draft, step, file, importing.check);
  const element = useRef<HTMLFormElement>(null);
  const shown = useRef(step);
  shown.current = step;
  const open = (next: Step, path?: string): void => {
    form.setStep(next);
    // The fields of the step exist after the next rendering.
    setTimeout(() => focusOn(element.current, path));
  };
  /** Opens the next step, unless the server finds a problem in this one. */
  const proceed = async (event: FormEvent): Promise<void> => {
    event.preventDefault();
    if (isChecking || step === "check") return;
    const found = await check();
    // The user has opened another step or changed something meanwhile.
    if (found === null || shown.current !== step) return;
    const here = found.find((problem) => problem.step === step);
    if (here) setTimeout(() => focusOnProblem(element.current, here.path));
    else open(STEPS[STEPS.indexOf(step) + 1]!);
  };
  // The last step also checks the form after a reload.
  useEffect(() => {
    if (step === "check" && checked === null && !isChecking) void check();
  });
  const create = async (preview: Preview): Promise<void> => {
    if (await importing.importFile(file, preview, form.key)) form.remove();
  };
  if (importing.imported) return <Imported imported={importing.imported} />;
  const change = (changed: typeof draft, path?: string): void => {
    form.setDraft(changed);
    forget(path);
  };
  const start = (next: string): void => {
    form.setStart(next);
    forget();
  };
  return (
    <FormProvider value={{ draft, problems, countries, suggested, change }}>
      <div className="making">
        <Stages step={step} problems={problems} onOpen={open} />
        <form className="making-form" ref={element} onSubmit={(event) => void proceed(event)} noValidate>
          <h1 tabIndex={-1}>{t(step === "conference" ? "desk.newConference" : `stage.${step}`)}</h1>
          {step === "conference" && <ConferenceStep editions={editions} start={form.start} onStart={start} />}
          {step === "delegations" && <DelegationsStep />}
          {step === "roundTables" && <RoundTablesStep />}
          {step === "rules" && <RulesStep earlier={edition?.ruleSet ?? null} />}
          {step === "check" && (
            <CheckStep
              checked={checked}
              file={file}
              isBusy={importing.isBusy}
              error={importing.problem}
              onOpen={open}
              onCheck={() => void check()}
              onCreate={(preview) => void create(preview)}
            />
          )}
          <NextButton step={step} isDisabled={isChecking} />
        </form>
        {step === "conference" && <Summary edition={edition} />}
      </div>
    </FormProvider>
  );
}

function NextButton({ step, isDisabled }: { readonly step: Step; readonly isDisabled: boolean }) {
  const { pastedList = "" } = useForm().draft;
  const next = STEPS[STEPS.indexOf(step) + 1];
  if (next === undefined || next === "conference") return null;
  // Adding a pasted list comes first, and has the filled button.
  const isNext = step !== "delegations" || pastedList.trim() === "";
  return (
    <button
      type="submit"
      className={isNext ? "button is-main making-next" : "button making-next"}
      disabled={isDisabled}
    >
      {t(`form.to.${next}`)}
    </button>
  );
}

/** Puts the focus on the first field with a problem. `path` is used if no field shows it. */
function focusOnProblem(form: HTMLFormElement | null, path: string): void {
  const first = form?.querySelector<HTMLElement>('[aria-invalid="true"]')?.dataset["path"];
  focusOn(form, first ?? path);
}

/** Puts the focus on the field at a path, or on the nearest one around it; without a path, on the heading. */
function focusOn(form: HTMLFormElement | null, path?: string): void {
  if (!form) return;
  for (const steps = path?.split("/") ?? []; steps.length > 1; steps.pop()) {
    const field = form.querySelector<HTMLElement>(`[data-path="${CSS.escape(steps.join("/"))}"]`);
    if (!field) continue;
    for (let part = field.closest("details"); part; part = part.parentElement!.closest("details")) part.open = true;
    field.focus();
    return;
  }
  scrollTo({ top: 0 });
  form.querySelector("h1")?.focus({ preventScroll: true });
}
