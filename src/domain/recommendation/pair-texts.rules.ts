import { visibleText } from "../../platform/kernel/text.js";
import { similarity, wordsOf } from "./word-diff.rules.js";

/** A revised paragraph is the same paragraph only if it has at least this share of words in common with the old text. */
const MIN_SIMILARITY = 0.4;
/** A changed text is compared with at most this many others, so that the time grows only with the length of the texts. */
const MAX_CANDIDATES = 24;
/** How many of the candidates are chosen by their place. The others are chosen by rare words. */
const NEIGHBOURS = 8;

interface Entry {
  readonly index: number;
  readonly words: readonly string[];
}

/**
 * Returns for each text of `after` the index of the text in `before` from which it comes; null if it is new. Texts that look the
 * same are paired first, in order. Of the others, those with the most words in common are paired.
 */
export function pairTexts(before: readonly string[], after: readonly string[]): (number | null)[] {
  const places = new Map<string, number[]>();
  for (let index = before.length - 1; index >= 0; index -= 1) add(places, visibleText(before[index]!), index);
  const pairs = after.map((text) => places.get(visibleText(text))?.pop() ?? null);
  const taken = new Set(pairs);
  const entry = (text: string, index: number): Entry => ({ index, words: wordsOf(visibleText(text)) });
  const old = before.flatMap((text, index) => (taken.has(index) ? [] : [entry(text, index)]));
  const changed = after.flatMap((text, index) => (pairs[index] === null ? [entry(text, index)] : []));
  const byWord = new Map<string, Entry[]>();
  for (const one of old) for (const word of new Set(one.words)) add(byWord, word, one);
  const scored = changed.flatMap(({ index, words }, nth) => {
    const place = Math.floor((nth * old.length) / changed.length);
    return candidatesFor(words, place, old, byWord)
      .filter((one) => mayBeSimilar(one.words.length, words.length))
      .map((one) => ({ index, from: one.index, score: similarity(one.words, words) }));
  });
  scored.sort((one, other) => other.score - one.score || one.index - other.index || one.from - other.from);
  for (const { index, from, score } of scored) {
    if (score < MIN_SIMILARITY || pairs[index] !== null || taken.has(from)) continue;
    pairs[index] = from;
    taken.add(from);
  }
  return pairs;
}

function candidatesFor(
  words: readonly string[],
  place: number,
  old: readonly Entry[],
  byWord: ReadonlyMap<string, readonly Entry[]>,
): readonly Entry[] {
  if (old.length <= MAX_CANDIDATES) return old;
  const votes = new Map<Entry, number>();
  for (const word of new Set(words)) {
    const others = byWord.get(word) ?? [];
    if (others.length <= MAX_CANDIDATES)
      for (const one of others) votes.set(one, (votes.get(one) ?? 0) + 1 / others.length);
  }
  const best = [...votes].sort((one, other) => other[1] - one[1]).slice(0, MAX_CANDIDATES - NEIGHBOURS);
  const start = Math.max(0, place - NEIGHBOURS / 2);
  return [...new Set([...best.map(([one]) => one), ...old.slice(start, start + NEIGHBOURS)])];
}

/** Spares the comparison of one very long text with many short ones. */
function mayBeSimilar(count: number, otherCount: number): boolean {
  return 2 * Math.min(count, otherCount) >= MIN_SIMILARITY * (count + otherCount);
}

function add<Value>(lists: Map<string, Value[]>, key: string, value: Value): void {
  const list = lists.get(key);
  if (list) list.push(value);
  else lists.set(key, [value]);
}
