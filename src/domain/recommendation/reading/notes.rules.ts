import { type Count, labelOf } from "../numbering.rules.js";
import { ParagraphLevel } from "../paragraphs/paragraph.enums.js";
import { type Block, type Remark, typedText } from "./block-text.rules.js";
import { openingsOf } from "./openings.rules.js";
import type { ReadingNoteKind } from "./reading.types.js";
import { type TypedNumber, typedNumbersOf } from "./typed-number.rules.js";

/** Something that the author should check. `line` is that of its paragraph. */
export interface Note {
  readonly kind: `${ReadingNoteKind}`;
  readonly line: number;
  readonly typed: string;
  /** The number that a renumbered paragraph or a reference gets. */
  readonly label?: string | null;
  readonly message: string;
}

/** Each follows the typed words. */
const MESSAGES: Readonly<Record<Remark["kind"], string>> = {
  HYPHEN_REMOVED: "at the end of a line was joined without its hyphen.",
  HYPHEN_KEPT: "at the end of a line was joined with its hyphen.",
  JOINED_TO_ITEM: "became a line of this paragraph, so that the list keeps its numbers.",
  NUMBER_UNSURE: "can be read in more than one way. Check the words and the level of its paragraph.",
};

export function notesOn(block: Block, count: Count, label: string | null): Note[] {
  const { ordinal, level } = count;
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
  if (ordinals[level] !== ordinal || isRestyled(number, count))
    notes.push({
      ...note("RENUMBERED", block, typed, `“${typed}” becomes “${label}”. Check the references to it.`),
      label,
    });
  const second = typedNumbersOf(text.slice(0, 40)).find(({ isClear }) => isClear);
  if (second && second.typed !== typed && (second.ordinals.HEADING ?? second.ordinals.ANNEX) === undefined)
    notes.push(note("NUMBER_UNSURE", block, second.typed, `“${second.typed}” ${MESSAGES.NUMBER_UNSURE}`));
  return notes;
}

/** Whether a label has other letters or figures than the typed number. Its signs and its language do not matter. */
export function isRestyled({ typed }: TypedNumber, count: Count): boolean {
  const coreOf = (label: string): string =>
    (count.level === ParagraphLevel.ANNEX ? label.toLowerCase() : label)
      .normalize("NFD")
      .replace(/[^\p{Lu}\p{Ll}\p{Nd}ء-غف-ي]/gu, "")
      .replace(/\p{Nd}/gu, (digit) => String(digit.charCodeAt(0) % 16));
  return (["EN", "AR", "FR", "ES"] as const).every((locale) => coreOf(labelOf(count, locale)!) !== coreOf(typed));
}

/** Returns a note for each heading that gets a numeral which was not typed. */
export function notesOnHeadings(
  blocks: readonly Block[],
  paragraphs: readonly { readonly level: ParagraphLevel; readonly label: string | null }[],
): Note[] {
  return blocks.flatMap((block, index) => {
    const { level, label } = paragraphs[index]!;
    if (level !== ParagraphLevel.HEADING || block.number || block.isStored) return [];
    return note("NUMBER_ADDED", block, block.text, `The heading “${block.text}” gets the number “${label}”.`);
  });
}

/** Returns a note wherever a text seems to begin after other words: a second one, or the first after a foreword. */
export function notesOnOpenings(blocks: readonly Block[]): Note[] {
  const body = blocks.filter(({ isPageMark }) => !isPageMark);
  return openingsOf(body.map(typedText)).flatMap((opening, nth) => {
    const block = body[opening.title]!;
    if (block.isStored || (nth === 0 && (opening.title === 0 || opening.title === opening.body))) return [];
    const message = "A text seems to begin here. Leave out what does not belong to yours.";
    return note("TEXT_BEGINS", block, typedText(block), message);
  });
}

export function remarksOn(block: Block): Note[] {
  return block.remarks.map(({ kind, typed }) => note(kind, block, typed, `“${typed}” ${MESSAGES[kind]}`));
}

export function note(kind: Note["kind"], { line }: Pick<Block, "line">, typed: string, message: string): Note {
  return { kind, line, typed, message: `Line ${line}: ${message}` };
}
