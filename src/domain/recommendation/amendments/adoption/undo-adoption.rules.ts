import { paragraphName } from "../../paragraphs/paragraph-name.rules.js";
import { type Paragraph, sortParagraphs } from "../../paragraphs.rules.js";
import { comparePlaces } from "../../place.rules.js";
import { parentIndexes } from "../../structure.rules.js";
import { withoutTitle } from "../title.rules.js";

/** The text before an adoption, right after it, and now. Each has its title. */
export interface TextHistory {
  readonly before: readonly Paragraph[];
  readonly after: readonly Paragraph[];
  readonly now: readonly Paragraph[];
}

export interface UndoneAdoption {
  /** The current text without the adoption. */
  readonly paragraphs: readonly Paragraph[];
  /** The paragraphs that the adoption added, deleted, moved or reworded. */
  readonly touched: ReadonlySet<string>;
  /** A sentence that says which later change rests on the adoption; null if none does. */
  readonly obstacle: string | null;
}

/** Takes one adoption out of a text, and keeps what has changed elsewhere since. */
export function undoAdoption({ before, after, now }: TextHistory): UndoneAdoption {
  const touched = differingIds(before, after);
  const restored = before.filter(({ id }) => touched.has(id));
  const paragraphs = sortParagraphs([...now.filter(({ id }) => !touched.has(id)), ...restored]);
  const undone = (obstacle: string | null): UndoneAdoption => ({ paragraphs, touched, obstacle });
  const changed = [...differingIds(after, now)].find((id) => touched.has(id));
  if (changed) return undone(`A later decision or correction has changed ${paragraphName(after, changed)} again.`);
  if (withoutTitle(paragraphs).length === 0) return undone("Later decisions have deleted all other paragraphs.");
  const [old, made, current, next] = [before, after, now, paragraphs].map(parentIds);
  const displaced = paragraphs.find(({ id }) => {
    const isAsBefore = touched.has(id) || (old!.has(id) && made!.get(id) === current!.get(id));
    return next!.get(id) !== (isAsBefore ? old! : current!).get(id);
  });
  if (!displaced) return undone(null);
  const name = paragraphName(touched.has(displaced.id) ? before : now, displaced.id);
  return undone(`After later decisions, ${name} would belong to another paragraph.`);
}

/** Returns the ids of the paragraphs that only one text has, or that differ in words, level or place. */
export function differingIds(one: readonly Paragraph[], other: readonly Paragraph[]): Set<string> {
  const rest = new Map(other.map((paragraph) => [paragraph.id, paragraph]));
  const ids = new Set<string>();
  for (const { id, text, level, place, isTitle } of one) {
    const same = rest.get(id);
    rest.delete(id);
    if (same?.text !== text || same.level !== level || (!isTitle && comparePlaces(same.place, place) !== 0))
      ids.add(id);
  }
  return new Set([...ids, ...rest.keys()]);
}

function parentIds(paragraphs: readonly Paragraph[]): Map<string, string | null> {
  return new Map(
    parentIndexes(paragraphs).map((at, index) => [paragraphs[index]!.id, paragraphs[at ?? -1]?.id ?? null]),
  );
}
