import "./presentation-form.css";
import { type FormEvent, useId, useState } from "react";
import type { PresentationForm } from "../../api/generated/types.js";
import { t } from "../../messages/messages.js";
import { enumLabel } from "../../parts/forms/action.js";
import { LimitedInput, LimitedTextarea } from "../../parts/forms/limited-field.js";
import { searchable } from "../../parts/names.js";
import { Problem } from "../../parts/problem.js";
import { rebase } from "../../parts/forms/rebase.js";
import { useDraft } from "../../parts/forms/use-draft.js";
import { usePossibleSpeakers } from "./use-possible-speakers.js";
import type { Content, EditedPresentation as Presentation } from "./use-presentation-editing.js";

const FORMS: readonly PresentationForm[] = [
  "KEYNOTE",
  "PANEL",
  "BRIEFING",
  "INTERACTIVE",
  "DEMONSTRATION",
  "TESTIMONIAL",
];

interface Speaker {
  readonly participationId: string | null;
  readonly name: string;
  readonly office: string;
}

interface FieldsProps {
  readonly draftName: string;
  readonly presentation: Presentation | null;
  /** Whether it is that of a panel, which needs a speaker. */
  readonly isPanel?: boolean;
  readonly problem: string | null;
  /** Returns whether the presentation was saved. */
  readonly save: (content: Content) => Promise<boolean>;
  readonly onEdit?: () => void;
}

/** As in the API. */
const MAX_SPEAKERS = 20;

const NOBODY: Speaker = { participationId: null, name: "", office: "" };

interface Values {
  readonly form: PresentationForm;
  readonly abstract: string;
  readonly speakers: readonly Speaker[];
}

const valuesOf = (presentation: Presentation | null, usualForm: PresentationForm): Values => ({
  form: presentation?.form ?? usualForm,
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

/** The form, the speakers and the abstract of a presentation. A button with `form="presentation"` sends them. */
export function PresentationFields({ draftName, presentation, isPanel = false, problem, save, onEdit }: FieldsProps) {
  const present = valuesOf(presentation, isPanel ? "PANEL" : "KEYNOTE");
  const draft = useDraft(draftName);
  const [isChecked, setChecked] = useState(false);
  const stored = draft.text === "" ? null : (JSON.parse(draft.text) as Stored);
  const values = stored ? rebase(stored.seen, stored.values, present) : present;
  const { form, abstract, speakers } = values;
  const nameless = indexWithoutName(speakers, isPanel);
  const change = (next: Partial<Values>): void => {
    draft.write(JSON.stringify({ seen: present, values: { ...values, ...next } } satisfies Stored));
    onEdit?.();
  };
  const submit = async (event: FormEvent<HTMLFormElement>): Promise<void> => {
    event.preventDefault();
    setChecked(nameless >= 0);
    if (nameless >= 0) return event.currentTarget.querySelectorAll<HTMLElement>(".speaker-name")[nameless]?.focus();
    if (await save(contentOf(values, presentation))) draft.remove();
  };
  return (
    <form id="presentation" className="presentation-form" onSubmit={(event) => void submit(event)}>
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
      <SpeakersField
        speakers={speakers}
        nameless={isChecked ? nameless : -1}
        onChange={(next) => change({ speakers: next })}
      />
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
    </form>
  );
}

const hasName = ({ name }: Speaker): boolean => name.trim() !== "";

/** Returns the first row whose name is missing, or -1. */
function indexWithoutName(speakers: readonly Speaker[], needsSpeaker: boolean): number {
  const index = speakers.findIndex((speaker) => !hasName(speaker) && speaker.office.trim() !== "");
  return index < 0 && needsSpeaker && !speakers.some(hasName) ? 0 : index;
}

function contentOf({ form, abstract, speakers }: Values, presentation: Presentation | null): Content {
  return {
    form,
    abstract: abstract.trim() || null,
    ...(abstract.trim() !== presentation?.original && { abstractTranslations: [] }),
    speakers: speakers.filter(hasName).map(({ participationId, name, office }) => ({
      ...(participationId ? { participationId } : { name: name.trim() }),
      office: office.trim() || null,
    })),
    expectedVersion: presentation?.version ?? 0,
  };
}

interface SpeakersFieldProps {
  readonly speakers: readonly Speaker[];
  /** The row that is marked because its name is missing, or -1. */
  readonly nameless: number;
  readonly onChange: (speakers: readonly Speaker[]) => void;
}

/** The speakers in their order, with an empty row for another one. */
function SpeakersField({ speakers, nameless, onChange }: SpeakersFieldProps) {
  const rows = speakers.at(-1)?.name === "" || speakers.length >= MAX_SPEAKERS ? speakers : [...speakers, NOBODY];
  const change = (index: number, next: Partial<Speaker>): void =>
    onChange(rows.with(index, { ...rows[index]!, ...next }));
  const id = useId();
  const people = usePossibleSpeakers();
  const isFree = (personId: string, index = -1): boolean =>
    rows.every(({ participationId }, other) => other === index || participationId !== personId);
  const type = (index: number, name: string): void => {
    const typed = searchable(name.trim());
    const named = people.filter((person) => searchable(person.name) === typed && isFree(person.id, index));
    change(index, { name, participationId: named.length === 1 ? named[0]!.id : null });
  };
  return (
    <fieldset>
      <legend>{t("presentation.speakers")}</legend>
      <p className="small quiet">{t("presentation.edit.offer")}</p>
      <datalist id={id}>
        {people.map(
          (person) => isFree(person.id) && <option key={person.id} value={person.name} label={person.label} />,
        )}
      </datalist>
      {rows.map(({ participationId, name, office }, index) => (
        <div key={index} className="speaker-fields">
          <LimitedInput
            dir="auto"
            limit={200}
            aria-label={t("presentation.edit.name", { number: index + 1 })}
            placeholder={t("presentation.edit.name", { number: index + 1 })}
            className="speaker-name"
            aria-invalid={index === nameless}
            list={id}
            autoComplete="off"
            value={name}
            onChange={({ target }) => type(index, target.value)}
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
          {participationId !== null && (
            <p className="small quiet">
              {t("presentation.edit.linked", { name })}{" "}
              <button
                type="button"
                className="button is-small is-plain"
                onClick={() => change(index, { participationId: null })}
              >
                {t("presentation.edit.namesake")}
              </button>
            </p>
          )}
        </div>
      ))}
      <Problem message={nameless >= 0 ? t("presentation.edit.needsName", { number: nameless + 1 }) : null} />
    </fieldset>
  );
}
