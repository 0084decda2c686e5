import { diffArrays } from "diff";
import { visibleText } from "../../../platform/kernel/text.js";
import type { DiffPiece } from "../word-diff.rules.js";

/** One phrase that an amendment changes: the characters `from` to `to` of the text become `text`. */
export interface Edit {
  readonly from: number;
  readonly to: number;
  readonly text: string;
  /** Sorts insertions at one place: the number of the amendment that proposed this one first. */
  readonly order: number;
  /** Set when an adopted change contradicts this one. It keeps the words of its delegation until the chair decides. */
  readonly contested?: ContestedPhrase;
}

/** How a phrase read before, and what was adopted instead of the words of an edit. */
export interface ContestedPhrase {
  /** The number of the adopted amendment; null if the sponsors revised the text. */
  readonly by: number | null;
  readonly original: string;
  readonly adopted: string;
}

/** Signs that are not part of a word when they stand at its edge, with the invisible marks of Arabic text. */
const SIGNS = String.raw`.,;:!?…()\[\]{}"“”„«»‹›'‘’¡¿،؛؟–\-\u00AD\u061C\u200B-\u200F\u202A-\u202E\u2060-\u2069`;
/** A space in a figure: 10 000. */
const DIGIT_SPACE = String.raw`(?<=\p{Nd})\s(?=\p{Nd}{3}(?!\p{Nd}))`;
/** What stands between spaces, without the signs at its edges: six, l’État, 10,000, 75/1, sub-regional. */
const WORD = String.raw`[^\s—${SIGNS}](?:(?:[^\s—]|\ufeff|${DIGIT_SPACE})*[^\s—${SIGNS}])?`;
const WORDS = new RegExp(WORD, "gu");
const TOKENS = new RegExp(String.raw`${WORD}|\S`, "gu");
const CLAUSE_END = /[.;:!?؛؟](?=\s|$)/u;
/** With more edits than this, the whole paragraph counts as changed. This limits the time of a comparison. */
const MAX_EDITS = 200;

/**
 * Returns the phrases that turn `before` into `after`, in the order of the text. Compute them once, when an amendment is
 * proposed, and store them. Comparing again after each adoption may align repeated words in another way.
 */
export function editsBetween(before: string, after: string, order: number): Edit[] {
  return rangesBetween(before, after).map(({ from, to, start, end }) => {
    return { from, to, text: after.slice(start, end), order };
  });
}

/** Like `editsBetween()`, but changes that have a word between them stay apart. */
export function separateEditsBetween(before: string, after: string): Edit[] {
  return changedRanges(before, after).map(({ from, to, start, end }) => {
    return { from, to, text: after.slice(start, end), order: 0 };
  });
}

/** Applies edits that do not overlap. */
export function applyEdits(text: string, edits: readonly Edit[]): string {
  let result = "";
  let at = 0;
  for (const edit of edits.toSorted(byPlace)) {
    result += text.slice(at, edit.from) + edit.text;
    at = edit.to;
  }
  return result + text.slice(at);
}

/** Returns the text with its deleted and inserted words, in order. */
export function piecesOf(text: string, edits: readonly Edit[]): DiffPiece[] {
  const pieces: DiffPiece[] = [];
  let at = 0;
  for (const edit of edits.toSorted(byPlace)) {
    pieces.push({ op: "EQUAL", text: text.slice(at, edit.from) });
    pieces.push({ op: "DELETE", text: text.slice(edit.from, edit.to) }, { op: "INSERT", text: edit.text });
    at = edit.to;
  }
  return [...pieces, { op: "EQUAL" as const, text: text.slice(at) }].filter((piece) => piece.text !== "");
}

/**
 * Returns `after` with the spaces, apostrophes, quotation marks and invisible characters that `before` has in the same places. Use it on what
 * people send: otherwise a keyboard without narrow spaces would turn every semicolon of a French text into a change.
 * With `isLiteral`, the line breaks and tabs are those of `after`.
 */
export function keepTypography(before: string, after: string, isLiteral = false): string {
  const edits = rangesBetween(plain(before, isLiteral), plain(after, isLiteral)).map(({ from, to, start, end }) => {
    return { from, to, text: after.slice(start, end), order: 0 };
  });
  return applyEdits(
    before,
    edits.filter(({ from, to, text }) => isVisibleChange(before.slice(from, to), text, isLiteral)),
  );
}

/** Unless it is literal, a change of white space counts only if it splits the paragraph or takes a split back. */
function isVisibleChange(removed: string, inserted: string, isLiteral: boolean): boolean {
  if (isLiteral && /[\n\t]/.test(removed + inserted)) return true;
  return visibleText(removed + inserted) !== "" || removed.includes("\n\n") !== inserted.includes("\n\n");
}

export function byPlace(one: Edit, other: Edit): number {
  return one.from - other.from || one.to - other.to || one.order - other.order;
}

export function isSameEdit(one: Edit, other: Edit): boolean {
  return one.from === other.from && one.to === other.to && one.text === other.text;
}

export function countWords(text: string): number {
  return text.match(WORDS)?.length ?? 0;
}

export function hasClauseEnd(text: string): boolean {
  return CLAUSE_END.test(text);
}

