import { useSyncExternalStore } from "react";
import { useApp } from "../app-context.js";

/** A text that the user types, and what belongs to it. */
export interface DraftField {
  /** Must be the `name` of the field, so that `useIsWriting` can find it. */
  readonly name: string;
  readonly text: string;
  /** The text that the user changes; empty if there is none. */
  readonly present: string;
  /** An idempotency key for sending the text. Empty if nothing was typed. */
  readonly key: string;
  /** What `present` was when the user began to type. */
  readonly before: string;
  readonly write: (text: string) => void;
  /** Must be called when the user has seen how `present` differs from `before`. */
  readonly update: () => void;
  /** Must be called when the text was sent. Keeps what the user has typed since. */
  readonly remove: () => void;
}

/**
 * Like `useState` for a text that the user types. The text is kept until it was sent: when live updates remove the field,
 * when the page is reloaded, and when the session ends. `name` says what the text is for, such as `comment ID`. If the
 * user changes a text that exists, it is `present`. Must not be used for votes.
 */
export function useDraft(name: string, present = ""): DraftField {
  const { drafts } = useApp().session;
  const draft = useSyncExternalStore(drafts.subscribe, () => drafts.get(name));
  const { text = present, key = "", before = present } = draft ?? {};
  return {
    name,
    text,
    present,
    key,
    before,
    write: (next) => drafts.write(name, next === present ? null : next, before),
    update: () => drafts.write(name, text, present),
    remove: () => drafts.remove(name, key),
  };
}

/**
 * Returns a function that tells whether the user is writing a draft whose name begins like this: it has a text, or its field
 * the focus.
 */
export function useIsWriting(): (name: string) => boolean {
  const { drafts } = useApp().session;
  const names = useSyncExternalStore(drafts.subscribe, drafts.names).split("\n");
  return (name) => {
    const field = document.activeElement;
    const focused = field instanceof HTMLTextAreaElement ? [field.name] : [];
    return [...names, ...focused].some((one) => one.startsWith(name));
  };
}
