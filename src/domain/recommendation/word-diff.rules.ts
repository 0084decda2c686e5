import { diffArrays } from "diff";
import { visibleText } from "../../platform/kernel/text.js";

/** A piece of two compared texts. EQUAL and INSERT pieces give exactly the second text. EQUAL and DELETE give the first, apart from what a reader cannot see. */
export interface DiffPiece {
  readonly op: "EQUAL" | "INSERT" | "DELETE";
  readonly text: string;
}

/**
 * A word, white space or another character. All four working languages separate words by spaces; an apostrophe is part
 * of its word, and so are invisible characters. Intl.Segmenter takes 0.1 ms per word, and its results depend on the version of ICU.
 */
const TOKEN = /\p{Cf}*(?:[\p{L}\p{M}\p{N}](?:['’]?[\p{L}\p{M}\p{N}]|\p{Cf})*|\s[\s\p{Cf}]*|[^]\p{Cf}*)/gu;
const IS_WORD = /^\p{Cf}*[\p{L}\p{M}\p{N}]/u;
/** With more edits than this, two paragraphs are easier to read one after the other than as a word diff. */
const MAX_EDITS = 200;
/** Longer paragraphs are not compared word by word. */
const MAX_TOKENS = 2_000;
/** Maximum cost of comparing two texts. This takes 10 to 20 ms, during which the event loop is blocked. */
const MAX_COST = 100_000;

/**
 * Limits the cost of comparing all paragraphs of two texts. A token costs 1. Edits cost the square of their number,
 * because the time of the search grows with it.
 */
export class DiffBudget {
  private remaining = MAX_COST;

  spend(cost: number): void {
    this.remaining = Math.max(0, this.remaining - cost);
  }

  /** The number of edits that the next search may look for. */
  get maxEdits(): number {
    return Math.min(MAX_EDITS, Math.floor(Math.sqrt(this.remaining)));
  }
}

/** The words of a text, without spaces and punctuation. */
export function wordsOf(text: string): string[] {
  return tokensOf(text).filter((token) => IS_WORD.test(token));
}

/**
 * Compares two texts word by word. Returns both texts whole if they are too long or too different. Consecutive changed
 * words are one piece, including the spaces between them.
 */
export function diffWords(before: string, after: string, budget = new DiffBudget()): DiffPiece[] {
  if (before === after) return [{ op: "EQUAL", text: before }];
  const runs = diffTokens(before, after, budget);
  const pieces: DiffPiece[] = [];
  const addPiece = (op: DiffPiece["op"], text: string): void => void (text !== "" && pieces.push({ op, text }));
  let [deleted, inserted] = runs ? ["", ""] : [before, after];
  /** Adds the collected changes. Returns the white space at the end of both, which belongs to the next EQUAL piece. */
  const flush = (): string => {
    const space = deleted.slice(deleted.trimEnd().length);
    const kept = inserted.endsWith(space) ? space : "";
    addPiece("DELETE", deleted.slice(0, deleted.length - kept.length));
    addPiece("INSERT", inserted.slice(0, inserted.length - kept.length));
    [deleted, inserted] = ["", ""];
    return kept;
  };
  for (const [index, { added, removed, text }] of (runs ?? []).entries()) {
    const isGap = deleted + inserted !== "" && index < runs!.length - 1 && text.trim() === "";
    if (added) inserted += text;
    else if (removed) deleted += text;
    else if (isGap) [deleted, inserted] = [deleted + text, inserted + text];
    else addPiece("EQUAL", flush() + text);
  }
  addPiece("EQUAL", flush());
  return pieces;
}

interface Run {
  readonly added: boolean;
  readonly removed: boolean;
  readonly text: string;
}

/** Returns null if the comparison would cost too much. */
function diffTokens(before: string, after: string, budget: DiffBudget): Run[] | null {
  if (budget.maxEdits === 0) return null;
  const [left, right] = [tokensOf(before), tokensOf(after)];
  budget.spend(left.length + right.length);
  if (Math.max(left.length, right.length) > MAX_TOKENS) return null;
  const { maxEdits } = budget;
  const found = diffArrays(left.map(lookOf), right.map(lookOf), { maxEditLength: maxEdits });
  const edits = found?.reduce((sum, { added, removed, count }) => sum + (added || removed ? count : 0), 0) ?? maxEdits;
  budget.spend(edits ** 2);
  const take = (tokens: string[], count: number): string => tokens.splice(0, count).join("");
  return (
    found?.map(({ added, removed, count }) => {
      const old = added ? "" : take(left, count);
      return { added, removed, text: removed ? old : take(right, count) };
    }) ?? null
  );
}

/** The brackets keep white space from being trimmed. */
const lookOf = (token: string): string => visibleText(`[${token}]`);

function tokensOf(text: string): string[] {
  return text.match(TOKEN) ?? [];
}

/** Returns the share of words that two lists have in common, from 0 to 1. The order of words is ignored. */
export function similarity(left: readonly string[], right: readonly string[]): number {
  const words = left.length + right.length;
  return words === 0 ? 0 : (2 * countCommonWords(left, right)) / words;
}

function countCommonWords(left: readonly string[], right: readonly string[]): number {
  const counts = new Map<string, number>();
  for (const word of left) counts.set(word, (counts.get(word) ?? 0) + 1);
  let found = 0;
  for (const word of right) {
    const count = counts.get(word) ?? 0;
    if (count === 0) continue;
    counts.set(word, count - 1);
    found += 1;
  }
  return found;
}
