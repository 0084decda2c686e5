import { type FormEvent, Fragment, useId, useState } from "react";
import { t } from "../../../messages/messages.js";
import { answersFrom, type Question } from "./list-answers.js";
import type { DelegateList, ListAnswers } from "../parts/types.js";

interface ListQuestionsProps {
  readonly list: DelegateList;
  readonly questions: readonly Question[];
  readonly isBusy: boolean;
  readonly onAnswer: (answers: ListAnswers) => void;
  /** Offers to add the delegation that the list calls so; null if the user may not. */
  readonly onAdd: ((listed: string) => void) | null;
}

/** Asks what the server could not know about a list. Nothing is chosen in advance, because an answer can give a vote. */
export function ListQuestions({ list, questions, isBusy, onAnswer, onAdd }: ListQuestionsProps) {
  const title = useId();
  const [chosen, choose] = useState<Readonly<Record<string, string>>>({});
  const answer = (event: FormEvent): void => {
    event.preventDefault();
    onAnswer(answersFrom(list, chosen));
  };
  return (
    <form className="desk-form list-questions" aria-labelledby={title} onSubmit={answer}>
      <h3 id={title}>{t("list.questions", { count: questions.length })}</h3>
      <p>
        {t("list.questionsWords")} {list.unknownFunctions.length > 0 && t("list.whoVotes")}
      </p>
      {questions.map(({ id, text, examples, listed, options }) => (
        <Fragment key={id}>
          <label>
            <span dir="auto">{text}</span>
            {examples && <small dir="auto">{t("list.samples", { samples: examples })}</small>}
            <select
              required
              value={chosen[id] ?? ""}
              onChange={({ target }) => choose({ ...chosen, [id]: target.value })}
            >
              <option value="" disabled>
                {t("list.choosePlease")}
              </option>
              {options.map(([value, label]) => (
                <option key={value} value={value}>
                  {label}
                </option>
              ))}
            </select>
          </label>
          {onAdd && listed && (
            <button type="button" className="button is-small" disabled={isBusy} onClick={() => onAdd(listed)}>
              {t("list.addDelegation", { text: listed })} …
            </button>
          )}
        </Fragment>
      ))}
      <button type="submit" className="button is-main" disabled={isBusy}>
        {t("list.continue")}
      </button>
    </form>
  );
}
