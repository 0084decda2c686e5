import { createContext, type ReactNode, use, useId } from "react";
import { language, t } from "../../../messages/messages.js";
import type { ConferenceDraft, Problem, SuggestedRegion } from "./conference-draft.js";
import type { Placing } from "./place-countries.js";
import { dateIn } from "../../../parts/dates.js";

interface Form {
  readonly draft: ConferenceDraft;
  readonly problems: readonly Problem[];
  /** The names of countries by code, in the current language. */
  readonly countries: ReadonlyMap<string, string>;
  readonly suggested: readonly SuggestedRegion[];
  /**
   * Changes the form. `path` is the field that the user changes: its problems disappear. Without it all of them do, because
   * their paths may have changed.
   */
  readonly change: (draft: ConferenceDraft, path?: string) => void;
}

const FormContext = createContext<Form | null>(null);
export const FormProvider = FormContext.Provider;

export function useForm(): Form {
  const form = use(FormContext);
  if (!form) throw new Error("useForm() needs a FormProvider.");
  return form;
}

export function usePlacing(): Placing {
  return { suggested: useForm().suggested, language: language(), facilitator: t("role.FACILITATOR") };
}

/** Whether a problem is at a field or inside of it. */
export const isAt = (problem: Problem, path: string): boolean => `${problem.path}/`.startsWith(`${path}/`);

/** The attributes of an input whose value is at a path of the conference file. */
interface FieldAttributes {
  /** Lets the list of problems find the field. */
  readonly "data-path": string;
  readonly "aria-invalid": boolean;
  readonly "aria-describedby": string | undefined;
}

/** Returns the attributes of a field, and its problem to show below it. */
export function useField(path: string, isEmpty = false): readonly [FieldAttributes, ReactNode] {
  const { problems } = useForm();
  const id = useId();
  const [problem] = problems.filter((one) => isAt(one, path));
  const attributes = {
    "data-path": path,
    "aria-invalid": problem !== undefined,
    "aria-describedby": problem && id,
  };
  const message = problem && (
    <span className="problem" id={id}>
      {isEmpty ? t("form.empty") : problem.message}
    </span>
  );
  return [attributes, message];
}

interface TextFieldProps {
  readonly path: string;
  readonly label: string;
  readonly value: string;
  readonly onChange: (value: string) => ConferenceDraft;
  readonly type?: "text" | "date" | "time" | "number";
  readonly hint?: string | undefined;
  readonly isLabelHidden?: boolean;
  readonly placeholder?: string;
}

/** A field for a text, a number, a date or a time of day. */
export function TextField(props: TextFieldProps) {
  const { path, label, value, onChange, type = "text", hint, isLabelHidden, placeholder } = props;
  const { change } = useForm();
  const [attributes, problem] = useField(path, (type === "date" ? dateIn(value) : value) === "");
  const id = useId();
  const describedBy = [hint && `${id}-hint`, attributes["aria-describedby"]].filter(Boolean).join(" ");
  return (
    <div className="form-field">
      <label htmlFor={id} className={isLabelHidden ? "unseen" : undefined}>
        {label}
      </label>
      <input
        {...attributes}
        id={id}
        aria-describedby={describedBy || undefined}
        type={type}
        dir={type === "text" ? "auto" : undefined}
        value={value}
        placeholder={placeholder}
        autoComplete="off"
        onChange={({ target }) => change(onChange(target.value), path)}
      />
      {hint && (
        <small id={`${id}-hint`} className="quiet">
          {hint}
        </small>
      )}
      {problem}
    </div>
  );
}
