import type { ConsultationQuestionKind, Locale } from "../../../api/generated/types.js";
import { t } from "../../../messages/messages.js";
import { enumLabel } from "../../../parts/forms/action.js";
import { FormField, mainLanguage, OtherLanguages, type Words, WordsField } from "./form-field.js";
import { LIMITS, type QuestionValues } from "./prepared-values.js";

const KINDS: readonly ConsultationQuestionKind[] = ["TEXT", "CHOICE", "RANK", "SCALE"];

interface QuestionFieldsProps {
  readonly index: number;
  readonly question: QuestionValues;
  readonly languages: readonly Locale[];
  readonly onChange: (question: QuestionValues) => void;
  /** Null for the only question. */
  readonly onRemove: (() => void) | null;
}

export function QuestionFields({ index, question, languages, onChange, onRemove }: QuestionFieldsProps) {
  const number = index + 1;
  const main = mainLanguage(languages);
  const wordsOf = (key: "texts" | "options" | "low" | "high", label: string, limit: number): Words => ({
    name: `${index}.${key === "texts" ? "text" : key}`,
    label,
    limit,
    texts: question[key] ?? {},
    onChange: (texts) => onChange({ ...question, [key]: texts }),
  });
  const text = { ...wordsOf("texts", t("consultation.question", { number }), LIMITS.question), rows: 2 };
  const options = { ...wordsOf("options", t("consultation.options"), Infinity), rows: 4 };
  const ends = [
    wordsOf("low", t("consultation.low"), LIMITS.option),
    wordsOf("high", t("consultation.high"), LIMITS.option),
  ];
  const further = { TEXT: [], CHOICE: [options], RANK: [options], SCALE: ends }[question.kind];
  return (
    <fieldset className="consultation-question">
      <legend className="unseen">{text.label}</legend>
      <WordsField words={text} language={main} />
      <FormField name={`${index}.kind`} label={t("consultation.kind")}>
        {(field) => (
          <select
            {...field}
            value={question.kind}
            onChange={({ target }) => onChange({ ...question, kind: target.value as ConsultationQuestionKind })}
          >
            {KINDS.map((kind) => (
              <option key={kind} value={kind}>
                {enumLabel("consultationKind", kind)}
              </option>
            ))}
          </select>
        )}
      </FormField>
      {further.length > 0 && (
        <div className="consultation-pair">
          {further.map((words) => (
            <WordsField key={words.name} words={words} language={main} />
          ))}
        </div>
      )}
      <OtherLanguages subject={text.label} words={[text, ...further]} languages={languages} />
      {onRemove && (
        <p>
          <button type="button" className="button is-small" onClick={onRemove}>
            {t("consultation.removeQuestion", { number })}
          </button>
        </p>
      )}
    </fieldset>
  );
}
