import { createContext, type FormEvent, type ReactNode, use, useEffect, useId, useRef, useState } from "react";
import type { Locale } from "../../../api/generated/types.js";
import { locale, t } from "../../../messages/messages.js";
import { enumLabel } from "../../../parts/forms/action.js";
import { LimitedInput, LimitedTextarea } from "../../../parts/forms/limited-field.js";
import { titleIn, type Titles } from "../../../features/planning/titles.js";

/** What is wrong, by the name of the field. */
export type Problems = Readonly<Record<string, string>>;

const ProblemsContext = createContext<Problems>({});

interface CheckedFormProps {
  readonly problems: Problems;
  /** Called only if no field has a problem. */
  readonly onSubmit: () => void;
  /** Whether it has replaced the button that opened it. */
  readonly takesFocus?: boolean;
  readonly children: ReactNode;
}

/** Marks its fields from the first attempt to send it, and leads to the first one that is wrong, also if it is folded away. */
export function CheckedForm({ problems, onSubmit, takesFocus = false, children }: CheckedFormProps) {
  const form = useRef<HTMLFormElement>(null);
  const [refusals, setRefusals] = useState(0);
  useEffect(() => {
    if (takesFocus) form.current?.querySelector("input")?.focus();
  }, [takesFocus]);
  useEffect(() => {
    const field = refusals > 0 && form.current?.querySelector<HTMLElement>('[aria-invalid="true"]');
    if (!field) return;
    field.closest("details")?.setAttribute("open", "");
    field.focus();
  }, [refusals]);
  const submit = (event: FormEvent<HTMLFormElement>): void => {
    event.preventDefault();
    if (Object.keys(problems).length > 0 || !event.currentTarget.checkValidity()) setRefusals(refusals + 1);
    else onSubmit();
  };
  return (
    <form ref={form} className="consultation no-print" noValidate onSubmit={submit}>
      <ProblemsContext value={refusals > 0 ? problems : {}}>{children}</ProblemsContext>
    </form>
  );
}

interface FormFieldProps {
  readonly name: string;
  readonly label: string;
  readonly hint?: string | undefined;
  readonly children: (attributes: { id: string; "aria-invalid"?: true; "aria-describedby": string }) => ReactNode;
}

export function FormField({ name, label, hint, children }: FormFieldProps) {
  const id = useId();
  const problem = use(ProblemsContext)[name];
  return (
    <div className="consultation-field">
      <label htmlFor={id}>{label}</label>
      {children({ id, "aria-describedby": `${id}-notes`, ...(problem && { "aria-invalid": true }) })}
      <div id={`${id}-notes`}>
        {problem && <p className="problem">{problem}</p>}
        {hint && <p className="small quiet">{hint}</p>}
      </div>
    </div>
  );
}

/** Returns the language in which the user writes: that of the page, if the conference works in it. */
export const mainLanguage = (languages: readonly Locale[]): Locale =>
  languages.includes(locale()) ? locale() : (languages[0] ?? locale());

export interface Words {
  /** With the language, it is the name of the field, such as `title.FR`. */
  readonly name: string;
  readonly label: string;
  readonly texts: Titles;
  readonly limit: number;
  /** The height in lines. Without it, the text has one line. */
  readonly rows?: number;
  readonly onChange: (texts: Titles) => void;
}

/** The field for some words in one language. */
export function WordsField({ words, language }: { readonly words: Words; readonly language: Locale }) {
  const { name, label, texts, limit, rows, onChange } = words;
  const value = texts[language] ?? "";
  const placeholder = titleIn(texts, language);
  const field = {
    lang: language.toLowerCase(),
    dir: value || placeholder ? "auto" : undefined,
    value,
    placeholder,
    limit,
    onChange: ({ target }: { target: { value: string } }) =>
      onChange({ ...texts, [language]: target.value || undefined }),
  };
  return (
    <FormField name={`${name}.${language}`} label={label}>
      {(attributes) =>
        rows ? <LimitedTextarea {...attributes} {...field} rows={rows} /> : <LimitedInput {...attributes} {...field} />
      }
    </FormField>
  );
}

interface OtherLanguagesProps {
  /** What they belong to, such as “Question 2”. */
  readonly subject: string;
  readonly words: readonly Words[];
  readonly languages: readonly Locale[];
}

/** The same words in the other working languages, and in any that they already have, folded away. */
export function OtherLanguages({ subject, words, languages }: OtherLanguagesProps) {
  const written = words.flatMap(({ texts }) => Object.keys(texts) as Locale[]);
  const others = [...new Set([...languages, ...written])].filter((language) => language !== mainLanguage(languages));
  if (others.length === 0) return null;
  const count = others.filter((language) => words.some(({ texts }) => texts[language]?.trim())).length;
  return (
    <details className="consultation-fold">
      <summary>
        {t("consultation.otherLanguages", { count, total: others.length })}
        <span className="unseen"> {subject}</span>
      </summary>
      <div className="consultation-pair">
        {others.map((language) => (
          <div key={language} className="consultation">
            {words.map((some) => {
              const label = t("consultation.inLanguage", {
                label: some.label,
                language: enumLabel("language", language),
              });
              return <WordsField key={some.name} words={{ ...some, label }} language={language} />;
            })}
          </div>
        ))}
      </div>
    </details>
  );
}
