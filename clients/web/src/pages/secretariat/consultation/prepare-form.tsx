import { type FormEvent, useState } from "react";
import {
  ConsultationOptionsDocument,
  ConsultationTextsDocument,
  SecretariatPrepareConsultationDocument,
} from "../../../api/generated/consultation.js";
import type { ConsultationQuestionKind, Locale } from "../../../api/generated/types.js";
import { t } from "../../../messages/messages.js";
import { enumLabel, useAction } from "../../../parts/action.js";
import { Loading } from "../../../parts/loading.js";
import { Problem } from "../../../parts/problem.js";
import { useDraft } from "../../../parts/use-draft.js";
import { useQuery } from "../../../parts/use-query.js";
import { rebase } from "../../../parts/rebase.js";
import { TextFields, TitleFields } from "../../../features/planning/title-fields.js";
import { ClosingTimeFields } from "./closing-time.js";
import {
  NEW_QUESTION,
  NEW_VALUES,
  type PreparedValues,
  type QuestionValues,
  readPrepared,
  writePrepared,
} from "./prepared-values.js";
import type { DeskConference } from "../../../features/consultation/types.js";

const KINDS: readonly ConsultationQuestionKind[] = ["TEXT", "CHOICE", "RANK", "SCALE"];

interface PrepareFormProps {
  readonly conference: DeskConference;
  /** Null for a new consultation. */
  readonly consultationId: string | null;
  readonly onClose: () => void;
}

/** The title, the questions and the closing time of a consultation. */
export function PrepareForm(props: PrepareFormProps) {
  const { conference, consultationId } = props;
  const request = {
    variables: { id: consultationId ?? "" },
    requestPolicy: "network-only",
    pause: !consultationId,
  } as const;
  const [texts, loadTexts] = useQuery({ query: ConsultationTextsDocument, ...request });
  const [options, loadOptions] = useQuery({ query: ConsultationOptionsDocument, ...request });
  const reload = (): void => {
    loadTexts({ requestPolicy: "network-only" });
    loadOptions({ requestPolicy: "network-only" });
  };
  if (consultationId === null) return <Form {...props} present={NEW_VALUES} version={0} reload={() => undefined} />;
  const [one, other] = [texts.data?.node, options.data?.node];
  // If somebody saves the consultation between the two queries, their versions differ.
  if (one?.__typename !== "Consultation" || other?.__typename !== "Consultation" || one.version !== other.version)
    return <Loading error={texts.error ?? options.error} retry={reload} />;
  const present = readPrepared(one, other, conference.timeZone);
  return <Form {...props} present={present} version={one.version} reload={reload} />;
}

/** What is stored until the consultation is saved: the values that the user saw, and those that the user wants. */
interface Stored {
  readonly seen: PreparedValues;
  readonly values: PreparedValues;
}

interface FormProps extends PrepareFormProps {
  readonly present: PreparedValues;
  readonly version: number;
  readonly reload: () => void;
}

function Form({ conference, consultationId, onClose, present, version, reload }: FormProps) {
  const draft = useDraft(`consultation ${consultationId ?? conference.id}`);
  const stored = draft.text === "" ? null : (JSON.parse(draft.text) as Stored);
  const values = stored ? rebase(stored.seen, stored.values, present) : present;
  const change = (next: Partial<PreparedValues>): void =>
    draft.write(JSON.stringify({ seen: present, values: { ...values, ...next } } satisfies Stored));
  const action = useAction(SecretariatPrepareConsultationDocument);
  const [isIncomplete, setIncomplete] = useState(false);
  const save = async (event: FormEvent): Promise<void> => {
    event.preventDefault();
    const content = writePrepared(values, conference.timeZone);
    setIncomplete(content === null);
    if (!content) return;
    const id = { conferenceId: conference.id, consultationId, expectedVersion: version };
    const outcome = await action.run({ input: { ...id, ...content, idempotencyKey: draft.key || null } });
    if (outcome?.kind !== "done") return reload();
    draft.remove();
    onClose();
  };
  const { titles, date, time, questions } = values;
  return (
    <form className="consultation" onSubmit={(event) => void save(event)}>
      <TitleFields
        titles={titles}
        languages={conference.workingLanguages}
        onChange={(next) => change({ titles: next })}
      />
      <ClosingTimeFields date={date} time={time} onChange={change} />
      {questions.map((question, index) => (
        <QuestionFields
          key={index}
          number={index + 1}
          question={question}
          languages={conference.workingLanguages}
          onChange={(next) => change({ questions: questions.with(index, next) })}
          onRemove={() => change({ questions: questions.filter((_, other) => other !== index) })}
        />
      ))}
      <button type="button" className="button" onClick={() => change({ questions: [...questions, NEW_QUESTION] })}>
        {t("consultation.addQuestion")}
      </button>
      <Problem message={isIncomplete ? t("consultation.incomplete") : action.problem} />
      <p className="row-of-buttons">
        <button type="button" className="button" onClick={onClose}>
          {t("page.back")}
        </button>
        <button type="submit" className="button is-main" disabled={action.isBusy}>
          {t("consultation.savePrepared")}
        </button>
      </p>
    </form>
  );
}

interface QuestionFieldsProps {
  readonly number: number;
  readonly question: QuestionValues;
  readonly languages: readonly Locale[];
  readonly onChange: (question: QuestionValues) => void;
  readonly onRemove: () => void;
}

function QuestionFields({ number, question, languages, onChange, onRemove }: QuestionFieldsProps) {
  const { kind, texts, options } = question;
  return (
    <fieldset className="consultation consultation-question">
      <legend className="unseen">{t("consultation.question", { number })}</legend>
      <TextFields
        texts={texts}
        languages={languages}
        labelOf={(language) => t("consultation.questionIn", { number, language })}
        rows={2}
        onChange={(next) => onChange({ ...question, texts: next })}
      />
      <div className="plan-row">
        <label>
          <span>{t("consultation.kind")}</span>
          <select
            value={kind}
            onChange={({ target }) => onChange({ ...question, kind: target.value as ConsultationQuestionKind })}
          >
            {KINDS.map((one) => (
              <option key={one} value={one}>
                {enumLabel("consultationKind", one)}
              </option>
            ))}
          </select>
        </label>
      </div>
      {kind !== "TEXT" && (
        <TextFields
          texts={options}
          languages={languages}
          labelOf={(language) => t(kind === "SCALE" ? "consultation.endsIn" : "consultation.optionsIn", { language })}
          rows={kind === "SCALE" ? 2 : 4}
          onChange={(next) => onChange({ ...question, options: next })}
        />
      )}
      {number > 1 && (
        <button type="button" className="button is-small" onClick={onRemove}>
          {t("consultation.removeQuestion", { number })}
        </button>
      )}
    </fieldset>
  );
}
