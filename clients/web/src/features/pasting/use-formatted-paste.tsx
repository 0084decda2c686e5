import { type ClipboardEvent, type DragEvent, type SyntheticEvent, useRef, useState } from "react";
import type { LeftOut } from "./left-out.js";
import { PasteNote } from "./paste-note.js";
import { type Clipboard, type PastedText, pastedText } from "./pasted-text.js";
import { type Field, replaceText } from "./replace-text.js";

/** The last paste from which something was left out. */
interface Paste extends PastedText {
  readonly field: Field;
  readonly start: number;
  /** The kinds that are put back; null while the paste is undone. */
  readonly kept: readonly LeftOut[] | null;
  /** `kept` for the values to which Ctrl+Z can return. */
  readonly history: ReadonlyMap<string, Paste["kept"]>;
  /** What the user has made of the field. If it holds something else, the page has given it another text. */
  readonly value: string;
}

/**
 * Lets a field read the formatting of what is pasted or dragged into it. Spread `props` on the field, and show `note` below
 * it, outside of its label. All of it comes with the form, so a paste needs no network.
 */
export function useFormattedPaste(value: string, write: (text: string) => void) {
  const [paste, setPaste] = useState<Paste | null>(null);
  const dropped = useRef<Clipboard | null>(null);
  const insert = (event: SyntheticEvent<Field>, clipboard: Clipboard): void => {
    const field = event.currentTarget;
    if (field.readOnly) return;
    const [old, start, end] = [field.value, field.selectionStart!, field.selectionEnd!];
    if (end - start === old.length || paste?.value !== old) setPaste(null);
    const pasted = pastedText(clipboard, {
      before: old.slice(0, start),
      after: old.slice(end),
      isOneLine: field.tagName === "INPUT",
    });
    if (!pasted) return;
    event.preventDefault();
    replaceText(field, start, end, pasted.textWith([]));
    const history = new Map<string, Paste["kept"]>().set(old, null).set(field.value, []);
    if (pasted.leftOut.length > 0) setPaste({ ...pasted, field, start, kept: [], history, value: field.value });
  };
  const props = {
    value,
    onPaste: (event: ClipboardEvent<Field>): void => insert(event, clipboardOf(event.clipboardData)),
    // Only the drop has the formatting, and only the event after it knows the place.
    onDrop: (event: DragEvent<Field>): void => void (dropped.current = clipboardOf(event.dataTransfer)),
    onBeforeInput: (event: SyntheticEvent<Field>): void => {
      const [{ inputType }, field] = [event.nativeEvent as InputEvent, event.currentTarget];
      const replacesAll =
        inputType === "insertText" && field.selectionEnd! - field.selectionStart! === field.value.length;
      if (inputType === "insertFromDrop" && dropped.current) insert(event, dropped.current);
      else if (replacesAll || paste?.value !== field.value) setPaste(null);
    },
    onChange: ({ currentTarget: { value: typed } }: SyntheticEvent<Field>): void => {
      setPaste((last) => last && afterInput(last, typed));
      write(typed);
    },
  };
  const note = paste?.kept && paste.value === value && (
    <PasteNote
      leftOut={paste.leftOut}
      kept={paste.kept}
      onKeep={(kept) => {
        const next = rewrite(paste, kept);
        if (next) setPaste(next);
        return next !== null;
      }}
    />
  );
  return { props, note };
}

const clipboardOf = (data: DataTransfer): Clipboard => ({
  html: data.getData("text/html"),
  plain: data.getData("text/plain"),
});

function afterInput(paste: Paste, value: string): Paste {
  const known = paste.history.get(value);
  return { ...paste, value, kept: known !== undefined ? known : value === "" ? null : paste.kept };
}

/** Inserts the paste again with other kinds put back. Returns null if that would overwrite what the user has changed in it. */
function rewrite(paste: Paste, kept: readonly LeftOut[]): Paste | null {
  const { field } = paste;
  const [old, text] = [field.value, paste.textWith(paste.kept!)];
  const isInPlace = old.startsWith(text, paste.start);
  const start = isInPlace ? paste.start : old.indexOf(text);
  if (start === -1 || (!isInPlace && start !== old.lastIndexOf(text)) || field.readOnly) return null;
  replaceText(field, start, start + text.length, paste.textWith(kept));
  const history = new Map(paste.history).set(old, paste.kept).set(field.value, kept);
  return { ...paste, start, kept, history, value: field.value };
}
