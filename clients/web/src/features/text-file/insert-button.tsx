import { useEffect, useRef, useState } from "react";
import { type Key, t } from "../../messages/messages.js";
import { Problem } from "../../parts/problem.js";
import { insertAtCursor } from "../pasting/replace-text.js";
import { SmallButton } from "./small-button.js";

/** Inserts words and returns null, or returns what the user must do first. */
type Insert = (words: string) => Key | null;

interface InsertButtonProps {
  readonly words: string;
  readonly insert: Insert;
  readonly isOff?: boolean;
}

export function InsertButton({ words, insert, isOff = false }: InsertButtonProps) {
  const [problem, setProblem] = useState<Key | null>(null);
  return (
    <>
      <SmallButton message="textFile.atCursor" isOff={isOff} onPress={() => setProblem(insert(words))} />
      <Problem message={problem && t(problem)} />
    </>
  );
}

const EVENTS = ["click", "keydown", "input"] as const;

/** A field that the page has filled has a cursor at its start or end. That counts only if the user has put it there. */
export function useInsert(findField: () => HTMLTextAreaElement | null): Insert {
  const textWhenPlaced = useRef(new WeakMap<HTMLTextAreaElement, string>());
  useEffect(() => {
    const remember = (event: Event): void => {
      if (event instanceof KeyboardEvent && !/^(Arrow|Home|End|Page)/.test(event.key)) return;
      if (event.target instanceof HTMLTextAreaElement) textWhenPlaced.current.set(event.target, event.target.value);
    };
    EVENTS.forEach((name) => document.addEventListener(name, remember));
    return () => EVENTS.forEach((name) => document.removeEventListener(name, remember));
  }, []);
  return (words) => {
    const field = findField();
    if (!field) return "textFile.needsField";
    const { value, selectionEnd } = field;
    const isAtEdge = value !== "" && [0, value.length].includes(selectionEnd);
    if (isAtEdge && textWhenPlaced.current.get(field) !== value) return "textFile.needsPlace";
    insertAtCursor(field, words);
    return null;
  };
}
