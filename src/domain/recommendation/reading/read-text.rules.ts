import type { Locale } from "../../../platform/graphql/locale.js";
import { visibleText } from "../../../platform/kernel/text.js";
import { type Count, countParagraphs, labelOf } from "../numbering.rules.js";
import { pairTexts } from "../pair-texts.rules.js";
import { ParagraphKind, ParagraphLevel } from "../paragraph.enums.js";
import { type ParagraphContent, splitText } from "../paragraphs.rules.js";
import type { Structured } from "../structure.rules.js";
import { type Block, typedText } from "./block-text.rules.js";
import { blocksOf } from "./blocks.rules.js";
import { fitLevels, isNumbered, preambleLength, typedLevels, untypedLevel } from "./levels.rules.js";
import { linesOf } from "./lines.rules.js";
import { withoutTypedNumber } from "./read-paragraphs.rules.js";
import type { ReadingNoteKind } from "./reading.types.js";

const { PREAMBULAR, OPERATIVE } = ParagraphKind;

export interface ReadingOptions {
  /** The language of the labels. The words of all languages are recognised in any text. */
  readonly locale: `${Locale}`;
  /** The paragraphs that the text replaces. Those that it still has keep their kind and level. */
  readonly earlier?: readonly ParagraphContent[];
  /** Whether only blank lines separate paragraphs, and all other line breaks stay. */
  readonly isByBlankLines?: boolean;
  /** If two contradict each other, the later one counts. */
  readonly corrections?: readonly Correction[];
}

/** What the author says about the paragraph that begins on a line. */
export interface Correction {
  readonly line: number;
  readonly kind?: ParagraphKind | null;
  readonly level?: ParagraphLevel | null;
  readonly isOmitted?: boolean | null;
}

export interface Reading {
  readonly paragraphs: ReadParagraph[];
  readonly notes: Note[];
}

export interface ReadParagraph extends ParagraphContent {
  /** The line of the typed text on which it begins, starting at 1. */
  readonly line: number;
  readonly label: string | null;
}

/** Something that the author should check. `line` is that of its paragraph. */
export interface Note {
  readonly kind: `${ReadingNoteKind}`;
  readonly line: number;
  readonly typed: string;
  readonly message: string;
}

/** Finds the paragraphs of a text as people type or paste it, with their kinds and levels. docs/using/pasting.md has the rules. */
export function readText(text: string, options: ReadingOptions): Reading {
  const { locale, earlier = [], corrections = [] } = options;
  const stored = new Map(earlier.map((one) => [visibleText(one.text), one]));
  const whole = new Set(options.isByBlankLines ? splitText(text).map(visibleText) : stored.keys());
  const corrected = new Set(corrections.flatMap(({ line, level }) => (level ? [line] : [])));
  const omitted = new Set(corrections.flatMap(({ line, isOmitted }) => (isOmitted ? [line] : [])));
  const all = blocksOf(linesOf(text, whole)).map((block) =>
    withText(corrected.has(block.line) ? block : asStored(block, stored)),
  );
  const blocks = all.filter(({ line }) => !omitted.has(line));
  const rows = structureOf(blocks, earlier, corrections);
  const counts = countParagraphs(rows);
  const paragraphs = blocks.map((block, index) => {
    const label = labelOf(counts[index]!, locale);
    return { ...rows[index]!, text: textOf(block, counts[index]!), line: block.line, label };
  });
  const notes = blocks.flatMap((block, index) => notesOn(block, counts[index]!, paragraphs[index]!.label));
  for (const block of all)
    if (omitted.has(block.line)) notes.push(note("OMITTED", block, typedText(block), "The paragraph is left out."));
  return { paragraphs, notes };
}

/** A paragraph of the wording of an amendment. */
export interface WordingParagraph {
  /** Without the typed number. */
  readonly text: string;
  /** The level that the typed number shows; null if there is none. */
  readonly level: ParagraphLevel | null;
}

/**
 * Finds the paragraphs in a part of a text, such as the wording of an amendment. `earlier`: the texts that it replaces. If
 * one of them has line breaks or what looks like a number, these are its words, and only blank lines separate paragraphs.
 */
export function readWording(text: string, earlier: readonly string[] = []): WordingParagraph[] {
  if (isLiteral(earlier)) return splitText(text).map((part) => ({ text: part, level: null }));
  const blocks = blocksOf(linesOf(text, new Set()), earlier).map(withText);
  return typedLevels(blocks).map((level, index) => {
    const block = blocks[index]!;
    if (level === null || level === ParagraphLevel.UNNUMBERED) return { text: typedText(block), level: null };
    return { text: block.text.trimStart() || typedText(block), level };
  });
}

/** Returns a note for each hyphen that `readWording()` removes. */
export function notesOnWording(text: string, earlier: readonly string[]): Note[] {
  return isLiteral(earlier) ? [] : blocksOf(linesOf(text, new Set()), earlier).flatMap(hyphenNotes);
}

