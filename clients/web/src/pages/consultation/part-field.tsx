import { useEffect, useRef } from "react";
import { t } from "../../messages/messages.js";
import { LimitedTextarea } from "../../parts/forms/limited-field.js";
import { type DraftField, useDraft } from "../../parts/forms/use-draft.js";
import { Difference } from "../../parts/text/revised-meanwhile.js";
import { wordsOf } from "../../features/consultation/answer-text.js";
import type { Part, Question } from "../../features/consultation/types.js";
import { choicesIn, draftName, isSameAnswer, toDraft } from "./answer-drafts.js";
import { Choices } from "./choices.js";

interface PartProps {
  readonly consultationId: string;
  readonly question: Question;
  readonly part: Part | undefined;
}

/** The answer to one question. Until it is saved, it is a draft of this person. */
export function PartField(props: PartProps & { readonly isBusy: boolean }) {
  const { question, isBusy } = props;
  const field = usePartDraft(props);
  const isRevised = field.before !== field.present && !isSameAnswer(field.text, field.present);
  return (
    <>
      {isRevised && !isBusy && <ChangedByColleague question={question} field={field} />}
      {question.kind === "TEXT" ? (
        <LimitedTextarea
          name={field.name}
          aria-label={question.text}
          dir={field.text ? "auto" : undefined}
          rows={4}
          limit={5_000}
          readOnly={isBusy}
          value={field.text}
          onChange={({ target }) => field.write(target.value)}
        />
      ) : (
        <Choices
          question={question}
          chosen={choicesIn(field.text)}
          onChange={(chosen) => isBusy || field.write(chosen.join(","))}
        />
      )}
    </>
  );
}

/** What the user had not saved when a colleague submitted the answer or the consultation closed. */
export function UnsavedWords(props: PartProps) {
  const field = usePartDraft(props);
  if (isSameAnswer(field.text, field.present)) return null;
  return (
    <div className="notice is-warning consultation">
      <p>{t("consultation.notIncluded")}</p>
      <p className="consultation-answer" dir="auto">
        {draftInWords(props.question, field.text)}
      </p>
      <p>
        <button type="button" className="button is-small" onClick={field.remove}>
          {t("page.deleteWords")}
        </button>
      </p>
    </div>
  );
}

function usePartDraft({ consultationId, question, part }: PartProps): DraftField {
  const field = useDraft(draftName(consultationId, question), toDraft(part));
  // A save can succeed although its response is lost. The draft has ended once the server has the same answer.
  useEffect(() => {
    if (field.before !== field.present && isSameAnswer(field.text, field.present)) field.remove();
  });
  return field;
}

/** Shows the answer of a colleague who was faster, above the own one. The user decides which of them stays. */
function ChangedByColleague({ question, field }: { readonly question: Question; readonly field: DraftField }) {
  const notice = useRef<HTMLDivElement>(null);
  // The button that has found the conflict is far below. Somebody who is typing is not interrupted.
  useEffect(() => {
    if (document.activeElement?.closest(".consultation-submission")) notice.current?.focus();
  }, []);
  const choose = (decide: () => void): void => {
    notice.current?.parentElement?.querySelector<HTMLElement>("textarea, fieldset button")?.focus();
    decide();
  };
  return (
    <div ref={notice} className="notice is-warning consultation" role="alert" tabIndex={-1} data-revised>
      <p>{t("consultation.revised")}</p>
      <p className="consultation-answer" dir="auto">
        <Difference before={draftInWords(question, field.before)} after={draftInWords(question, field.present)} />
      </p>
      <p className="row-of-buttons">
        <button type="button" className="button is-small" onClick={() => choose(field.update)}>
          {t("consultation.keepMine")}
        </button>
        <button type="button" className="button is-small" onClick={() => choose(field.remove)}>
          {t("consultation.takeTheirs")}
        </button>
      </p>
    </div>
  );
}

const draftInWords = (question: Question, draft: string): string =>
  question.kind === "TEXT" ? draft : wordsOf(question, { text: "", choices: choicesIn(draft) });
