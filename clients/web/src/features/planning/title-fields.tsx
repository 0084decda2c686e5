import type { Locale } from "../../api/generated/types.js";
import { locale, t } from "../../messages/messages.js";
import { enumLabel } from "../../parts/forms/action.js";
import { LimitedInput, LimitedTextarea } from "../../parts/forms/limited-field.js";
import { titleIn, type Titles } from "./titles.js";

interface TitleFieldsProps {
  readonly titles: Titles;
  /** The languages that get a field. */
  readonly languages: readonly Locale[];
  readonly onChange: (titles: Titles) => void;
}

/** One field for the title in each language. */
export function TitleFields({ titles, languages, onChange }: TitleFieldsProps) {
  const labelOf = (language: string): string => t("plan.titleIn", { language });
  return <TextFields texts={titles} languages={languages} labelOf={labelOf} onChange={onChange} />;
}

interface TextFieldsProps {
  readonly texts: Titles;
  readonly languages: readonly Locale[];
  /** Returns the label of the field for a language. */
  readonly labelOf: (language: string) => string;
  /** The height of the fields in lines. Without it, a text has only one line. */
  readonly rows?: number;
  readonly onChange: (texts: Titles) => void;
}

/** One field for a text in each language, the language of the page first. */
export function TextFields({ texts, languages, labelOf, rows, onChange }: TextFieldsProps) {
  const order = languages.toSorted((a, b) => Number(b === locale()) - Number(a === locale()));
  const write = (one: Locale, text: string): void => onChange({ ...texts, [one]: text || undefined });
  return (
    <div className="plan-titles">
      {order.map((one) => {
        const field = { lang: one.toLowerCase(), value: texts[one] ?? "", placeholder: titleIn(texts, one) };
        return (
          <label key={one}>
            <span>{labelOf(enumLabel("language", one))}</span>
            {rows === undefined ? (
              <LimitedInput {...field} dir="auto" limit={300} onChange={({ target }) => write(one, target.value)} />
            ) : (
              <LimitedTextarea
                {...field}
                dir="auto"
                rows={rows}
                limit={1_000}
                onChange={({ target }) => write(one, target.value)}
              />
            )}
          </label>
        );
      })}
    </div>
  );
}
