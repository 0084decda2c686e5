import type { ParagraphLevel } from "../../recommendation/paragraphs/paragraph.enums.js";
import type { TextBlock } from "../document.js";

/** A `BracketedParagraph` of the API, with what the files need to know about its amendments. */
export interface Row {
  readonly kind: "CURRENT" | "ADDED" | "MOVED_HERE" | "TITLE";
  readonly level: ParagraphLevel;
  /** The language tag of its words. */
  readonly language: string;
  /** Label and number at its present place. */
  readonly label: string | null;
  readonly number: string | null;
  readonly isAgreed: boolean;
  readonly pieces: readonly Piece[];
  readonly alternatives: readonly Option[];
  readonly proposedBy: readonly Proposal[];
  readonly deletedBy: readonly Proposal[];
  readonly movedBy: readonly Proposal[];
  readonly untranslated: readonly Proposal[];
}

export interface Piece {
  readonly text: string;
  readonly options: readonly Option[];
}

export interface Option {
  readonly text: string;
  readonly by: readonly Proposal[];
}

/** An amendment, with the name of its delegation and the time of the proposal. */
export interface Proposal {
  readonly symbol: string;
  readonly name: string;
  readonly at: string;
}

/** What a file shows of a row, or of one of its alternatives. */
export type RowText = Omit<TextBlock, "kind" | "indent">;

/** Returns each delegation once. */
export function namesOf(proposals: readonly Proposal[]): string[] {
  return [...new Set(proposals.map(({ name }) => name))];
}

export function symbolsOf(proposals: readonly Proposal[]): string[] {
  return proposals.map(({ symbol }) => symbol);
}

/** A proposed paragraph has no number yet, but is indented like those that have one. */
export function labelOf({ kind, label }: Row): string | null {
  return kind === "ADDED" || kind === "MOVED_HERE" ? "+" : label;
}
