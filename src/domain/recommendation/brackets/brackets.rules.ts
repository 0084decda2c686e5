import { applyEdits, byPlace, countWords, type Edit } from "../amendments/word-edits.rules.js";

/** How one amendment would reword a paragraph. Its edits do not overlap. */
export interface Rewording {
  /** The number of the amendment. */
  readonly number: number;
  readonly edits: readonly Edit[];
}

export interface Brackets {
  readonly pieces: readonly Piece[];
  readonly alternatives: readonly Option[];
}

export interface Piece {
  readonly text: string;
  readonly options: readonly Option[];
}

export interface Option {
  readonly text: string;
  /** The numbers of the amendments with this wording. */
  readonly numbers: readonly number[];
}

/** Returns a paragraph in pieces, with the wordings that amendments propose for each. */
export function bracketsIn(text: string, rewordings: readonly Rewording[]): Brackets {
  if (rewordings.length === 0) return { pieces: [{ text, options: [] }], alternatives: [] };
  const words = countWords(text);
  const rewrites = new Set(rewordings.filter(({ edits }) => isRewrite(text, words, edits)));
  const phrases = rewordings.filter((one) => !rewrites.has(one));
  const pieces: Piece[] = [];
  let at = 0;
  for (const span of spansOf(text, phrases)) {
    const { from, to, options } = withoutSharedSpaces(text, span, optionsFor(text, span));
    pieces.push({ text: text.slice(at, from), options: [] }, { text: text.slice(from, to), options });
    at = to;
  }
  pieces.push({ text: text.slice(at), options: [] });
  const whole = { from: 0, to: text.length, edits: new Map([...rewrites].map(({ number, edits }) => [number, edits])) };
  return {
    pieces: pieces.filter((piece) => piece.text !== "" || piece.options.length > 0),
    alternatives: optionsFor(text, whole),
  };
}

/**
 * A bracket around most of a paragraph would swallow all others. An amendment to an amendment has no edits if it
 * restores the present wording, and would not be seen at all.
 */
function isRewrite(text: string, words: number, edits: readonly Edit[]): boolean {
  const replaced = edits.reduce((sum, { from, to }) => sum + countWords(text.slice(from, to)), 0);
  return edits.length === 0 || replaced > words / 2;
}

/** The characters of one bracket, and the edits in it by the number of their amendment. */
interface Span {
  readonly from: number;
  readonly to: number;
  readonly edits: ReadonlyMap<number, readonly Edit[]>;
}

/** Edits share a bracket if they overlap or only spaces are between them. */
function spansOf(text: string, rewordings: readonly Rewording[]): Span[] {
  const all = rewordings.flatMap(({ number, edits }) => edits.map((edit) => ({ number, edit })));
  const spans: { from: number; to: number; edits: Map<number, Edit[]> }[] = [];
  for (const { number, edit } of all.sort((one, other) => byPlace(one.edit, other.edit))) {
    let span = spans.at(-1);
    if (!span || text.slice(span.to, edit.from).trim() !== "")
      spans.push((span = { from: edit.from, to: edit.to, edits: new Map() }));
    span.to = Math.max(span.to, edit.to);
    span.edits.set(number, [...(span.edits.get(number) ?? []), edit]);
  }
  return spans;
}

/** Returns the wordings of a span, the oldest first. */
function optionsFor(text: string, { from, to, edits }: Span): Option[] {
  const byWording = new Map<string, number[]>();
  for (const [number, own] of [...edits].sort(([one], [other]) => one - other)) {
    const shifted = own.map((edit) => ({ ...edit, from: edit.from - from, to: edit.to - from }));
    const wording = applyEdits(text.slice(from, to), shifted);
    byWording.set(wording, [...(byWording.get(wording) ?? []), number]);
  }
  return [...byWording].map(([wording, numbers]) => ({ text: wording, numbers }));
}

/** Moves a space out of a bracket if all its wordings start or end with it. */
function withoutSharedSpaces(text: string, { from, to }: Span, options: readonly Option[]) {
  const wordings = [text.slice(from, to), ...options.map((option) => option.text)];
  const start = wordings.every((one) => one.startsWith(" ")) ? 1 : 0;
  const end = wordings.every((one) => one.length > start && one.endsWith(" ")) ? 1 : 0;
  return {
    from: from + start,
    to: to - end,
    options: options.map((option) => ({ ...option, text: option.text.slice(start, option.text.length - end) })),
  };
}
