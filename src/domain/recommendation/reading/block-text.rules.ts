import type { TypedNumber } from "./typed-number.rules.js";

/** The lines that make one paragraph. */
export interface Block {
  /** The line on which it begins. */
  readonly line: number;
  readonly number: TypedNumber | null;
  /** Without the typed number. */
  text: string;
  readonly remarks: Remark[];
  readonly isPageMark: boolean;
  readonly isStored: boolean;
  readonly isQuoted: boolean;
  /** See `Line`. */
  readonly isCited: boolean;
}

/** A guess of the reader that the author should check, and the words concerned. */
export interface Remark {
  readonly kind: "HYPHEN_REMOVED" | "HYPHEN_KEPT" | "JOINED_TO_ITEM" | "NUMBER_UNSURE";
  readonly typed: string;
}

/** Returns the text of a block with its typed number. */
export function typedText({ number, text }: Block): string {
  if (!number) return text;
  if (number.bracket && text.startsWith(number.bracket))
    return number.bracket + number.prefix + text.slice(number.bracket.length);
  return number.prefix + (number.rest === "" && /^[^\n]/.test(text) ? " " : "") + text;
}
