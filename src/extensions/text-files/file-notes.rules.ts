import type { FileNote } from "./file-content.js";

const MESSAGES: Readonly<Record<FileNote["kind"], (typed: string) => string>> = {
  TRACKED_CHANGES: () => "The file has tracked changes. It was read as if all of them were accepted.",
  STRUCK_WORDS: (words) => `Struck or deleted words were left out: “${words}”.`,
  HIDDEN_TEXT: (words) => `Hidden text was left out: “${words}”.`,
  PICTURES: () => "Pictures, charts, formulas and embedded files cannot be read. Check whether the text needs them.",
  PAGES_WITHOUT_TEXT: (pages) => `These pages have no text that can be read, and may be scans: ${pages}.`,
  CHECK_WORDS: () => "Some letters or their order may be wrong. Compare the text with the file.",
  CHECK_HYPHENS: (words) => `These words had a hyphen at the end of a line. Check their spelling: “${words}”.`,
  TABLE: () => "Tables were read line by line. Check which words belong to which cell.",
  COLUMNS: (pages) => `Text that stands side by side, as in a table, was set apart on these pages: ${pages}.`,
  CHECK_FOOTNOTES: (lines) =>
    `These may be footnotes, their marks or page feet. Check whether the text should have them: “${lines}”.`,
  FRONT_MATTER: (words) =>
    `The sentences before the title were set apart: “${words}”. If they belong to the text, choose another first paragraph.`,
  SEVERAL_TEXTS: (titles) =>
    `The file has several texts. These were set apart: “${titles}”. To read another, choose its first and last paragraph.`,
  NUMBERS_ADDED: () => "Paragraphs that have no number in the file got one.",
  TOO_LONG: () => "A text can have 1,000 paragraphs and 300,000 characters. Shorten this one before you send it.",
};
const MAX_QUOTED = 300;

/** `parts`: the words or page numbers concerned, of which the note quotes the first. */
export function fileNote(kind: FileNote["kind"], parts: readonly string[] = []): FileNote {
  const all = parts.join(" · ");
  const typed = all.length > MAX_QUOTED ? `${all.slice(0, MAX_QUOTED).toWellFormed()}…` : all;
  return { kind, typed, message: MESSAGES[kind](typed) };
}
