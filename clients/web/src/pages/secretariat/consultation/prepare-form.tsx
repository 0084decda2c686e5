import {
  ConsultationOptionsDocument,
  ConsultationTextsDocument,
  SecretariatPrepareConsultationDocument,
} from "../../../api/generated/consultation.js";
import type { Locale } from "../../../api/generated/types.js";
import { t } from "../../../messages/messages.js";
import { useAction } from "../../../parts/forms/action.js";
import { useApp } from "../../../parts/app-context.js";
import { Loading } from "../../../parts/frame/loading.js";
import { Problem } from "../../../parts/problem.js";
import { useDraft } from "../../../parts/forms/use-draft.js";
import { useQuery } from "../../../parts/requests/use-query.js";
import { rebase } from "../../../parts/forms/rebase.js";
import type { DeskConference } from "../../../features/consultation/types.js";
import { ClosingTimeFields } from "./closing-time.js";
import { CheckedForm, mainLanguage, OtherLanguages, type Words, WordsField } from "./form-field.js";
import {
  languageOf,
  LIMITS,
  NEW_QUESTION,
  NEW_VALUES,
  type PreparedValues,
  problemsOf,
  type QuestionValues,
  readPrepared,
  writePrepared,
} from "./prepared-values.js";
import { QuestionFields } from "./question-fields.js";
import { useListFocus } from "./use-list-focus.js";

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
  const { timeZone, workingLanguages: languages } = conference;
  const written = languageOf([one.title, ...one.questions.map(({ text }) => text)], languages, mainLanguage(languages));
  const present = readPrepared(one, other, timeZone, written);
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
  const { clock } = useApp();
  const { timeZone, city, workingLanguages: languages } = conference;
  const main = mainLanguage(languages);
  const save = async (): Promise<void> => {
    const id = { conferenceId: conference.id, consultationId, expectedVersion: version };
    const content = writePrepared(values, timeZone);
    // After a lost response the version is another one, and so is the request.
    const idempotencyKey = draft.key ? `${draft.key} ${version}` : null;
    const outcome = await action.run({ input: { ...id, ...content, idempotencyKey } });
    if (outcome?.kind !== "done") return reload();
    draft.remove();
    onClose();
  };
  const title: Words = {
    name: "title",
    label: t("consultation.titleField"),
    texts: values.titles,
    limit: LIMITS.title,
    onChange: (titles) => change({ titles }),
  };
  return (
    <CheckedForm problems={problemsOf(values, timeZone, main, clock.now())} onSubmit={() => void save()} takesFocus>
      <div>
        <WordsField words={title} language={main} />
        <OtherLanguages subject={title.label} words={[title]} languages={languages} />
      </div>
      <ClosingTimeFields date={values.date} time={values.time} city={city} onChange={change} />
      <Questions questions={values.questions} languages={languages} onChange={(questions) => change({ questions })} />
      <Problem message={action.problem} />
      <p className="row-of-buttons">
        <button type="button" className="button" onClick={onClose}>
          {t("page.back")}
        </button>
        <button type="submit" className="button is-main" data-busy={action.isBusy || undefined}>
          {t("consultation.savePrepared")}
        </button>
      </p>
    </CheckedForm>
  );
}

interface QuestionsProps {
  readonly questions: readonly QuestionValues[];
  readonly languages: readonly Locale[];
  readonly onChange: (questions: readonly QuestionValues[]) => void;
}

function Questions({ questions, languages, onChange }: QuestionsProps) {
  const [list, moveFocus] = useListFocus(questions.length);
  const resize = (next: readonly QuestionValues[]): void => {
    moveFocus();
    onChange(next);
  };
  return (
    <div ref={list} className="consultation">
      {questions.map((question, index) => (
        <QuestionFields
          key={index}
          index={index}
          question={question}
          languages={languages}
          onChange={(next) => onChange(questions.with(index, next))}
          onRemove={questions.length > 1 ? () => resize(questions.filter((_, other) => other !== index)) : null}
        />
      ))}
      {questions.length < LIMITS.questions && (
        <button type="button" className="button" onClick={() => resize([...questions, NEW_QUESTION])}>
          {t("consultation.addQuestion")}
        </button>
      )}
    </div>
  );
}
