import { type FormEvent, useEffect } from "react";
import { DelegateSaveAnswerPartDocument } from "../../api/generated/consultation.js";
import { t } from "../../messages/messages.js";
import { useAction } from "../../parts/action.js";
import { LimitedTextarea } from "../../parts/limited-field.js";
import { Problem } from "../../parts/problem.js";
import { type DraftField, useDraft } from "../../parts/use-draft.js";
import { Difference, showRevision } from "../../parts/text/revised-meanwhile.js";
import { wordsOf } from "../../features/consultation/answer-text.js";
import { Choices } from "./choices.js";
import type { Part, Question } from "../../features/consultation/types.js";

/** Begins the names of all drafts for a consultation. */
export const draftName = (consultationId: string): string => `answer ${consultationId} `;

/** The answer as a draft stores it: the text, or the numbers of the options, such as `3,1`. */
const toDraft = (part: Part | undefined): string => part?.text || (part?.choices.join(",") ?? "");
const draftInWords = (question: Question, draft: string): string =>
  question.kind === "TEXT" ? draft : wordsOf(question, { text: "", choices: choicesIn(draft) });
const choicesIn = (draft: string): number[] => (draft === "" ? [] : draft.split(",").map(Number));

interface PartFormProps {
  readonly consultationId: string;
  readonly question: Question;
  readonly part: Part | undefined;
  readonly reload: () => void;
}

/** The answer to one question. Until it is saved, it is a draft of this person. */
export function PartForm({ consultationId, question, part, reload }: PartFormProps) {
  const field = useDraft(draftName(consultationId) + question.number, toDraft(part));
  const action = useAction(DelegateSaveAnswerPartDocument);
  const isText = question.kind === "TEXT";
  const isChanged = field.text !== field.present;
  const isRevised = isChanged && field.before !== field.present;
  // A save can succeed although its response is lost. The draft has ended once the server has the same answer.
  useEffect(() => {
    if (!isChanged && field.key !== "") field.remove();
  });
  const save = async (): Promise<void> => {
    const value = isText ? { text: field.text } : { choices: choicesIn(field.text) };
    // The version belongs to the answer that the user has seen: the form does not send a change of another one.
    const input = { consultationId, questionNumber: question.number, expectedVersion: part?.version ?? 0, ...value };
    const outcome = await action.run({ input });
    if (outcome?.kind === "done") field.remove();
    else reload();
  };
  const submit = (event: FormEvent<HTMLFormElement>): void => {
    event.preventDefault();
    if (!showRevision(event.currentTarget)) void save();
  };
  return (
    <form className="consultation" onSubmit={submit}>
      {isRevised && <ChangedByColleague question={question} field={field} />}
      {isText ? (
        <LimitedTextarea
          name={field.name}
          aria-label={question.text}
          dir="auto"
          rows={5}
          limit={5_000}
          value={field.text}
          onChange={({ target }) => field.write(target.value)}
        />
      ) : (
        <Choices
          question={question}
          chosen={choicesIn(field.text)}
          onChange={(chosen) => field.write(chosen.join(","))}
        />
      )}
      {!isRevised && <Problem message={action.problem} />}
      <p className="row-of-buttons">
        <button type="submit" className="button" disabled={!isChanged || action.isBusy}>
          {t("consultation.save")}
          <span className="unseen"> {question.number}</span>
        </button>
        <span className="small quiet" role="status">
          {isChanged ? t("consultation.unsaved") : part && t("consultation.saved")}
        </span>
      </p>
    </form>
  );
}

/** Shows the answer of a colleague who was faster, above the own one. The user decides which of them stays. */
function ChangedByColleague({ question, field }: { readonly question: Question; readonly field: DraftField }) {
  return (
    <div className="notice is-warning consultation" role="alert" tabIndex={-1} data-revised>
      <p>{t("consultation.revised")}</p>
      <p className="consultation-answer" dir="auto">
        <Difference before={draftInWords(question, field.before)} after={draftInWords(question, field.present)} />
      </p>
      <p className="row-of-buttons">
        <button type="button" className="button is-small" onClick={field.update}>
          {t("consultation.keepMine")}
        </button>
        <button type="button" className="button is-small" onClick={field.remove}>
          {t("consultation.takeTheirs")}
        </button>
      </p>
    </div>
  );
}

/** What the user had not saved when a colleague submitted the answer or the consultation closed. */
export function UnsavedWords({ consultationId, question, part }: Omit<PartFormProps, "reload">) {
  const field = useDraft(draftName(consultationId) + question.number, toDraft(part));
  if (field.text === field.present) return null;
  return (
    <div className="notice is-warning consultation">
      <p>{t("consultation.notIncluded")}</p>
      <p className="consultation-answer" dir="auto">
        {draftInWords(question, field.text)}
      </p>
      <p>
        <button type="button" className="button is-small" onClick={field.remove}>
          {t("page.deleteWords")}
        </button>
      </p>
    </div>
  );
}
