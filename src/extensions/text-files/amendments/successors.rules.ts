import { indexOf } from "../../../domain/recommendation/amendments/paragraph-index.rules.js";
import { pairTexts } from "../../../domain/recommendation/pair-texts.rules.js";
import type { Paragraph } from "../../../domain/recommendation/paragraphs.rules.js";
import { similarity, wordsOf } from "../../../domain/recommendation/word-diff.rules.js";
import { countsOf } from "./match-rows.rules.js";

/** Like `similarParagraphs()`, but a common opening such as "Requests the General Secretariat to" is not enough. */
export function variantsAmong(texts: readonly string[], among: readonly Paragraph[]): (Paragraph | undefined)[] {
  return similarParagraphs(texts, among).map((found, index) => {
    if (!found) return undefined;
    const [own, other] = [wordsOf(texts[index]!.toLowerCase()), wordsOf(found.text.toLowerCase())];
    const start = own.findIndex((word, at) => word !== other[at]);
    if (start === -1 || start === other.length || similarity(own, other) >= 0.75) return found;
    return similarity(own.slice(start), other.slice(start)) >= 0.4 ? found : undefined;
  });
}

/** Returns for each text the paragraph that is most like it, if any. None is taken twice. */
function similarParagraphs(texts: readonly string[], among: readonly Paragraph[]): (Paragraph | undefined)[] {
  return pairTexts(
    among.map(({ text }) => text.toLowerCase()),
    texts.map((text) => text.toLowerCase()),
  ).map((index) => among[index ?? -1]);
}

/** Returns, by the id of a paragraph that is gone, the one that has its words now: a new one, or a neighbour. */
export function successorsOf(before: readonly Paragraph[], after: readonly Paragraph[]): Map<string, Paragraph> {
  const [then, now] = [indexOf(before), indexOf(after)];
  const gone = before.filter(({ id }) => !now.get(id));
  const similar = similarParagraphs(
    gone.map(({ text }) => text),
    after.filter(({ id }) => !then.get(id)),
  );
  const successors = new Map(similar.flatMap((one, index) => (one ? [[gone[index]!.id, one] as const] : [])));
  for (const order of [before, before.toReversed()]) {
    let neighbour: { old: Paragraph; present: Paragraph } | undefined;
    for (const old of order) {
      const present = now.get(old.id) ?? successors.get(old.id);
      if (present) neighbour = { old, present };
      else if (neighbour && hasGained(neighbour.old.text, neighbour.present.text, old.text))
        successors.set(old.id, neighbour.present);
    }
  }
  return successors;
}

/** Whether a text has got at least half of these words. */
function hasGained(before: string, after: string, words: string): boolean {
  if (before === after) return false;
  const [had, has] = [countsOf(before), countsOf(after)];
  const gained = (word: string): number => Math.max(0, (has.get(word) ?? 0) - (had.get(word) ?? 0));
  return [...countsOf(words)].reduce((sum, [word, count]) => sum + 2 * Math.min(count, gained(word)) - count, 0) >= 0;
}
