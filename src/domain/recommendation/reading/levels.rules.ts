import { ParagraphKind, ParagraphLevel } from "../paragraph.enums.js";
import { depthOf, type Structured } from "../structure.rules.js";
import type { Block } from "./block-text.rules.js";
import { endingOf, isTitle, opensOperative, opensParagraph, opensPreambular } from "./phrases.rules.js";
import { levelsOf, type TypedNumber } from "./typed-number.rules.js";

const { PARAGRAPH, SUBPARAGRAPH, SUB_SUBPARAGRAPH, UNNUMBERED, HEADING, ANNEX } = ParagraphLevel;

/** Returns the level that the typed number of each block shows; null if it has none. */
export function typedLevels(blocks: readonly Pick<Block, "number" | "text">[]): (ParagraphLevel | null)[] {
  const numbered = blocks.filter(({ number }) => number !== null);
  const hasNumerals = numbered.some(({ number }) => number!.style === "I.");
  /** The styles of digits in the open paragraph, from the outermost. "(1)" below "1." is a sub-paragraph. */
  const digits = new Map<string, ParagraphLevel>();
  let [letter, numeral, at] = [0, 0, -1];
  const levelOf = (number: TypedNumber, text: string): ParagraphLevel => {
    const { ordinals, style } = number;
    if (ordinals.HEADING !== undefined) {
      if (style === "A." && (hasNumerals || !isTitle(text))) return UNNUMBERED;
      return opensParagraph(text) && endingOf(text) !== null ? PARAGRAPH : HEADING;
    }
    if (ordinals.PARAGRAPH !== undefined) {
      const isBelow = digits.size > 0 && ordinals.PARAGRAPH === 1;
      if (!digits.has(style) || (isBelow && digits.get(style) !== PARAGRAPH))
        digits.set(style, isBelow ? (letter > 0 ? SUB_SUBPARAGRAPH : SUBPARAGRAPH) : PARAGRAPH);
      return digits.get(style)!;
    }
    const [isLetter, isNumeral] = [ordinals.SUBPARAGRAPH === letter + 1, ordinals.SUB_SUBPARAGRAPH === numeral + 1];
    if (isLetter && isNumeral) return letterOrNumeral(numbered.slice(at - 1, at + 3), letter + 1, numeral + 1);
    return isLetter ? SUBPARAGRAPH : isNumeral ? SUB_SUBPARAGRAPH : levelsOf(number)[0]!;
  };
  return blocks.map(({ number, text }) => {
    if (!number) return null;
    at += 1;
    const level = levelOf(number, text);
    if (level === ANNEX) digits.clear();
    numeral = level === SUB_SUBPARAGRAPH ? (number.ordinals[level] ?? numeral + 1) : 0;
    if (level !== SUB_SUBPARAGRAPH) letter = level === SUBPARAGRAPH ? (number.ordinals[level] ?? letter + 1) : 0;
    return level;
  });
}

/** Decides "(i)" after "(h)" by the numbers that follow, or else by a colon before it. */
function letterOrNumeral(
  [before, own, next, afterNext]: readonly Pick<Block, "number" | "text">[],
  letter: number,
  numeral: number,
): ParagraphLevel {
  const [following, later] = [next?.number?.ordinals ?? {}, afterNext?.number?.ordinals ?? {}];
  if (following.SUB_SUBPARAGRAPH === numeral + 1) return SUB_SUBPARAGRAPH;
  if (following.SUBPARAGRAPH === letter + 1) return SUBPARAGRAPH;
  if (endingOf(before?.text ?? "") === ":") return SUB_SUBPARAGRAPH;
  if (following.SUBPARAGRAPH === letter)
    return later.SUB_SUBPARAGRAPH === 2 || endingOf(own!.text) === ":" ? SUBPARAGRAPH : SUB_SUBPARAGRAPH;
  return numeral > 1 && following.SUB_SUBPARAGRAPH !== 1 ? SUB_SUBPARAGRAPH : SUBPARAGRAPH;
}

/** Returns how many blocks at the start are the preamble. */
export function preambleLength(blocks: readonly Block[], levels: readonly (ParagraphLevel | null)[]): number {
  const isSub = (index: number): boolean => depthOf(levels[index] ?? PARAGRAPH) > 1;
  const first = blocks.findIndex(({ text }, index) => {
    if (levels[index] === ANNEX) return true;
    if (levels[index] === PARAGRAPH) return !opensPreambular(text) || endingOf(text) === ".";
    return levels[index] !== HEADING && !isSub(index) && opensOperative(text) && !isTitle(text);
  });
  if (levels[first] === PARAGRAPH && blocks[first]!.number!.ordinals.PARAGRAPH === 1) {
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
    if (isSub(index) ? end === index && end > 0 : isReason) [end, isInterrupted] = [index + 1, false];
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
  if (blocks[first]!.number!.ordinals.PARAGRAPH === 1) return true;
  return blocks
    .slice(preamble, first)
    .every((block, index) => block.isPageMark || isHeading(block, levels[preamble + index]!, true));
}

/** Returns the level of an operative paragraph without a typed number. `next`: the block after it. */
export function untypedLevel(block: Block, next: Block | undefined, hasNumbers: boolean): ParagraphLevel {
  if (block.isPageMark) return UNNUMBERED;
  if (!hasNumbers) {
    const isInCapitals = /\p{Lu}{4}/u.test(block.text) && !/\p{Ll}/u.test(block.text);
    return isInCapitals && isTitle(block.text) && next && opensParagraph(next.text) ? HEADING : PARAGRAPH;
  }
  return next?.number?.ordinals.PARAGRAPH !== undefined && isHeading(block, null, true) ? HEADING : UNNUMBERED;
}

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
