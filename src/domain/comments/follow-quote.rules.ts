import { type DiffPiece, wordsOf } from "../recommendation/word-diff.rules.js";

const END_OF_SENTENCE = /[.;!?؛؟](?:\s|$)|\n/u;

/** Words of a paragraph as the author of a comment read it. `near`: where they begin, or about there, in code points. */
export interface Quotation {
  readonly wording: string;
  readonly quote: string;
  readonly near: number;
}

/**
 * Returns where the quoted words begin in the current wording, in code points; null if they are gone. The same words at
 * another place are other words. `compare` returns the difference from the quoted wording to the current one.
 */
export function followQuote(quotation: Quotation, current: string, compare: () => readonly DiffPiece[]): number | null {
  const { wording, quote } = quotation;
  const start = nearestStart(quotation);
  if (start === null || !current.includes(quote)) return null;
  const index = wording === current ? start : followIndex(wording, start, quote, current, compare());
  return index === null ? null : [...current.slice(0, index)].length;
}

/** From here on, positions are string indexes, not code points. */
function nearestStart({ wording, quote, near }: Quotation): number | null {
  const index = [...wording].slice(0, near).join("").length;
  const [before, after] = [wording.lastIndexOf(quote, index), wording.indexOf(quote, index)];
  if (before < 0) return after < 0 ? null : after;
  return after < 0 || index - before <= after - index ? before : after;
}

function followIndex(
  wording: string,
  start: number,
  quote: string,
  current: string,
  pieces: readonly DiffPiece[],
): number | null {
  const shifts = shiftsOfKeptParts(pieces, start, start + quote.length);
  const kept = shifts.map((shift) => start + shift).find((index) => index >= 0 && current.startsWith(quote, index));
  if (kept !== undefined) return kept;
  // A difference shows what has moved as deleted and inserted. Only what occurs once can be recognised at its new place.
  const lead = wording.slice(0, start).split(END_OF_SENTENCE).at(-1)!;
  const sentence = lead + quote + wording.slice(start + quote.length).split(END_OF_SENTENCE, 1)[0]!;
  if (isSingle(sentence, wording, current)) return current.indexOf(sentence) + lead.length;
  const isMoved = shifts.length === 0 && wordsOf(quote).length > 1 && isSingle(quote, wording, current);
  return isMoved ? current.indexOf(quote) : null;
}

/** Returns by how much each unchanged part of a range has moved. Spaces alone are no such part. */
function shiftsOfKeptParts(pieces: readonly DiffPiece[], start: number, end: number): number[] {
  const shifts: number[] = [];
  let [before, after] = [0, 0];
  for (const { op, text } of pieces) {
    const part = text.slice(Math.max(0, start - before), Math.max(0, end - before));
    if (op === "EQUAL" && part.trim() !== "") shifts.push(after - before);
    if (op !== "INSERT") before += text.length;
    if (op !== "DELETE") after += text.length;
  }
  return shifts;
}

const isSingle = (words: string, ...wordings: string[]): boolean =>
  wordings.every((wording) => wording.includes(words) && wording.indexOf(words) === wording.lastIndexOf(words));
