import { normalizeText } from "../../../platform/kernel/text.js";
import { countParagraphs } from "../numbering.rules.js";
import { ParagraphKind, ParagraphLevel } from "../paragraphs/paragraph.enums.js";
import { joinText, type ParagraphContent, splitText } from "../paragraphs.rules.js";
import type { Structured } from "../structure.rules.js";
import { typedText } from "./block-text.rules.js";
import { blocksOf, withText } from "./blocks.rules.js";
import { followLabels } from "./follow-labels.rules.js";
import { fitLevels } from "./levels.rules.js";
import { groupsOf, linesOf } from "./lines.rules.js";
import { listPlaces } from "./lists.rules.js";
import { outlineOf, type PlacedBlock } from "./outline.rules.js";
import { type TypedNumber, typedNumbersOf } from "./typed-number.rules.js";

/** A paragraph that a program has already separated from the others. */
export interface GivenParagraph {
  readonly kind: ParagraphKind;
  readonly level?: ParagraphLevel | null;
  readonly text: string;
}

/** Returns the paragraphs without typed numbers. An operative one without a level gets the level that its number shows. */
export function readParagraphs(paragraphs: readonly GivenParagraph[]): ParagraphContent[] {
  const numbers = paragraphs.map(({ kind, level, text }) =>
    level || kind === ParagraphKind.PREAMBULAR ? null : (numbersOf(text).find(({ isClear }) => isClear) ?? null),
  );
  const typed = listPlaces(
    paragraphs.map(({ text }, index) => ({ number: numbers[index]!, text: numbers[index]?.rest ?? text })),
  );
  const fitted = fitLevels(
    paragraphs.map(({ kind, level }, index) => ({
      kind,
      level: level ?? typed[index]?.level ?? ParagraphLevel.PARAGRAPH,
    })),
  );
  // Levels that were given stay, also if they do not fit: the sender must learn of that.
  const rows = paragraphs.map(({ kind, level }, index) => ({ kind, level: level ?? fitted[index]!.level }));
  const texts = paragraphs.map(({ text }, index) => numbers[index]?.rest ?? text);
  return withoutTypedNumbers(texts, rows).map((text, index) => ({ ...rows[index]!, text }));
}

/**
 * Returns the paragraphs of a translation, without typed numbers. They are those between blank lines if the original has as many,
 * and otherwise those that a pasted text has. The caller must compare their number with that of the original.
 */
export function readTranslation(text: string, original: readonly Structured[]): string[] {
  // Old versions were stored as a single paragraph, which may contain blank lines.
  const parts = original.length === 1 ? splitText(normalizeText(text)) : [];
  if (parts.length > 1) return withoutTypedNumbers([joinText(parts)], original);
  const lines = linesOf(text, new Set());
  const groups = groupsOf(lines);
  const read = (keepsApart: boolean): PlacedBlock[] =>
    outlineOf(blocksOf(lines, [], keepsApart).map(withText), () => keepsApart);
  const joined = read(false);
  // In the original, the lines between items may be paragraphs of their own.
  const blocks = joined.length === original.length ? joined : read(true);
  const starts = new Set(groups.map(([first]) => first!.number));
  const isByBlankLines =
    groups.length === original.length &&
    (blocks.length !== groups.length || !blocks.every(({ line }) => starts.has(line)));
  const counts = countParagraphs(original);
  if (isByBlankLines) {
    const typed = groups.map((group) => group.map((line) => line.text).join("\n"));
    const numbered = groups.map(([first]) => ({ line: first!.number, number: first!.numbers[0] ?? null }));
    return followLabels(numbered, counts, withoutTypedNumbers(typed, original)).texts;
  }
  if (blocks.length !== original.length) return joined.map(typedText);
  const texts = counts.map(({ level, ordinal }, index) => {
    const block = blocks[index]!;
    if (ordinal === null || block.text === "") return typedText(block);
    const isLabel =
      block.level === level && (level !== ParagraphLevel.HEADING || block.number!.ordinals.HEADING === ordinal);
    return isLabel ? block.text.trimStart() : withoutTypedNumber(typedText(block), level, ordinal);
  });
  return followLabels(blocks, counts, texts).texts;
}

/** Removes from each text the number that the server prints before its paragraph anyway. */
export function withoutTypedNumbers(texts: readonly string[], rows: readonly Structured[]): string[] {
  return countParagraphs(rows).map(({ level, ordinal }, index) =>
    ordinal === null ? texts[index]! : withoutTypedNumber(texts[index]!, level, ordinal),
  );
}

/**
 * Removes a typed number of this level from the start of a numbered paragraph. `ordinal`: its place in its list, if known. What
 * may be something else than a number, such as "C.", is removed only if it has this value.
 */
export function withoutTypedNumber(text: string, level: ParagraphLevel, ordinal?: number): string {
  const isSubLevel = level === ParagraphLevel.SUBPARAGRAPH || level === ParagraphLevel.SUB_SUBPARAGRAPH;
  const number = numbersOf(text).find(({ ordinals, isClear }) => {
    if (isClear && ordinals[level] !== undefined) return true;
    return (
      ordinal !== undefined &&
      (ordinals[level] === ordinal || (isSubLevel && Object.values(ordinals).includes(ordinal)))
    );
  });
  return number?.rest ?? text;
}

function numbersOf(text: string): TypedNumber[] {
  return typedNumbersOf(text).filter(({ rest }) => rest !== "");
}
