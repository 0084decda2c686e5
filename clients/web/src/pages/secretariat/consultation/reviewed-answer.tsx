import { locale, t } from "../../../messages/messages.js";
import { nameOf } from "../../../parts/names.js";
import { titleIn } from "../../../features/planning/titles.js";
import { AnswerText } from "../../../features/consultation/answer-text.js";
import type { ReviewedConsultation, ThemeValues } from "../../../features/consultation/types.js";

interface ReviewedAnswerProps {
  readonly answer: ReviewedConsultation["answers"][number];
  readonly questions: ReviewedConsultation["questions"];
  readonly themes: readonly ThemeValues[];
  readonly onChange: (themes: readonly ThemeValues[]) => void;
}

/** The answer of a bureau, and a box for each theme that it can mention. */
export function ReviewedAnswer({ answer, questions, themes, onChange }: ReviewedAnswerProps) {
  const { delegation, parts } = answer;
  const toggle = (index: number): void => {
    const { delegationIds, ...theme } = themes[index]!;
    const others = delegationIds.filter((id) => id !== delegation.id);
    const next = others.length < delegationIds.length ? others : [...delegationIds, delegation.id];
    onChange(themes.with(index, { ...theme, delegationIds: next }));
  };
  return (
    <details className="consultation-question">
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
        <fieldset>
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
