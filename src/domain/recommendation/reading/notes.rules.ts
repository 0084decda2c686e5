import type { Count } from "../numbering.rules.js";
import { ParagraphLevel } from "../paragraph.enums.js";
import type { Block, Remark } from "./block-text.rules.js";
import type { ReadingNoteKind } from "./reading.types.js";
import type { TypedNumber } from "./typed-number.rules.js";

/** Something that the author should check. `line` is that of its paragraph. */
export interface Note {
  readonly kind: `${ReadingNoteKind}`;
  readonly line: number;
  readonly typed: string;
  readonly message: string;
}

/** Each follows the typed words. */
const MESSAGES: Readonly<Record<Remark["kind"], string>> = {
  HYPHEN_REMOVED: "at the end of a line was joined without its hyphen.",
  HYPHEN_KEPT: "at the end of a line was joined with its hyphen.",
  JOINED_TO_ITEM: "became a line of this paragraph, so that the list keeps its numbers.",
  NUMBER_UNSURE: "can be read in more than one way. Check the words and the level of its paragraph.",
};

export function notesOn(block: Block, { ordinal, level }: Count, label: string | null): Note[] {
  const { number, text } = block;
  const notes = remarksOn(block);
  if (block.isPageMark)
    notes.push(note("PAGE_MARK", block, text, `“${text}” looks like a page number, a running head or a footnote.`));
  if (!number || ordinal === null) return notes;
  const { typed, ordinals } = number;
  if (text === "" && ordinals.ANNEX !== undefined)
    notes.push(note("ANNEX_WITHOUT_TITLE", block, typed, "The annex has no title."));
  else if (text === "" && level === ParagraphLevel.HEADING)
    notes.push(note("HEADING_WITHOUT_TITLE", block, typed, "The heading has no title."));
  if (ordinals[level] !== ordinal || (level === ParagraphLevel.HEADING && isRestyled(number, label)))
    notes.push(note("RENUMBERED", block, typed, `“${typed}” becomes “${label}”. Check the references to it.`));
  return notes;
}

/** Whether a heading loses a word, as "Part", or gets a numeral for its letter or digit. */
function isRestyled({ style, typed }: TypedNumber, label: string | null): boolean {
  return typed !== label && (style !== "I." || /\p{Nd}/u.test(typed));
}

export function remarksOn(block: Block): Note[] {
  return block.remarks.map(({ kind, typed }) => note(kind, block, typed, `“${typed}” ${MESSAGES[kind]}`));
}

export function note(kind: Note["kind"], { line }: Block, typed: string, message: string): Note {
  return { kind, line, typed, message: `Line ${line}: ${message}` };
}
