import { type FormEvent, useId, useState } from "react";
import { t } from "../../../messages/messages.js";
import { answersFrom, type Question } from "./list-answers.js";
import type { DelegateList, ListAnswers } from "../parts/types.js";

interface ListQuestionsProps {
  readonly list: DelegateList;
  readonly questions: readonly Question[];
  readonly isBusy: boolean;
  readonly onAnswer: (answers: ListAnswers) => void;
}

/** Asks what the server could not know about a list. Nothing is chosen in advance, because an answer can give a vote. */
export function ListQuestions({ list, questions, isBusy, onAnswer }: ListQuestionsProps) {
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
      {questions.map(({ id, text, examples, options }) => (
        <label key={id}>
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
      ))}
      <button type="submit" className="button is-main" disabled={isBusy}>
        {t("list.continue")}
      </button>
    </form>
  );
}
