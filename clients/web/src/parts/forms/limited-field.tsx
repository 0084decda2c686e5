import { type ComponentProps, type FormEvent, type Ref, useEffect, useRef, useState } from "react";
import { t } from "../../messages/messages.js";

type Props<Tag extends "input" | "textarea", Element> = Omit<ComponentProps<Tag>, "ref" | "maxLength"> & {
  /** The most characters that the server accepts. */
  readonly limit: number;
  readonly fieldRef?: Ref<Element>;
};

/** An input that takes any text. If that is too long, it names the limit and its form is not sent. `maxLength` would cut it. */
export function LimitedInput({ limit, fieldRef, ...props }: Props<"input", HTMLInputElement>) {
  const { attributes, note } = useLimit(limit, props.value);
  return (
    <>
      <input {...props} {...attributes} ref={fieldRef ?? null} />
      {note}
    </>
  );
}

/** Like `LimitedInput`, for several lines. */
export function LimitedTextarea({ limit, fieldRef, ...props }: Props<"textarea", HTMLTextAreaElement>) {
  const { attributes, note } = useLimit(limit, props.value);
  return (
    <>
      <textarea {...props} {...attributes} ref={fieldRef ?? null} />
      {note}
    </>
  );
}

/** `value` is undefined if the field keeps its text itself. */
function useLimit(limit: number, value: unknown) {
  const [typed, setTyped] = useState("");
  const text = typeof value === "string" ? value : typed;
  const count = text.length > limit ? [...text.trim()].length : 0;
  const message = count > limit ? t("form.tooLong", { count, limit }) : "";
  const note = useRef<HTMLSpanElement>(null);
  useEffect(() => {
    const field = note.current?.previousElementSibling as HTMLInputElement | undefined;
    field?.setCustomValidity(message);
    return () => field?.setCustomValidity("");
  }, [message]);
  const onInput = ({ currentTarget }: FormEvent<{ readonly value: string }>): void => setTyped(currentTarget.value);
  return {
    attributes: { ...(value === undefined && { onInput }), ...(message && { "aria-invalid": true }) },
    note: message && (
      <span ref={note} className="problem" role="alert">
        {message}
      </span>
    ),
  };
}
