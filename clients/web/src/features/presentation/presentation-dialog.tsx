import "./presentation.css";
import type { FormEvent } from "react";
import {
  FacilitatorSetPresentationDocument,
  PresentationToEditDocument,
} from "../../api/generated/presentation-actions.js";
import type {
  FacilitatorSetPresentationMutationVariables,
  Locale,
  PresentationForm,
  PresentationToEditQuery,
} from "../../api/generated/types.js";
import { t } from "../../messages/messages.js";
import { enumLabel, useAction } from "../../parts/action.js";
import { Dialog } from "../../parts/dialog.js";
import { LimitedInput, LimitedTextarea } from "../../parts/limited-field.js";
import { Loading } from "../../parts/loading.js";
import { Problem } from "../../parts/problem.js";
import { useDraft } from "../../parts/use-draft.js";
import { useQuery } from "../../parts/use-query.js";
import { rebase } from "../../parts/rebase.js";
import { SlidesField } from "./slides-field.js";

const FORMS: readonly PresentationForm[] = [
  "KEYNOTE",
  "PANEL",
  "BRIEFING",
  "INTERACTIVE",
  "DEMONSTRATION",
  "TESTIMONIAL",
];

type AgendaItem = Extract<PresentationToEditQuery["node"], { __typename?: "AgendaItem" }>;
type Presentation = NonNullable<AgendaItem["presentation"]>;

interface Speaker {
  readonly participationId: string | null;
  readonly name: string;
  readonly office: string;
}

interface PresentationDialogProps {
  readonly agendaItemId: string;
  readonly title: string;
  readonly languages: readonly Locale[];
  readonly onClose: () => void;
}

/** Makes an agenda item a presentation, or changes its speakers, abstract and slides. */
export function PresentationDialog({ agendaItemId, title, languages, onClose }: PresentationDialogProps) {
  const [{ data, error }, execute] = useQuery({
    query: PresentationToEditDocument,
    variables: { id: agendaItemId },
    requestPolicy: "network-only",
  });
  const reload = (): void => execute({ requestPolicy: "network-only" });
  const action = useAction(FacilitatorSetPresentationDocument);
  const item = data?.node as AgendaItem | null | undefined;
  return (
    <Dialog
      wide
      title={t("presentation.edit.title", { title })}
      onClose={onClose}
      actions={
        <>
          <button type="button" className="button" onClick={onClose}>
            {t("page.close")}
          </button>
          <button type="submit" form="presentation" className="button is-main" disabled={!item || action.isBusy}>
            {t("presentation.edit.save")}
          </button>
        </>
      }
    >
      {item ? (
        <Form
          agendaItemId={agendaItemId}
          presentation={item.presentation}
          languages={languages}
          problem={action.problem}
          save={async (input) => {
            const outcome = await action.run({ input });
            // After a refusal too, because others may have changed the presentation.
            if (outcome?.kind !== "unanswered") reload();
            return outcome?.kind === "done";
          }}
          onUploaded={reload}
        />
      ) : (
        <Loading error={error} retry={reload} />
      )}
    </Dialog>
  );
}

interface FormProps {
  readonly agendaItemId: string;
  readonly presentation: Presentation | null;
  readonly languages: readonly Locale[];
  readonly problem: string | null;
  /** Returns whether the presentation was saved. */
  readonly save: (input: FacilitatorSetPresentationMutationVariables["input"]) => Promise<boolean>;
  readonly onUploaded: () => void;
}

const NOBODY: Speaker = { participationId: null, name: "", office: "" };

interface Values {
  readonly form: PresentationForm;
  readonly abstract: string;
  readonly speakers: readonly Speaker[];
}

const valuesOf = (presentation: Presentation | null): Values => ({
  form: presentation?.form ?? "KEYNOTE",
  abstract: presentation?.original ?? "",
  speakers: (presentation?.speakers ?? []).map(({ name, office, participation }) => ({
    participationId: participation?.id ?? null,
    name,
    office: office ?? "",
  })),
});

/** What is stored until the presentation is saved: the values that the user saw, and those that the user wants. */
interface Stored {
  readonly seen: Values;
  readonly values: Values;
}