/** Characters `from` to `to` of the text before, and `start` to `end` of the text after. */
interface Range {
  readonly from: number;
  readonly to: number;
  readonly start: number;
  readonly end: number;
}

const rangesBetween = (before: string, after: string): Range[] =>
  phrasesOf(before, after, changedRanges(before, after));

/** Compares words and signs, but not spaces. A range is what stands between two tokens that both texts have. */
function changedRanges(before: string, after: string): Range[] {
  const [old, now] = [tokensOf(before), tokensOf(after)];
  const ranges: Range[] = [];
  let [from, start] = [0, 0];
  const end = { from: before.length, to: before.length };
  const nowEnd = { from: after.length, to: after.length };
  for (const [index, nowIndex] of [...commonTokens(old, now), [old.length, now.length] as const]) {
    const [next, nowNext] = [old[index] ?? end, now[nowIndex] ?? nowEnd];
    const range = trimmed(before, after, { from, to: next.from, start, end: nowNext.from });
    if (range.from < range.to || range.start < range.end) ranges.push(range);
    [from, start] = [next.to, nowNext.to];
  }
  return ranges;
}

/** Leaves out the spaces and invisible characters that both texts have at the start and at the end of a range. */
function trimmed(before: string, after: string, range: Range): Range {
  let { from, to, start, end } = range;
  const isSameSpace = (index: number, nowIndex: number): boolean =>
    from < to && start < end && before[index] === after[nowIndex] && visibleText(before[index]!) === "";
  while (isSameSpace(to - 1, end - 1)) [to, end] = [to - 1, end - 1];
  while (isSameSpace(from, start)) [from, start] = [from + 1, start + 1];
  return { from, to, start, end };
}

/**
 * Joins the changes of one amendment to phrases. Words between two changes that are at least as long belong to them:
 * when a clause is written again, a "the" that happens to be in both is not a word that stayed.
 */
function phrasesOf(before: string, after: string, ranges: readonly Range[]): Range[] {
  const size = ({ from, to, start, end }: Range): number =>
    Math.max(countWords(before.slice(from, to)), countWords(after.slice(start, end)));
  const phrases: Range[] = [];
  for (const range of ranges) {
    let last = range;
    for (let previous = phrases.at(-1); previous; previous = phrases.at(-1)) {
      const between = before.slice(previous.to, last.from);
      if (hasClauseEnd(between) || countWords(between) > Math.min(size(previous), size(last))) break;
      last = { ...last, from: previous.from, start: previous.start };
      phrases.pop();
    }
    phrases.push(last);
  }
  return phrases;
}

interface Token {
  /** What a reader sees of it. */
  readonly text: string;
  readonly from: number;
  readonly to: number;
}

function tokensOf(text: string): Token[] {
  return [...text.matchAll(TOKENS)].flatMap(({ 0: token, index }) => {
    const seen = visibleText(token);
    return seen === "" ? [] : [{ text: seen, from: index, to: index + token.length }];
  });
}

/** Returns the tokens that both texts have, as pairs of their indexes. */
function commonTokens(old: readonly Token[], now: readonly Token[]): [number, number][] {
  const [oldTexts, nowTexts] = [old, now].map((tokens) => tokens.map(({ text }) => text)) as [string[], string[]];
  const runs = diffArrays(oldTexts, nowTexts, { maxEditLength: MAX_EDITS }) ?? [];
  const pairs: [number, number][] = [];
  let [index, nowIndex] = [0, 0];
  for (const [number, { added, removed, count }] of runs.entries()) {
    const isReplacement = runs[number - 1]?.removed || runs[number + 1]?.added;
    if (added && !isReplacement) slide(pairs, 1, nowTexts, nowIndex, count);
    if (removed && !isReplacement) slide(pairs, 0, oldTexts, index, count);
    if (!added && !removed) for (let step = 0; step < count; step += 1) pairs.push([index + step, nowIndex + step]);
    if (!added) index += count;
    if (!removed) nowIndex += count;
  }
  return pairs;
}

/**
 * "a, b" becomes "a, x, b" by inserting ", x" or "x,". Always chooses the same of such places, so that two amendments
 * that add something there agree on where it is: after the end of a clause, otherwise the first place.
 */
function slide(pairs: [number, number][], side: 0 | 1, texts: readonly string[], start: number, count: number): void {
  for (let at = start - 1, step = pairs.length - 1; step >= 0; at -= 1, step -= 1) {
    const [pair, next] = [pairs[step]!, pairs[step + 1]];
    const isNeighbour = pair[side] === at && (!next || next[1 - side] === pair[1 - side]! + 1);
    if (!isNeighbour || hasClauseEnd(texts[at]!) || texts[at] !== texts[at + count]) return;
    pair[side] += count;
  }
}

/** Returns the text with one kind of space, apostrophe, quotation mark and hyphen. No character changes its place. */
function plain(text: string, keepsTabs: boolean): string {
  return text
    .replace(keepsTabs ? /[^\S\n\t\ufeff]/gu : /[^\S\n\ufeff]/gu, " ")
    .replace(/[‘’]/gu, "'")
    .replace(/[“”„]/gu, '"')
    .replace(/\u2011/gu, "-");
}
