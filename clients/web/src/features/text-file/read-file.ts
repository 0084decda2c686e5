import { useMemo } from "react";
import type { ParagraphKind, ParagraphLevel } from "../../api/generated/types.js";
import { useDraft } from "../../parts/forms/use-draft.js";
import type { Correction } from "../reading/corrections.js";

export const SET_APART = [
  "STRUCK",
  "TITLE_BLOCK",
  "CLOSING",
  "OTHER_TEXT",
  "COLUMNS",
  "FOOTNOTE",
  "TEXT_BOX",
  "COMMENT",
  "PAGE_HEAD",
] as const;
export const FILE_NOTES = [
  "TRACKED_CHANGES",
  "STRUCK_WORDS",
  "HIDDEN_TEXT",
  "PICTURES",
  "TABLE",
  "COLUMNS",
  "PAGES_WITHOUT_TEXT",
  "CHECK_FOOTNOTES",
  "CHECK_HYPHENS",
  "CHECK_WORDS",
  "FRONT_MATTER",
  "SEVERAL_TEXTS",
  "NUMBERS_ADDED",
  "TOO_LONG",
] as const;

/** The response of `POST /text-files`, and the name of the file. */
export interface ReadFile extends Report {
  readonly paragraphs: readonly FileParagraph[];
  readonly text: string;
  readonly corrections: readonly Correction[];
}

/** How each paragraph of a file begins, and which of them are the first and the last of the text, counted from 1. */
export interface FileRange {
  readonly outline: readonly string[];
  readonly first: number;
  readonly last: number;
}

/** What a form says about a file. */
export interface Report {
  readonly name: string;
  readonly title: string | null;
  readonly setApart: readonly SetApart[];
  readonly notes: readonly Note[];
}

export interface FileParagraph {
  readonly kind: ParagraphKind;
  readonly level: ParagraphLevel;
  readonly label: string | null;
  readonly text: string;
}

export interface SetApart {
  readonly kind: (typeof SET_APART)[number];
  readonly text: string;
}

export interface Note {
  readonly kind: string;
  readonly typed: string;
  readonly message: string;
  /** Null if it concerns the whole file. */
  readonly line: number | null;
}

export const reportOf = ({ name, title, setApart, notes }: Report): Report => ({ name, title, setApart, notes });

/** Keeps what a form knows of its file beside the draft with this name, so that it survives a reload. */
export function useStoredFile<Stored>(name: string): [Stored | null, (next: Stored | null) => void] {
  const { text, write } = useDraft(`file of ${name}`);
  const stored = useMemo(() => (text === "" ? null : (JSON.parse(text) as Stored)), [text]);
  return [stored, (next) => write(next ? JSON.stringify(next) : "")];
}