function Form({ agendaItemId, presentation, languages, problem, save, onUploaded }: FormProps) {
  const present = valuesOf(presentation);
  const draft = useDraft(`presentation ${agendaItemId}`);
  const stored = draft.text === "" ? null : (JSON.parse(draft.text) as Stored);
  const values = stored ? rebase(stored.seen, stored.values, present) : present;
  const { form, abstract, speakers } = values;
  const change = (next: Partial<Values>): void =>
    draft.write(JSON.stringify({ seen: present, values: { ...values, ...next } } satisfies Stored));
  const submit = async (event: FormEvent): Promise<void> => {
    event.preventDefault();
    const isSaved = await save({
      agendaItemId,
      form,
      abstract: abstract.trim() || null,
      abstractTranslations: abstract.trim() === presentation?.original ? translationsOf(presentation) : [],
      speakers: speakers
        .filter(({ name }) => name.trim() !== "")
        .map(({ participationId, name, office }) => ({
          ...(participationId ? { participationId } : { name: name.trim() }),
          office: office.trim() || null,
        })),
      expectedVersion: presentation?.version ?? 0,
    });
    if (isSaved) draft.remove();
  };
  return (
    <form id="presentation" className="presentation stack" onSubmit={(event) => void submit(event)}>
      <label>
        {t("presentation.edit.form")}
        <select value={form} onChange={({ target }) => change({ form: target.value as PresentationForm })}>
          {FORMS.map((one) => (
            <option key={one} value={one}>
              {enumLabel("presentationForm", one)}
            </option>
          ))}
        </select>
      </label>
      <SpeakersField speakers={speakers} onChange={(next) => change({ speakers: next })} />
      <label>
        {t("presentation.edit.abstract")}
        <LimitedTextarea
          dir="auto"
          rows={4}
          limit={5000}
          value={abstract}
          onChange={({ target }) => change({ abstract: target.value })}
        />
      </label>
      <Problem message={problem} />
      {presentation ? (
        <SlidesField presentation={presentation} languages={languages} onUploaded={onUploaded} />
      ) : (
        <p className="quiet">{t("presentation.edit.slidesLater")}</p>
      )}
    </form>
  );
}

interface SpeakersFieldProps {
  readonly speakers: readonly Speaker[];
  readonly onChange: (speakers: readonly Speaker[]) => void;
}

/** The speakers in their order, with an empty row for another one. */
function SpeakersField({ speakers, onChange }: SpeakersFieldProps) {
  const rows = speakers.at(-1)?.name === "" ? speakers : [...speakers, NOBODY];
  const change = (index: number, next: Partial<Speaker>): void =>
    onChange(rows.with(index, { ...rows[index]!, ...next }));
  return (
    <fieldset className="stack">
      <legend>{t("presentation.speakers")}</legend>
      {rows.map(({ participationId, name, office }, index) => (
        <div key={index} className="speaker-fields">
          <LimitedInput
            dir="auto"
            limit={200}
            aria-label={t("presentation.edit.name", { number: index + 1 })}
            placeholder={t("presentation.edit.name", { number: index + 1 })}
            readOnly={participationId !== null}
            value={name}
            onChange={({ target }) => change(index, { name: target.value })}
          />
          <LimitedInput
            dir="auto"
            limit={200}
            aria-label={t("presentation.edit.office", { number: index + 1 })}
            placeholder={t("presentation.edit.office", { number: index + 1 })}
            value={office}
            onChange={({ target }) => change(index, { office: target.value })}
          />
          {name !== "" && (
            <button
              type="button"
              className="button is-small is-plain"
              onClick={() => onChange(rows.filter((_, other) => other !== index))}
            >
              {t("form.remove")}
              <span className="unseen"> {name}</span>
            </button>
          )}
        </div>
      ))}
    </fieldset>
  );
}

/** The translations of an unchanged abstract, which saving would otherwise remove. */
function translationsOf({
  original,
  ar,
  en,
  fr,
  es,
}: Presentation): { readonly locale: Locale; readonly text: string }[] {
  return Object.entries({ AR: ar, EN: en, FR: fr, ES: es }).flatMap(([locale, text]) =>
    text === null || text === original ? [] : [{ locale: locale as Locale, text }],
  );
}
