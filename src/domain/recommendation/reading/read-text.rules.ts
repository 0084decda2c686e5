import type { Locale } from "../../../platform/graphql/locale.js";
import { visibleText } from "../../../platform/kernel/text.js";
import { type Count, countParagraphs, labelOf } from "../numbering.rules.js";
import { pairTexts } from "../pair-texts.rules.js";
import { ParagraphKind, ParagraphLevel } from "../paragraphs/paragraph.enums.js";
import { type ParagraphContent, splitText } from "../paragraphs.rules.js";
import type { Structured } from "../structure.rules.js";
import { type Block, typedText } from "./block-text.rules.js";
import { blocksOf, withText } from "./blocks.rules.js";
import { followLabels } from "./follow-labels.rules.js";
import { fitLevels, isNumbered, leadsOf, preambleLength, untypedLevel, withinSections } from "./levels.rules.js";
import { linesOf, withEditedParagraphs } from "./lines.rules.js";
import { type Note, note, notesOn, notesOnHeadings, notesOnOpenings, remarksOn } from "./notes.rules.js";
import { outlineOf, type PlacedBlock } from "./outline.rules.js";
import { printedLabel } from "./printed-label.rules.js";
import { withoutTypedNumber } from "./read-paragraphs.rules.js";
import { selfNumbered, withOwnNumber } from "./start-number.rules.js";

export type { Note };

const { PREAMBULAR, OPERATIVE } = ParagraphKind;

export interface ReadingOptions {
  /** The language of the labels. The words of all languages are recognised in any text. */
  readonly locale: `${Locale}`;
  /** The paragraphs that the text replaces. Those that it still has keep their kind and level. */
  readonly earlier?: readonly ParagraphContent[];
  /** Whether only blank lines separate paragraphs, and all other line breaks stay. */
  readonly isByBlankLines?: boolean;
  /** Whether the sender has counted the paragraphs, so that none is joined to an item or to a number such as "I". */
  readonly keepsApart?: boolean;
  /** If two contradict each other, the later one counts. */
  readonly corrections?: readonly Correction[];
  /** Gets the number of paragraphs as soon as it is known. It may throw to save the rest of the work. */
  readonly checkCount?: (count: number) => void;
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

/** Finds the paragraphs of a text as people type or paste it, with their kinds and levels. docs/reference/reading.md has the rules. */
export function readText(text: string, options: ReadingOptions): Reading {
  const { locale, earlier = [], corrections = [], keepsApart = false } = options;
  const stored = new Map(earlier.map((one) => [visibleText(one.text), one]));
  const whole = new Set(options.isByBlankLines ? splitText(text).map(visibleText) : stored.keys());
  const corrected = new Set(corrections.flatMap(({ line, level }) => (level ? [line] : [])));
  const omitted = new Set(corrections.flatMap(({ line, isOmitted }) => (isOmitted ? [line] : [])));
  const lines = withEditedParagraphs(
    linesOf(text, whole),
    earlier.map((one) => one.text),
  );
  const found = blocksOf(lines, [], keepsApart).map((block) =>
    withText(corrected.has(block.line) ? block : asStored(block, stored)),
  );
  const staysApart = ({ line, text: words, number }: Block): boolean =>
    keepsApart || corrected.has(line) || omitted.has(line) || (!number && stored.has(visibleText(words)));
  const all = outlineOf(found, staysApart);
  const within = withoutOmittedEnds(found, all, omitted);
  const blocks = (within.length === found.length ? all : outlineOf(within, staysApart))
    .filter(({ line }) => !omitted.has(line))
    .map((block) => (corrected.has(block.line) && !keepsApart ? withOwnNumber(block) : block));
  options.checkCount?.(blocks.length);
  const rows = structureOf(blocks, earlier, corrections);
  const counts = countParagraphs(rows);
  const cited = followLabels(
    blocks,
    counts,
    blocks.map((block, index) => textOf(block, counts[index]!)),
  );
  const paragraphs = blocks.map((block, index) => {
    const text = cited.texts[index]!;
    const { kind, level } = rows[index]!;
    return { kind, level, text, line: block.line, label: printedLabel(counts[index]!, locale, text) };
  });
  const notes = blocks
    .flatMap((block, index) => notesOn(block, counts[index]!, labelOf(counts[index]!, locale)))
    .concat(cited.notes);
  if (!keepsApart) notes.push(...notesOnHeadings(blocks, paragraphs), ...notesOnOpenings(blocks));
  for (const block of all)
    if (omitted.has(block.line)) notes.push(note("OMITTED", block, typedText(block), "The paragraph is left out."));
  return { paragraphs, notes };
}

/** What the author leaves out before the first and after the last paragraph says nothing about the lists between them. */
function withoutOmittedEnds(found: readonly Block[], placed: readonly Block[], omitted: ReadonlySet<number>): Block[] {
  const lines = placed.flatMap(({ line, isPageMark }) => (isPageMark ? [] : line));
  const isKept = (line: number): boolean => !omitted.has(line);
  const [start, end] = [lines.find(isKept) ?? 0, lines[lines.findLastIndex(isKept) + 1] ?? Infinity];
  return found.filter(({ line, isPageMark }) => isPageMark || (line >= start && line < end));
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
  // Who sends a level for each paragraph has counted those between blank lines.
  const keepsApart = splitText(text).length > 1;
  const blocks = blocksOf(linesOf(text, new Set()), earlier, keepsApart).map(withText);
  return outlineOf(blocks, () => keepsApart).map((block) => {
    const { level } = block;
    if (level === null || level === ParagraphLevel.UNNUMBERED) return { text: typedText(block), level: null };
    return { text: block.text.trimStart() || typedText(block), level };
  });
}

/** Returns a note for each hyphen that `readWording()` removes. */
export function notesOnWording(text: string, earlier: readonly string[]): Note[] {
  const notes = isLiteral(earlier) ? [] : blocksOf(linesOf(text, new Set()), earlier).flatMap(remarksOn);
  return notes.filter(({ kind }) => kind === "HYPHEN_REMOVED");
}

function isLiteral(earlier: readonly string[]): boolean {
  return earlier.some((one) => one.includes("\n") || readWording(one)[0]?.level);
}

function structureOf(
  blocks: readonly PlacedBlock[],
  earlier: readonly ParagraphContent[],
  corrections: readonly Correction[],
): Structured[] {
  const typed = blocks.map(({ level }) => level);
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
  const isInSection = withinSections(blocks, typed);
  const body = blocks.filter(({ isPageMark }) => !isPageMark);
  const neighbours = new Map(body.map((block, index) => [block, [body[index - 1], body[index + 1]] as const]));
  const leads = leadsOf(blocks, preamble);
  const counted = selfNumbered(blocks.slice(preamble));
  const isAuthorsCount = hasNumbers || counted.has(blocks[preamble]!);
  return fitLevels(
    blocks.map((block, index) => {
      if (index < preamble) return { kind: PREAMBULAR, level: levels[index] ?? ParagraphLevel.PARAGRAPH };
      const untyped =
        leads.has(block) || counted.has(block)
          ? ParagraphLevel.UNNUMBERED
          : untypedLevel(block, neighbours.get(block) ?? [undefined, undefined], isAuthorsCount);
      const isSubHeading = untyped === ParagraphLevel.HEADING && isInSection[index];
      return { kind: OPERATIVE, level: levels[index] ?? (isSubHeading ? ParagraphLevel.UNNUMBERED : untyped) };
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
