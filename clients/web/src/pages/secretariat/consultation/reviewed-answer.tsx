import { useState } from "react";
import { locale, t } from "../../../messages/messages.js";
import { nameOf } from "../../../parts/names.js";
import { titleIn } from "../../../features/planning/titles.js";
import { AnswerText } from "../../../features/consultation/answer-text.js";
import type { ReviewedConsultation, ThemeValues } from "../../../features/consultation/types.js";

interface ReviewedAnswersProps {
  readonly consultation: ReviewedConsultation;
  readonly themes: readonly ThemeValues[];
  /** Missing once the themes are published. */
  readonly onChange?: (themes: readonly ThemeValues[]) => void;
}

/** The submitted answers, each with a box for each theme that it can mention. */
export function ReviewedAnswers(props: ReviewedAnswersProps) {
  const { answers } = props.consultation;
  const [areOpen, setOpen] = useState(false);
  if (answers.length === 0) return null;
  return (
    <div>
      <h3>{t("consultation.allAnswers")}</h3>
      <p className="row-of-buttons">
        <button type="button" className="button is-small" onClick={() => setOpen(!areOpen)}>
          {t(areOpen ? "consultation.foldAll" : "consultation.unfoldAll")}
        </button>
      </p>
      {answers.map((answer) => (
        <ReviewedAnswer key={`${answer.id} ${areOpen}`} {...props} answer={answer} startsOpen={areOpen} />
      ))}
    </div>
  );
}

interface ReviewedAnswerProps extends ReviewedAnswersProps {
  readonly answer: ReviewedConsultation["answers"][number];
  readonly startsOpen: boolean;
}

function ReviewedAnswer({ answer, consultation: { questions }, themes, startsOpen, onChange }: ReviewedAnswerProps) {
  const [isOpen, setOpen] = useState(startsOpen);
  const { delegation, parts } = answer;
  const toggle = (index: number): void => {
    const { delegationIds, ...theme } = themes[index]!;
    const others = delegationIds.filter((id) => id !== delegation.id);
    const next = others.length < delegationIds.length ? others : [...delegationIds, delegation.id];
    onChange?.(themes.with(index, { ...theme, delegationIds: next }));
  };
  return (
    <details
      className="consultation-submitted"
      open={isOpen}
      onToggle={({ currentTarget }) => setOpen(currentTarget.open)}
    >
      <summary>{nameOf(delegation)}</summary>
      <dl>
        {questions.map((question) => (
          <div key={question.number}>
            <dt className="small quiet" dir="auto">
              {question.text}
            </dt>
            <dd>
              <AnswerText
                question={question}
                part={parts.find(({ questionNumber }) => questionNumber === question.number)}
              />
            </dd>
          </div>
        ))}
      </dl>
      {themes.length > 0 && (
        <fieldset disabled={!onChange}>
          <legend>{t("consultation.mentions")}</legend>
          {themes.map(({ titles, delegationIds }, index) => (
            <label key={index} className="tick">
              <input type="checkbox" checked={delegationIds.includes(delegation.id)} onChange={() => toggle(index)} />
              <span dir="auto">{titleIn(titles, locale()) || t("consultation.theme", { number: index + 1 })}</span>
            </label>
          ))}
        </fieldset>
      )}
    </details>
  );
}
