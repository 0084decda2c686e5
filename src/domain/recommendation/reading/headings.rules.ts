import type { Block } from "./block-text.rules.js";
import type { Line } from "./lines.rules.js";
import { announcesReference, endingOf, isFormula, isLongTitle, isTitle, opensParagraph } from "./phrases.rules.js";
import { sectionNumbersOf, type TypedNumber } from "./typed-number.rules.js";

/**
 * Finds the numbers of headings that have no full stop: "I", "A", "II Airports" and "Section I". They could be words, so they
 * count only between sentences, and in their order from the first.
 */
export function withSectionNumbers(lines: readonly Line[]): Line[] {
  const candidates = lines.map((line, index) => {
    if (line.isStored || line.numbers.length > 0 || index === lines.length - 1) return [];
    const numbers = sectionNumbersOf(line.text);
    if (numbers.length === 0 || line.after === "blank" || index === 0) return numbers;
    const before = lines[index - 1]!.text;
    if (endingOf(before) === null && (!isTitle(before) || announcesReference(before) || opensParagraph(before)))
      return [];
    return /^\p{Ll}/u.test(lines[index + 1]!.text) ? numbers.filter(({ ordinals }) => ordinals.HEADING! > 1) : numbers;
  });
  const hasSecond = candidates.some((numbers) => numbers.some(({ ordinals }) => ordinals.HEADING === 2));
  const cited = citedSections(lines, candidates);
  const counters = new Map<string, number>();
  return lines.map((line, index) => {
    if (cited.has(index)) return { ...line, isCited: true };
    const [own, numbers] = [line.numbers[0], candidates[index]!];
    if (own?.ordinals.HEADING !== undefined) counters.set(own.style, own.ordinals.HEADING);
    const number =
      numbers.find(({ style, ordinals }) => [1, 2].includes(ordinals.HEADING! - (counters.get(style) ?? NaN))) ??
      numbers.find(({ ordinals, rest, typed }) => ordinals.HEADING === 1 && (hasSecond || !rest || typed !== "I"));
    if (!number) return line;
    counters.set(number.style, number.ordinals.HEADING!);
    return { ...line, numbers: [number], isSection: true };
  });
}

/** Returns the indexes of the sections that a paragraph names after a colon, such as those of a budget. */
function citedSections(lines: readonly Line[], candidates: readonly TypedNumber[][]): Set<number> {
  const firstNumbered = lines.findIndex(({ numbers }) => numbers.length > 0);
  const cited = new Set<number>();
  /** The last value of each style since the colon; null if no colon applies. */
  let last: Map<string, number> | null = null;
  const ownValues = new Map<string, number>();
  for (const [index, { text, numbers }] of lines.entries()) {
    const number = candidates[index]![0];
    if (!number) {
      const ending = endingOf(text);
      // A colon before the first paragraph announces the text itself.
      const isAtStart = firstNumbered === -1 || index < firstNumbered;
      const isBeforeFirst = firstNumbered <= index + 3 && lines[firstNumbered]?.numbers[0]!.ordinals.PARAGRAPH === 1;
      if (ending === ":") last = isAtStart && (isBeforeFirst || isFormula(text)) ? null : new Map();
      else if (ending !== null || numbers.length > 0) last = null;
      continue;
    }
    const [{ style }, value] = [number, number.ordinals.HEADING!];
    const continuesOwn = ownValues.get(style) === value - 1 && last?.get(style) !== value - 1;
    if (continuesOwn && endingOf(lines[index - 1]!.text) !== ":") last = null;
    (last ?? ownValues).set(style, value);
    if (last) cited.add(index);
  }
  return cited;
}

/** Turns "1. Harbours" into a heading if paragraphs with numbers or verbs of their own follow it, or clauses such as "2.1". */
export function withDigitHeadings(blocks: readonly Block[]): Block[] {
  const hasClauses = blocks.some(({ number, text }) => number?.style.startsWith("1.1") && endingOf(text) === ".");
  const looksLikeHeading = ({ text, isStored }: Block, index: number): boolean => {
    const next = blocks[index + 1];
    if (isStored || !isTitle(text) || opensParagraph(text) || !next) return false;
    return !isLongTitle(next.text) || next.number?.style === "1.1" || (hasClauses && !next.number);
  };
  const annex = blocks.findIndex(({ number }) => number?.ordinals.ANNEX !== undefined);
  const body = annex === -1 ? blocks : blocks.slice(0, annex);
  const hasOnlyTitles = body.every(
    (block, index) =>
      block.number?.ordinals.HEADING === undefined && (block.number?.style !== "1." || looksLikeHeading(block, index)),
  );
  // Some authors type "1." before every paragraph.
  const isCounted = blocks.some(({ number }) => number?.ordinals.PARAGRAPH === 2);
  let last = 0;
  return blocks.map((block, index) => {
    const { number } = block;
    if (number?.ordinals.ANNEX !== undefined) last = 0;
    if (number?.style !== "1." || !looksLikeHeading(block, index)) return block;
    const [ordinal, next] = [number.ordinals.PARAGRAPH!, blocks[index + 1]!];
    const hasOwnNumbers = isCounted && next.number?.style === "1." && next.number.ordinals.PARAGRAPH !== 2;
    const hasDecisions =
      index < body.length && next.number?.style !== "(a)" && (hasClauses || opensParagraph(next.text));
    if (ordinal === 1 ? !hasOwnNumbers && !(hasOnlyTitles && hasDecisions) : ordinal !== last + 1) return block;
    last = ordinal;
    return {
      ...block,
      number: { ...number, ordinals: { HEADING: ordinal } },
      remarks: hasClauses ? block.remarks : [...block.remarks, { kind: "NUMBER_UNSURE", typed: number.typed }],
    };
  });
}
