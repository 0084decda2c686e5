import { ParagraphLevel } from "../paragraphs/paragraph.enums.js";
import { depthOf } from "../structure.rules.js";
import { type Block, typedText } from "./block-text.rules.js";
import { withDigitHeadings } from "./headings.rules.js";
import { type ListPlace, listPlaces } from "./lists.rules.js";
import { endingOf, isTitle, opensInCapitals, opensParagraph, opensPreambular } from "./phrases.rules.js";
import { withQuotations } from "./quotations.rules.js";
import { listedPreambleLength } from "./reasons.rules.js";
import { type TypedNumber, typedNumbersOf } from "./typed-number.rules.js";

/** A block in the structure of its text. */
export interface PlacedBlock extends Block {
  /** The level that its typed number shows; null if it has none. */
  readonly level: ParagraphLevel | null;
  /** Whether it belongs to a preamble whose reasons are numbered, or stand below a line that announces them. */
  readonly isListedReason: boolean;
}

/**
 * Gives blocks the levels of their numbers. Any paragraph between two sub-paragraphs would end their list. So what stands
 * there, and an item below the third level, becomes a line of the item before it unless it `staysApart`, and page marks
 * move behind the list.
 */
export function outlineOf(found: readonly Block[], staysApart: (block: Block) => boolean): PlacedBlock[] {
  const body = withQuotations(found.filter(({ isPageMark }) => !isPageMark));
  const end = listedPreambleLength(body);
  // No list goes on from the reasons to the decisions.
  const reasons = withLevels(body.slice(0, end), staysApart, true);
  return withPageMarks([...reasons, ...withLevels(withDigitHeadings(body.slice(end)), staysApart, false)], found);
}

function withLevels(
  blocks: readonly Block[],
  staysApart: (block: Block) => boolean,
  isListedReason: boolean,
): PlacedBlock[] {
  const places = listPlaces(blocks, isListedReason ? new Set() : listsBelowDecisions(blocks));
  const inner = linesWithinLists(blocks, places);
  const placed: PlacedBlock[] = [];
  for (const [index, block] of blocks.entries()) {
    const [place, item] = [places[index], placed.at(-1)];
    const remarks = [...block.remarks];
    if (place?.isUnsure) remarks.push({ kind: "NUMBER_UNSURE", typed: block.number!.typed });
    const depth = place?.depth ?? 0;
    if (
      item &&
      (inner.has(index) || depth > 3 || (depth > 1 && holdsFirstItem(item))) &&
      !block.isStored &&
      !staysApart(block)
    ) {
      item.text += `\n${typedText(block)}`;
      item.remarks.push({ kind: "JOINED_TO_ITEM", typed: firstWords(typedText(block)) }, ...remarks);
    } else placed.push({ level: place?.level ?? null, isListedReason, ...block, remarks });
  }
  return placed;
}

/** After "1. (a) Decides", the item "(b)" must not become the first one. */
function holdsFirstItem({ level, text }: PlacedBlock): boolean {
  const isFirstItem = ({ isClear, ordinals }: TypedNumber): boolean => isClear && ordinals.SUBPARAGRAPH === 1;
  return level === ParagraphLevel.PARAGRAPH && typedNumbersOf(text.slice(0, 20)).some(isFirstItem);
}

/** Returns where "1." begins a list below a decision, in a text whose decisions have no numbers. */
function listsBelowDecisions(blocks: readonly Block[]): Set<number> {
  const starts = new Set<number>();
  const decisions: string[] = [];
  let isInList = false;
  for (const [index, { number, text }] of blocks.entries()) {
    if (number?.ordinals.ANNEX !== undefined) break;
    if (!number && opensParagraph(text) && !isTitle(text)) {
      if (!opensPreambular(text)) decisions.push(text);
      isInList = false;
    }
    if (number?.ordinals.PARAGRAPH === undefined) continue;
    const before = blocks[index - 1];
    if (number.ordinals.PARAGRAPH === 1 && before && endingOf(before.text) === ":") {
      if (!before.number && (opensParagraph(before.text) || opensInCapitals(before.text))) starts.add(index);
      isInList ||= starts.has(index) || before.number !== null;
    }
    if (!isInList || (opensInCapitals(text) && opensParagraph(text))) return new Set();
  }
  // After a single "Decides as follows:", the numbers are those of the paragraphs.
  const marked = decisions.filter((text) => opensInCapitals(text) || /^\p{Script=Arabic}/u.test(text));
  return starts.size > 1 || marked.length > 1 ? starts : new Set();
}

/** Returns the indexes of the blocks between two sub-paragraphs of one list, or between a paragraph and its list. */
function linesWithinLists(blocks: readonly Block[], places: readonly (ListPlace | null)[]): Set<number> {
  const inner = new Set<number>();
  for (const [index, place] of places.entries()) {
    if (!place || place.depth < 2) continue;
    const between: number[] = [];
    for (let at = (place.follows ?? ownerOf(index, blocks, places)) + 1; at < index; at += 1)
      if (!places[at]?.depth) between.push(at);
    const hasOwnList = between.some((at) => opensParagraph(blocks[at]!.text) && endingOf(blocks[at]!.text) === ":");
    if (!hasOwnList) for (const at of between) inner.add(at);
  }
  return inner;
}

/** Returns the index of the block to which the list that begins at `first` belongs. */
function ownerOf(first: number, blocks: readonly Block[], places: readonly (ListPlace | null)[]): number {
  let hasSentence = false;
  for (let at = first - 1; at >= 0; at -= 1) {
    const [{ text, isQuoted }, place] = [blocks[at]!, places[at]];
    if (isQuoted) continue;
    const announces = endingOf(text) === ":";
    if (place) return place.depth > 0 && place.depth < places[first]!.depth && (announces || !hasSentence) ? at : first;
    if (opensParagraph(text) && !isTitle(text)) return announces ? at : first;
    hasSentence ||= !isTitle(text);
  }
  return first;
}

function withPageMarks(placed: readonly PlacedBlock[], found: readonly Block[]): PlacedBlock[] {
  const marks = found
    .filter(({ isPageMark }) => isPageMark)
    .map((mark) => ({ level: null, isListedReason: false, ...mark }));
  const blocks: PlacedBlock[] = [];
  let next = 0;
  for (const block of placed) {
    if (depthOf(block.level ?? ParagraphLevel.PARAGRAPH) <= 1)
      for (; next < marks.length && marks[next]!.line < block.line; next += 1) blocks.push(marks[next]!);
    blocks.push(block);
  }
  return [...blocks, ...marks.slice(next)];
}

function firstWords(text: string): string {
  const start = /^.{0,60}/u.exec(text)![0];
  return start === text ? text : `${start.replace(/\s\S*$/u, "")}…`;
}
