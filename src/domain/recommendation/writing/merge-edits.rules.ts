import { createHash } from "node:crypto";
import { normalizeText } from "../../../platform/kernel/text.js";
import { pairTexts } from "../pair-texts.rules.js";
import { ParagraphKind } from "../paragraphs/paragraph.enums.js";
import type { ParagraphContent } from "../paragraphs.rules.js";
import { fitLevels } from "../reading/levels.rules.js";
import { depthOf, parentIndexes } from "../structure.rules.js";
import { unmovedIds } from "../versions/version-diff.rules.js";

export interface Wording {
  readonly title: string;
  readonly paragraphs: readonly ParagraphContent[];
}

/** The title or a paragraph that two people have changed in different ways. Null stands for a deletion. */
export interface Conflict {
  /** Stays the same while the sender edits, and changes with the saved wording. */
  readonly key: string;
  readonly isTitle: boolean;
  readonly base: string;
  readonly saved: string | null;
  readonly sent: string | null;
}

export interface MergedWording extends Wording {
  /** Those that the sender has not decided. The wording may be stored only if there are none. */
  readonly conflicts: readonly Conflict[];
}

/**
 * Merges two edits of `base`, paragraph by paragraph: the one that is `saved`, and the one that is `sent` now. Words are never
 * merged within a paragraph, because the result could be a wording that nobody wrote. If both move a paragraph or change its level,
 * the sender decides. `choices` says for the key of a conflict whether the saved wording stays.
 */
export function mergeEdits(
  base: Wording,
  saved: Wording,
  sent: Wording,
  choices: ReadonlyMap<string, boolean> = new Map(),
): MergedWording {
  const conflicts: Conflict[] = [];
  const choose = (id: string, old: string, first: string | null, second: string | null): string | null => {
    if (isSame(second, old) || isSame(second, first)) return first;
    if (isSame(first, old)) return second;
    const key = hashOf(JSON.stringify([id, old, first]));
    if (!choices.has(key)) conflicts.push({ key, isTitle: id === TITLE, base: old, saved: first, sent: second });
    return choices.get(key) ? first : second;
  };
  const title = choose(TITLE, base.title, saved.title, sent.title)!;
  const [savedById, sentById] = [identify(base.paragraphs, saved), identify(base.paragraphs, sent)];
  // Paragraphs of the base are replaced or removed below, so the added ones stay as they are.
  const merged = new Map([...sentById, ...savedById]);
  for (const [index, old] of base.paragraphs.entries()) {
    const id = String(index);
    const [first, second] = [savedById.get(id), sentById.get(id)];
    const text = choose(id, old.text, first?.text ?? null, second?.text ?? null);
    const isReshaped = second && (second.kind !== old.kind || second.level !== old.level);
    const { kind, level } = isReshaped ? second : (first ?? old);
    if (text === null) merged.delete(id);
    else merged.set(id, { kind, level, text });
  }
  for (const edit of [savedById, sentById]) raiseOrphans(edit, merged);
  const ordered = mergeOrder(base.paragraphs.length, [...savedById.keys()], [...sentById.keys()], merged);
  const byKind = [ParagraphKind.PREAMBULAR, ParagraphKind.OPERATIVE].flatMap((kind) =>
    ordered.filter((one) => one.kind === kind),
  );
  return { title, paragraphs: fitLevels(byKind), conflicts };
}

export function isSameWording(one: Wording, other: Wording): boolean {
  const flat = ({ title, paragraphs }: Wording): string =>
    JSON.stringify([title, paragraphs.map(({ kind, level, text }) => [kind, level, text])]);
  return flat(one) === flat(other);
}

const TITLE = "title";

const hashOf = (text: string): string => createHash("sha256").update(text).digest("hex").slice(0, 32);

/** A sub-paragraph that one person added to a paragraph that the other deleted takes its level. Otherwise it would belong to another one. */
function raiseOrphans(edit: ReadonlyMap<string, ParagraphContent>, merged: Map<string, ParagraphContent>): void {
  const [ids, paragraphs] = [[...edit.keys()], [...edit.values()]];
  for (const [index, parent] of parentIndexes(paragraphs).entries()) {
    const own = merged.get(ids[index]!);
    if (own && parent !== null && depthOf(own.level) > 1 && !merged.has(ids[parent]!))
      merged.set(ids[index]!, { ...own, level: paragraphs[parent]!.level });
  }
}

/** Old versions were stored before input was cleaned, which is no edit. */
const isSame = (one: string | null, other: string | null): boolean =>
  one === other || (one !== null && other !== null && normalizeText(one) === normalizeText(other));

/**
 * Returns the paragraphs of an edit in their order. The id of one that comes from the base is its index there. That of an added
 * one is made from its words and its parent, so what both people add, or a retry adds again, appears once.
 */
function identify(base: readonly ParagraphContent[], { paragraphs }: Wording): Map<string, ParagraphContent> {
  const origins = pairTexts(
    base.map(({ text }) => text),
    paragraphs.map(({ text }) => text),
  );
  const taken = new Set(origins);
  const repeats = new Map<string, number>();
  const parents = parentIndexes(paragraphs);
  const ids: string[] = [];
  let next = 0;
  return new Map(
    paragraphs.map((paragraph, index) => {
      // New words in the place of a paragraph that is gone are a new wording of it.
      const origin = origins[index] ?? (base[next]?.kind === paragraph.kind && !taken.has(next) ? next : null);
      if (origin !== null) {
        taken.add(origin);
        next = origin + 1;
        return [(ids[index] = String(origin)), paragraph];
      }
      const words = `${ids[parents[index] ?? -1] ?? ""} ${paragraph.text}`;
      repeats.set(words, (repeats.get(words) ?? 0) + 1);
      return [(ids[index] = `added ${repeats.get(words)} ${hashOf(words)}`), paragraph];
    }),
  );
}

/** Starts from the saved order, and puts what the sender has added or moved after the paragraph that precedes it there. */
function mergeOrder(
  baseLength: number,
  savedIds: readonly string[],
  sentIds: readonly string[],
  merged: ReadonlyMap<string, ParagraphContent>,
): ParagraphContent[] {
  const indexes = new Map(Array.from({ length: baseLength }, (_, index) => [String(index), index]));
  const kept = sentIds.filter((id) => indexes.has(id));
  const unmoved = unmovedIds(kept, indexes);
  const moved = new Set(kept.filter((id) => !unmoved.has(id)));
  const order = savedIds.filter((id) => merged.has(id) && !moved.has(id));
  const [placed, sent] = [new Set(order), new Set(sentIds)];
  const depth = (id: string): number => depthOf(merged.get(id)!.level);
  let previous: string | null = null;
  for (const id of sentIds.filter((one) => merged.has(one))) {
    if (!placed.has(id)) {
      let place = previous === null ? 0 : order.indexOf(previous) + 1;
      // What the other person added here comes first, unless a sub-paragraph would then belong to it.
      const comesFirst = (other: string): boolean => !sent.has(other) && depth(other) >= depth(id);
      while (place < order.length && comesFirst(order[place]!)) place += 1;
      order.splice(place, 0, id);
    }
    previous = id;
  }
  return order.map((id) => merged.get(id)!);
}