function isLiteral(earlier: readonly string[]): boolean {
  return earlier.some((one) => one.includes("\n") || readWording(one)[0]?.level);
}

function structureOf(
  blocks: readonly Block[],
  earlier: readonly ParagraphContent[],
  corrections: readonly Correction[],
): Structured[] {
  const typed = typedLevels(blocks);
  let preamble = preambleLength(blocks, typed);
  const hasNumbers = isNumbered(blocks, typed, preamble);
  const inherited = inheritedBy(blocks, earlier, hasNumbers);
  preamble = Math.max(preamble, inherited.findLastIndex((one) => one?.kind === PREAMBULAR) + 1);
  const firstOperative = inherited.findIndex((one) => one?.kind === OPERATIVE);
  if (firstOperative !== -1) preamble = Math.min(preamble, firstOperative);
  const levels = blocks.map((_, index) => inherited[index]?.level ?? typed[index] ?? null);
  const indexes = new Map(blocks.map(({ line }, index) => [line, index]));
  for (const { line, kind, level } of corrections) {
    const index = indexes.get(line);
    if (index === undefined) continue;
    if (level) levels[index] = level;
    if (kind) preamble = kind === PREAMBULAR ? Math.max(preamble, index + 1) : Math.min(preamble, index);
  }
  if (levels.includes(ParagraphLevel.ANNEX)) preamble = Math.min(preamble, levels.indexOf(ParagraphLevel.ANNEX));
  return fitLevels(
    blocks.map((block, index) => {
      if (index < preamble) return { kind: PREAMBULAR, level: levels[index] ?? ParagraphLevel.PARAGRAPH };
      return { kind: OPERATIVE, level: levels[index] ?? untypedLevel(block, blocks[index + 1], hasNumbers) };
    }),
  );
}

/** Returns the earlier paragraph whose kind and level each block keeps. Typed numbers say more than an earlier version. */
function inheritedBy(
  blocks: readonly Block[],
  earlier: readonly ParagraphContent[],
  hasNumbers: boolean,
): (Structured | null)[] {
  if (earlier.length === 0) return [];
  const pairs = pairTexts(
    earlier.map(({ text }) => text),
    blocks.map(typedText),
  );
  return blocks.map(({ number, isStored }, index) => {
    const one = earlier[pairs[index] ?? -1];
    return one && !number && (isStored || !hasNumbers || !isOrdinary(one)) ? one : null;
  });
}

/** A number with nothing after it is no number. Only an annex can lack a title. */
function withText(block: Block): Block {
  const { number, text } = block;
  if (!number || text !== "" || number.ordinals.ANNEX !== undefined) return block;
  return { ...block, number: null, text: number.prefix };
}

/**
 * In a stored paragraph that comes back unchanged, what looks like a number is part of the words. Only the number of an ordinary
 * paragraph is not, because texts were once stored with theirs.
 */
function asStored(block: Block, stored: ReadonlyMap<string, Structured>): Block {
  const row = block.isStored && block.number && stored.get(visibleText(typedText(block)));
  if (!row || (isOrdinary(row) && block.number!.ordinals.PARAGRAPH !== undefined)) return block;
  return { ...block, number: null, text: typedText(block) };
}

const isOrdinary = ({ kind, level }: Structured): boolean => kind === OPERATIVE && level === ParagraphLevel.PARAGRAPH;

/** A typed number stays in the text if the server prints none in its place. */
function textOf(block: Block, { ordinal, level }: Count): string {
  if (ordinal === null || block.text === "") return typedText(block);
  // A text that was printed with two numbers comes back with both.
  return block.number && block.text.startsWith(block.number.typed)
    ? withoutTypedNumber(block.text, level)
    : block.text.trimStart();
}

function notesOn(block: Block, { ordinal, level }: Count, label: string | null): Note[] {
  const { number, text } = block;
  const notes = hyphenNotes(block);
  if (block.isPageMark)
    notes.push(note("PAGE_MARK", block, text, `“${text}” looks like a page number or a running head.`));
  if (!number || ordinal === null) return notes;
  if (text === "") notes.push(note("ANNEX_WITHOUT_TITLE", block, number.typed, "The annex has no title."));
  if (number.ordinals[level] !== ordinal)
    notes.push(
      note("RENUMBERED", block, number.typed, `“${number.typed}” becomes “${label}”. Check the references to it.`),
    );
  return notes;
}

function hyphenNotes(block: Block): Note[] {
  return block.dividedWords.map((word) =>
    note("HYPHEN_REMOVED", block, word, `“${word}” at the end of a line was joined without its hyphen.`),
  );
}

function note(kind: Note["kind"], { line }: Block, typed: string, message: string): Note {
  return { kind, line, typed, message: `Line ${line}: ${message}` };
}
