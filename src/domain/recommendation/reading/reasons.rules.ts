import type { Block } from "./block-text.rules.js";
import {
  announcesDecisions,
  announcesReasons,
  endingOf,
  isFormula,
  isTitle,
  opensOperative,
  opensParagraph,
  opensPreambular,
  startsInLowerCase,
} from "./phrases.rules.js";
import { PREAMBULAR_STYLE } from "./typed-number.rules.js";

/**
 * Returns how many blocks are a preamble whose reasons are numbered, or stand below a line such as "Considering:". Neither
 * their numbers nor their full stops show where it ends. Returns 0 if the text has no such reasons, or nothing after them.
 */
export function listedPreambleLength(all: readonly Block[]): number {
  const blocks = all.map((block) => (isNumberedLead(block) ? { ...block, number: null } : block));
  return beforeNewCount(blocks) || afterReasons(blocks);
}

/** Whatever their words are, numbered or announced paragraphs are reasons if a line such as "RESOLVES" begins to count from 1. */
function beforeNewCount(blocks: readonly Block[]): number {
  const end = blocks.findIndex((block) => decides(block) || block.number?.ordinals.ANNEX !== undefined);
  const [lead, next] = [blocks[end], blocks[end + 1]];
  if (!lead || lead.number || !announcesDecisions(lead.text) || next?.number?.ordinals.PARAGRAPH !== 1) return 0;
  const isListed = ({ number, text }: Block): boolean =>
    number ? number.ordinals.PARAGRAPH !== undefined : announcesReasons(text);
  return blocks.slice(0, end).some(isListed) ? end : 0;
}

function afterReasons(blocks: readonly Block[]): number {
  const first = blocks.findIndex((block) => block.number?.ordinals.HEADING === undefined && !isAside(block));
  let end = first;
  let isListed = false;
  while (end !== -1 && end < blocks.length) {
    const after = afterBridge(blocks, end);
    const block = blocks[after];
    if (!block || !isReason(block)) break;
    const isLead = !block.number && announcesReasons(block.text);
    end = isLead ? afterItems(blocks, after + 1) : after + 1;
    while (isSubItem(blocks[end])) end += 1;
    isListed ||= isLead ? end > after + 1 : block.number !== null;
  }
  const [last, next] = [blocks.slice(0, end).findLast(({ number }) => number), blocks[afterBridge(blocks, end)]];
  if (!isListed || !next || next.number?.ordinals.ANNEX !== undefined) return 0;
  // "2. Urges" after "1. Recognizing the need, the bureaus shall report." shows that both decide something.
  const goesOn = next.number?.style === last?.number!.style && (next.number?.ordinals.PARAGRAPH ?? 0) > 1;
  if (goesOn && !blocks.slice(0, end).some(({ number, text }) => !number && announcesReasons(text))) return 0;
  return withFormula(blocks, end);
}

/** "II. CONSIDERING:" */
const isNumberedLead = ({ number, text }: Block): boolean =>
  number?.ordinals.HEADING !== undefined && (announcesReasons(text) || announcesDecisions(text));

/** What may stand before the first reason, such as a title or a foreword. */
function isAside(block: Block): boolean {
  return !block.number && !isReason(block) && !decides(block);
}

function isReason({ number, text }: Block): boolean {
  if (number?.style === PREAMBULAR_STYLE) return true;
  if (number && number.ordinals.PARAGRAPH === undefined) return false;
  if (!number && announcesReasons(text)) return true;
  return (opensPreambular(text) && !isTitle(text) && !announcesDecisions(text)) || /^Que \p{L}/u.test(text);
}

const decides = ({ number, text }: Block): boolean =>
  (opensOperative(text) && (!number || !startsInLowerCase(text))) || (!number && announcesDecisions(text));

const isSubItem = (block: Block | undefined): boolean =>
  (block?.number?.ordinals.SUBPARAGRAPH ?? block?.number?.ordinals.SUB_SUBPARAGRAPH) !== undefined;

/** A line that leads from one part to the next: "THEREFORE:", "The Board,", a heading. */
function isBridge(block: Block): boolean {
  const { number, text } = block;
  if (number || decides(block) || isReason(block)) return false;
  return isFormula(text) || endingOf(text) === "," || isTitle(text.replace(/\s?:$/u, ""));
}

function afterBridge(blocks: readonly Block[], start: number): number {
  let end = start;
  while (blocks[end] && isBridge(blocks[end]!)) end += 1;
  return end;
}

/** Returns the end of the reasons below a line that announces them. They are all numbered alike, or have no numbers. */
function afterItems(blocks: readonly Block[], start: number): number {
  const style = blocks[start]?.number?.style;
  let [end, last] = [start, 0];
  for (; end < blocks.length; end += 1) {
    const block = blocks[end]!;
    const { number, text } = block;
    if (end > start && isSubItem(block)) continue;
    // A numeral can stand on a line of its own above its reason.
    if (number && text === "" && isClause(blocks[end + 1]?.text ?? "") && number.style === style) {
      end += 1;
      continue;
    }
    if (number?.style !== style || decides(block) || (number?.ordinals.PARAGRAPH ?? Infinity) < last) break;
    const isOther = isClause(blocks[start]!.text) || (endingOf(text) ?? ":") === ":" || isFormula(text);
    if (!number && (announcesReasons(text) || (isOther && !isClause(text)))) break;
    last = number?.ordinals.PARAGRAPH ?? 0;
  }
  return end;
}

/** Whether a text goes on with the sentence that its announcing line began. */
const isClause = (text: string): boolean => startsInLowerCase(text) || /^(?:Qu[e’']|That |و?أن )/u.test(text);

/** The formula belongs to the preamble. A heading or a verb, also an unknown one, begins the operative part. */
function withFormula(blocks: readonly Block[], start: number): number {
  let end = afterBridge(blocks, start);
  const isHead = ({ text }: Block): boolean => endingOf(text) !== "," && !isFormula(text) && !opensParagraph(text);
  if (end > start && blocks[end]!.number && isHead(blocks[end - 1]!)) end -= 1;
  return end;
}
