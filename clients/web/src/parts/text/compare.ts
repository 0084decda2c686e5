import { diffArrays } from "diff";
import type { PieceOperation } from "../../api/generated/types.js";

interface Piece {
  readonly op: PieceOperation;
  readonly text: string;
}

/** A word, white space or another character, with the invisible characters in and after it. */
const TOKEN = /\p{Cf}*(?:[\p{L}\p{M}\p{N}][\p{L}\p{M}\p{N}\p{Cf}]*|\s[\s\p{Cf}]*|[^]\p{Cf}*)/gu;
/** The time of a comparison grows with the length of the texts times the number of changes. */
const MAX_EDITS = 400;

/**
 * Compares two texts word by word, without regard to invisible characters and the kind of space. If they differ too much, what
 * lies between their common start and end is one change.
 */
export function compare(before: string, after: string): Piece[] {
  const [old, now] = [before, after].map((text): string[] => text.match(TOKEN) ?? []) as [string[], string[]];
  const [left, right] = [old.map(lookOf), now.map(lookOf)];
  const runs = diffArrays(left, right, { maxEditLength: MAX_EDITS }) ?? roughRuns(left, right);
  let [oldAt, nowAt] = [0, 0];
  return runs.flatMap(({ added, removed, count }) => {
    const text = (removed ? old.slice(oldAt, oldAt + count) : now.slice(nowAt, nowAt + count)).join("");
    if (!added) oldAt += count;
    if (!removed) nowAt += count;
    return text === "" ? [] : [{ op: added ? "INSERT" : removed ? "DELETE" : "EQUAL", text } as const];
  });
}

function lookOf(token: string): string {
  return token
    .replace(/\p{Default_Ignorable_Code_Point}/gu, "")
    .replace(/[^\S\n\t]+/gu, " ")
    .replace(/[\ufb00-\ufefc]/gu, (glyph) => glyph.normalize("NFKC"));
}

function roughRuns(left: readonly string[], right: readonly string[]) {
  const shorter = Math.min(left.length, right.length);
  let [start, end] = [0, 0];
  while (start < shorter && left[start] === right[start]) start += 1;
  while (start + end < shorter && left.at(-1 - end) === right.at(-1 - end)) end += 1;
  return [
    { added: false, removed: false, count: start },
    { added: false, removed: true, count: left.length - start - end },
    { added: true, removed: false, count: right.length - start - end },
    { added: false, removed: false, count: end },
  ];
}
