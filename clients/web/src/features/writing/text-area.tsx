import { type ComponentProps, useEffect, useRef, useState } from "react";
import { LimitedTextarea } from "../../parts/forms/limited-field.js";
import type { DraftField } from "../../parts/forms/use-draft.js";
import { useFormattedPaste } from "../pasting/use-formatted-paste.js";

/** From this many characters on, storing the draft and drawing its reading take too long to happen with each key. */
const LONG = 20_000;
/** A long text reaches its draft after this pause in typing, and at the latest after this time, in milliseconds. */
const PAUSE = 400;
const LATEST = 3_000;

type TextAreaProps = Omit<ComponentProps<typeof LimitedTextarea>, "name" | "value" | "onChange" | "onBlur"> & {
  readonly field: DraftField;
};

/** The field of a text. It keeps the last keys of a long one to itself, until the user pauses or does anything else. */
export function TextArea({ field, ...props }: TextAreaProps) {
  const { typed, type, commit } = useTyping(field);
  const paste = useFormattedPaste(typed ?? field.text, type);
  return (
    <>
      <LimitedTextarea
        {...props}
        name={field.name}

        {...paste.props}
        onBlur={commit}
      />
      {paste.note}
    </>
  );
}

function useTyping(field: DraftField) {
  const [typed, setTyped] = useState<string | null>(null);
  const pending = useRef<{ text: string; since: number; timer: ReturnType<typeof setTimeout> } | null>(null);
  const latest = useRef(field);
  latest.current = field;
  const [commit] = useState(() => (): void => {
    if (!pending.current) return;
    const { text, timer } = pending.current;
    pending.current = null;
    clearTimeout(timer);
    latest.current.write(text);
    setTyped(null);
  });
  useEffect(() => {
    // On some phones, a tap on a button leaves the focus in the field.
    const events = ["pointerdown", "pagehide", "visibilitychange"];
    for (const name of events) addEventListener(name, commit, true);
    return () => {
      for (const name of events) removeEventListener(name, commit, true);
      commit();
    };
  }, [commit]);
  const type = (text: string): void => {
    const since = pending.current?.since ?? performance.now();
    clearTimeout(pending.current?.timer);
    pending.current = { text, since, timer: setTimeout(commit, PAUSE) };
    // The first key begins the draft, which fixes the version that it changes.
    if (text.length < LONG || field.key === "" || performance.now() - since > LATEST) commit();
    else setTyped(text);
  };
  return { typed, type, commit };
}
