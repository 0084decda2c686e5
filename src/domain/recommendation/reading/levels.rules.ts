import { ParagraphKind, ParagraphLevel } from "../paragraph.enums.js";
import { depthOf, type Structured } from "../structure.rules.js";
import type { Block } from "./block-text.rules.js";
import {
  endingOf,
  isAdoptionLine,
  isFormula,
  isTitle,
  opensInCapitals,
  opensOperative,
  opensParagraph,
  opensPreambular,
} from "./phrases.rules.js";

const { PARAGRAPH, SUBPARAGRAPH, SUB_SUBPARAGRAPH, UNNUMBERED, HEADING, ANNEX } = ParagraphLevel;

/** Returns how many blocks at the start are the preamble. */
export function preambleLength(blocks: readonly Block[], levels: readonly (ParagraphLevel | null)[]): number {
  const isSub = (index: number): boolean => depthOf(levels[index] ?? PARAGRAPH) > 1;
  const first = blocks.findIndex(({ text }, index) => {
    if (levels[index] === ANNEX) return true;
    if (levels[index] === PARAGRAPH) return !opensPreambular(text) || endingOf(text) === ".";
    if (levels[index] === HEADING || isSub(index) || isTitle(text)) return false;
    const isAfterFormula = opensInCapitals(text) && endingOf(text) !== "," && isFormula(blocks[index - 1]?.text ?? "");
    return opensOperative(text) || (isAfterFormula && !opensPreambular(text));
  });
  if (levels[first] === PARAGRAPH && isFirst(blocks[first]!)) {
    const hasHeadings = blocks.some((block, index) => index > first && isHeading(block, levels[index]!, true));
    let end = first;
    while (end > 0 && isHeading(blocks[end - 1]!, levels[end - 1]!, end > 1 || hasHeadings)) end -= 1;
    return end;
  }
  let [end, isInterrupted] = [0, false];
  for (const [index, { text, isPageMark }] of blocks.slice(0, first === -1 ? undefined : first).entries()) {
    const [ending, opens] = [endingOf(text), opensPreambular(text)];
    const isReason = isInterrupted
      ? opens && ending === ","
      : ending === "," || (opens && (ending !== "." || first !== -1));
    const namesBody =
      first !== -1 &&
      !isPageMark &&
      levels[index] === null &&
      isFormula(text) &&
      (ending === ":" || (index === first - 1 && !/^\p{Lu}{2}|^ال/u.test(text)));
    if (isSub(index) ? end === index && end > 0 : isReason || (namesBody && !isInterrupted && !isSub(index + 1)))
      [end, isInterrupted] = [index + 1, false];
    else if (!isTitle(text) && !isPageMark) isInterrupted = true;
  }
  // A text is there to decide something, so it is not all preamble.
  return end === blocks.length ? 0 : end;
}

/** Whether the author numbers the operative paragraphs, so that one without a number is meant to have none. */
export function isNumbered(
  blocks: readonly Block[],
  levels: readonly (ParagraphLevel | null)[],
  preamble: number,
): boolean {
  const first = levels.indexOf(PARAGRAPH, preamble);
  if (first === -1) return false;
  if (isFirst(blocks[first]!)) return true;
  return blocks
    .slice(preamble, first)
    .every((block, index) => block.isPageMark || isHeading(block, levels[preamble + index]!, true));
}

/** Returns the level of an operative paragraph without a typed number. `next`: the paragraph after it. */
export function untypedLevel(block: Block, next: Block | undefined, hasNumbers: boolean): ParagraphLevel {
  const isLast = !next || next.number?.ordinals.ANNEX !== undefined;
  if (block.isPageMark || block.isQuoted || (isAdoptionLine(block.text) && isLast)) return UNNUMBERED;
  if (!hasNumbers) {
    const isInCapitals = /\p{Lu}{4}/u.test(block.text) && !/\p{Ll}/u.test(block.text);
    return isInCapitals && isTitle(block.text) && next && opensParagraph(next.text) ? HEADING : PARAGRAPH;
  }
  if (block.isCited) return UNNUMBERED;
  return next?.number?.ordinals.PARAGRAPH !== undefined && isHeading(block, null, true) ? HEADING : UNNUMBERED;
}

/** Returns for each block whether a heading without a number would take the number of a typed one, or be part of its section. */
export function withinSections(blocks: readonly Block[], levels: readonly (ParagraphLevel | null)[]): boolean[] {
  const within = blocks.map(() => false);
  let [start, last] = [0, 0];
  for (const [index, level] of [...levels, ANNEX].entries()) {
    if (level !== HEADING && level !== ANNEX) continue;
    const ordinal = blocks[index]?.number?.ordinals.HEADING ?? 0;
    within.fill(level === ANNEX ? last > 0 : ordinal <= last + 1, start, index);
    [start, last] = [index, ordinal];
  }
  return within;
}

const isFirst = ({ number }: Block): boolean => number!.ordinals.PARAGRAPH === 1 || number!.style === "1.1";

function isHeading({ text, isPageMark }: Block, level: ParagraphLevel | null, mayLackNumber: boolean): boolean {
  if (level !== null) return level === HEADING || (level === UNNUMBERED && isTitle(text));
  return mayLackNumber && !isPageMark && isTitle(text) && !opensParagraph(text);
}

/** Raises the sub-paragraphs that have nothing to belong to, so that the levels fit together. */
export function fitLevels<Row extends Structured>(rows: readonly Row[]): Row[] {
  let open: number[] = [];
  return rows.map((row, index) => {
    const depth = depthOf(row.level);
    const isTitled = row.level === HEADING || row.level === ANNEX;
    open = isTitled || row.kind !== rows[index - 1]?.kind ? [] : open.filter((one) => one < depth);
    if (!isTitled) open.push(depth);
    if (depth > 1) return { ...row, level: [PARAGRAPH, SUBPARAGRAPH, SUB_SUBPARAGRAPH][open.length - 1]! };
    return row.level === UNNUMBERED && row.kind === ParagraphKind.PREAMBULAR ? { ...row, level: PARAGRAPH } : row;
  });
}
