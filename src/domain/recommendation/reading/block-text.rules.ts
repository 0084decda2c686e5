import type { TypedNumber } from "./typed-number.rules.js";

/** The lines that make one paragraph. */
export interface Block {
  /** The line on which it begins. */
  readonly line: number;
  readonly number: TypedNumber | null;
  /** Without the typed number. */
  text: string;
  /** The words whose hyphen at the end of a line was removed, as typed. */
  readonly dividedWords: string[];
  readonly isPageMark: boolean;
  readonly isStored: boolean;
}

/** Returns the text of a block with its typed number. */
export function typedText({ number, text }: Block): string {
  if (!number) return text;
  return number.prefix + (number.rest === "" && /^[^\n]/.test(text) ? " " : "") + text;
}
