import { createContext, type ReactNode, use, useId } from "react";
import { LimitedInput } from "../../parts/forms/limited-field.js";
import { Problem } from "../../parts/problem.js";

/** Why a change was not made. */
export interface Refusal {
  /** The name of the field at which it is shown; null for the end of the form. */
  readonly field: string | null;
  readonly reason: string;
  readonly message: string;
}

export const RefusalContext = createContext<Refusal | null>(null);

interface FieldProps {
  /** The field of the mutation's input, such as `delegations.0.regionId`. It also gets the refusals of its parts. */
  readonly name: string;
  readonly label: string;
  readonly hint?: string | undefined;
  /** Messages by reason, where the field can say more than the general one. */
  readonly refusals?: Readonly<Record<string, string>> | undefined;
}

interface ControlAttributes {
  readonly id: string;
  readonly "aria-invalid": true | undefined;
  readonly "aria-describedby": string;
}

/** A control with its label, and the refusal that names it. */
export function Field(props: FieldProps & { readonly children: (attributes: ControlAttributes) => ReactNode }) {
  const { name, label, hint, children } = props;
  const id = useId();
  const message = useRefusal(props);
  return (
    <div className="change-field" data-field={name} data-refused={message ? true : undefined}>
      <label htmlFor={id}>{label}</label>
      {children({ id, "aria-invalid": message ? true : undefined, "aria-describedby": `${id}-notes` })}
      <div id={`${id}-notes`}>
        {hint && <p className="small quiet">{hint}</p>}
        <Problem message={message} />
      </div>
    </div>
  );
}

/** Several controls for one field of the input. */
export function FieldGroup(props: FieldProps & { readonly children: ReactNode }) {
  const { name, label, hint, children } = props;
  const message = useRefusal(props);
  return (
    <fieldset className="change-group" data-field={name} data-refused={message ? true : undefined}>
      <legend>{label}</legend>
      {children}
      {hint && <p className="small quiet">{hint}</p>}
      <Problem message={message} />
    </fieldset>
  );
}

function useRefusal({ name, refusals }: FieldProps): string | null {
  const refusal = use(RefusalContext);
  return refusal?.field === name ? (refusals?.[refusal.reason] ?? refusal.message) : null;
}

interface ValueProps<Value> extends FieldProps {
  readonly value: Value;
  readonly onChange: (value: Value) => void;
}

interface TextFieldProps extends ValueProps<string> {
  readonly limit: number;
  readonly lang?: string;
  readonly placeholder?: string;
}

export function TextField({ value, onChange, limit, lang, placeholder, ...field }: TextFieldProps) {
  return (
    <Field {...field}>
      {(attributes) => (
        <LimitedInput
          {...attributes}
          dir={value || placeholder ? "auto" : undefined}
          lang={lang}
          placeholder={placeholder}
          limit={limit}
          value={value}
          onChange={({ target }) => onChange(target.value)}
        />
      )}
    </Field>
  );
}

interface RangeFieldProps extends ValueProps<string> {
  readonly type: "number" | "date";
  readonly min: number | string;
  readonly max: number | string;
}

/** A number or a date. The browser refuses what the API could not even read. */
export function RangeField({ value, onChange, type, min, max, ...field }: RangeFieldProps) {
  return (
    <Field {...field}>
      {(attributes) => (
        <input
          {...attributes}
          required
          type={type}
          min={min}
          max={max}
          value={value}
          onChange={({ target }) => onChange(target.value)}
        />
      )}
    </Field>
  );
}

export type Option<Value extends string = string> = readonly [value: Value, label: string, isOff?: boolean];

interface SelectFieldProps<Value extends string> extends ValueProps<Value> {
  readonly options: readonly Option<Value>[];
  readonly isRequired?: boolean;
}

export function SelectField<Value extends string>(props: SelectFieldProps<Value>) {
  const { value, onChange, options, isRequired = false, ...field } = props;
  return (
    <Field {...field}>
      {(attributes) => (
        <select
          {...attributes}
          required={isRequired}
          value={value}
          onChange={({ target }) => onChange(target.value as Value)}
        >
          {options.map(([one, label, isOff]) => (
            <option key={one} value={one} disabled={isOff}>
              {label}
            </option>
          ))}
        </select>
      )}
    </Field>
  );
}

interface TickProps {
  readonly label: string;
  readonly isTicked: boolean;
  readonly onChange: (isTicked: boolean) => void;
}

export function Tick({ label, isTicked, onChange }: TickProps) {
  return (
    <label className="tick">
      <input type="checkbox" checked={isTicked} onChange={({ target }) => onChange(target.checked)} />
      <bdi>{label}</bdi>
    </label>
  );
}
