import { setImmediate as nextTurn } from "node:timers/promises";
import { Semaphore } from "../../../platform/kernel/semaphore.js";
import { compareVersions, type ParagraphDifference } from "./version-diff.rules.js";
import type { Paragraph } from "../paragraphs.rules.js";

/** Total length of the texts whose comparisons are cached. */
const MAX_CACHED_CHARACTERS = 2_000_000;
const MAX_WAIT_MS = 10_000;

interface CachedDifferences {
  readonly differences: Promise<readonly ParagraphDifference[]>;
  readonly characters: number;
}

/** Comparisons run one at a time. Between two of them, the event loop can serve other requests. */
const semaphore = new Semaphore(1, MAX_WAIT_MS);
const cache = new Map<string, CachedDifferences>();
let characters = 0;

/** Compares two versions and caches the result under `key`, which must identify both. Versions never change. */
export function compareVersionsCached(
  key: string,
  before: readonly Paragraph[],
  after: readonly Paragraph[],
): Promise<readonly ParagraphDifference[]> {
  const cached = cache.get(key);
  removeFromCache(key);
  const differences =
    cached?.differences ??
    semaphore.run(async () => {
      await nextTurn();
      return compareVersions(before, after);
    });
  addToCache(key, {
    differences,
    characters: cached?.characters ?? [...before, ...after].reduce((sum, { text }) => sum + text.length, 0),
  });
  if (!cached) differences.catch(() => removeFromCache(key));
  return differences;
}

/** Adds an entry and removes the least recently used ones until the cache is small enough. */
function addToCache(key: string, entry: CachedDifferences): void {
  cache.set(key, entry);
  characters += entry.characters;
  for (const oldest of cache.keys()) {
    if (characters <= MAX_CACHED_CHARACTERS || oldest === key) break;
    removeFromCache(oldest);
  }
}

function removeFromCache(key: string): void {
  characters -= cache.get(key)?.characters ?? 0;
  cache.delete(key);
}
