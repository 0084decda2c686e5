import { ParagraphKind, ParagraphLevel } from "../paragraphs/paragraph.enums.js";
import { depthOf, type Structured } from "../structure.rules.js";
import type { Block } from "./block-text.rules.js";
import type { PlacedBlock } from "./outline.rules.js";
import {
  announcesDecisions,
  concludesReasons,
  endingOf,
  isAdoptionLine,
  isFormula,
  isTitle,
  opensInCapitals,
  opensOperative,
  opensParagraph,
  opensPreambular,
  startsInLowerCase,
} from "./phrases.rules.js";
import { ownNumberOf } from "./start-number.rules.js";

const { PARAGRAPH, SUBPARAGRAPH, SUB_SUBPARAGRAPH, UNNUMBERED, HEADING, ANNEX } = ParagraphLevel;

/** Returns how many blocks at the start are the preamble. */
export function preambleLength(blocks: readonly PlacedBlock[], levels: readonly (ParagraphLevel | null)[]): number {
  const listed = blocks.findLastIndex(({ isListedReason }) => isListedReason) + 1;
  if (listed > 0 && listed < blocks.length) return listed;
  const isSub = (index: number): boolean => depthOf(levels[index] ?? PARAGRAPH) > 1;
  const first = blocks.findIndex(({ text, number }, index) => {
    if (levels[index] === ANNEX) return true;
    if (levels[index] === PARAGRAPH) return !opensPreambular(text) || endingOf(text) === ".";
    if (levels[index] === HEADING) return number!.style === "1." && !opensPreambular(blocks[index + 1]?.text ?? "");
    if (isSub(index) || isTitle(text)) return false;
    if (endingOf(text) === ":" && announcesDecisions(text) && endingOf(blocks[index - 1]?.text ?? "") !== null)
      return true;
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
      : ending === "," || (end > 0 && concludesReasons(text)) || (opens && (ending !== "." || first !== -1));
    const namesBody =
      first !== -1 &&
      !isPageMark &&
      levels[index] === null &&
      isFormula(text) &&
      (ending === ":" || (index === first - 1 && !/^\p{Lu}{2}|^ال/u.test(text)));
    const isLink = end > 0 && index === first - 1 && levels[index] === null && leadsToVerb(text, blocks[first]!.text);
    const closesReasons = (namesBody || isLink) && !isInterrupted && !isSub(index + 1);
    if (isSub(index) ? end === index && end > 0 : isReason || closesReasons) [end, isInterrupted] = [index + 1, false];
    else if (!isTitle(text) && !isPageMark) isInterrupted = true;
  }
  // A text is there to decide something, so it is not all preamble.
  return end === blocks.length ? 0 : end;
}

/** "On the proposal of the Committee:" decides nothing if the verb comes next. "Asks members to:" does. */
const leadsToVerb = (text: string, next: string): boolean =>
  endingOf(text) === ":" &&
  !/\s(?:to|that|should|shall|de|que|à|a)\s?:$/u.test(text.slice(-10)) &&
  opensParagraph(next);

/** Whether the author numbers the operative paragraphs, so that one without a number is meant to have none. */
export function isNumbered(
  blocks: readonly Block[],
  levels: readonly (ParagraphLevel | null)[],
  preamble: number,
): boolean {
  const first = levels.indexOf(PARAGRAPH, preamble);
  if (first === -1)
    return blocks.slice(preamble).filter(({ number, text }) => !number && ownNumberOf(text, false)).length > 1;
  if (isFirst(blocks[first]!)) return true;
  return blocks
    .slice(preamble, first)
    .every((block, index) => block.isPageMark || isHeading(block, levels[preamble + index]!, true));
}

/** Returns the level of an operative paragraph without a typed number. With a number among its words, it gets no second one. */
export function untypedLevel(block: Block, [before, next]: Neighbours, hasNumbers: boolean): ParagraphLevel {
  const level = usualLevel(block, next, hasNumbers);
  if (level === UNNUMBERED) return level;
  const isTitleOfArticle = level === HEADING && before && ownNumberOf(before.text, true)?.rest === "";
  const isNote = /^[ᵃ-ᵛᶜᶠᶻʰ-ʸˡ-ˣⁱⁿ¹²³⁴-⁹]{1,3}\s/u.test(block.text);
  return isTitleOfArticle || isNote || ownNumberOf(block.text, level === HEADING) ? UNNUMBERED : level;
}

type Neighbours = readonly [before: Block | undefined, next: Block | undefined];

function usualLevel(block: Block, next: Block | undefined, hasNumbers: boolean): ParagraphLevel {
  const isLast = !next || next.number?.ordinals.ANNEX !== undefined;
  if (block.isPageMark || block.isQuoted || (isAdoptionLine(block.text) && isLast)) return UNNUMBERED;
  if (!hasNumbers) {
    const isInCapitals = /\p{Lu}{4}/u.test(block.text) && !/\p{Ll}/u.test(block.text);
    return isInCapitals && isTitle(block.text) && next && opensParagraph(next.text) ? HEADING : PARAGRAPH;
  }
  if (block.isCited) return UNNUMBERED;
  return next?.number?.ordinals.PARAGRAPH !== undefined && isHeading(block, null, true) ? HEADING : UNNUMBERED;
}

/**
 * Returns the lines that only announce decisions, and so get no number: one such as "RESUELVE:" right after the preamble, and
 * all such as "resolves" if the reasons are announced in the same way. "URGES:" among other verbs is a decision itself.
 */
export function leadsOf(blocks: readonly PlacedBlock[], preamble: number): Set<Block> {
  const [first, next] = [blocks[preamble], blocks[preamble + 1]];
  if (preamble === 0 || !first || !next) return new Set();
  const isListed = blocks.some(({ isListedReason }) => isListedReason);
  const plain = blocks.slice(preamble).filter(({ number }) => !number);
  const isAlone = plain.slice(1).every(({ text }) => !opensInCapitals(text));
  const isFormal = !next.number && (/^\p{Lu}\P{Ll}*$/u.test(first.text) || !opensOperative(first.text));
  const isLead = (block: Block): boolean =>
    (block === first && isAlone && (isListed || isFormal)) ||
    (isListed && (startsInLowerCase(block.text) || endingOf(block.text) === null));
  return new Set(plain.filter((block) => isLead(block) && announcesDecisions(block.text)));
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
