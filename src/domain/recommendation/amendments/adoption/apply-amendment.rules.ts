import { type ParagraphKind, ParagraphLevel } from "../../paragraphs/paragraph.enums.js";
import { paragraphName } from "../../paragraphs/paragraph-name.rules.js";
import { type Paragraph, sortParagraphs } from "../../paragraphs.rules.js";
import { comparePlaces, type Place, placeBetween, placesBehind } from "../../place.rules.js";
import { depthOf, withDescendants } from "../../structure.rules.js";
import { AmendmentKind } from "../amendment.enums.js";
import { type AmendmentChange, paragraphsWrittenBy } from "../change.rules.js";
import { indexOf } from "../paragraph-index.rules.js";
import { type Edit, editsBetween, isSameEdit, keepTypography } from "../word-edits.rules.js";

/** Maximum length of a text with everything that its open amendments add, in characters. */
export const MAX_AMENDED_CHARACTERS = 600_000;

/** Returns the paragraphs after all changes of an amendment. */
export function applyChanges(paragraphs: readonly Paragraph[], changes: readonly AmendmentChange[]): Paragraph[] {
  return [...(applyInSteps(paragraphs, changes).at(-1)?.after ?? paragraphs)];
}

export interface AppliedChange {
  readonly change: AmendmentChange;
  readonly before: readonly Paragraph[];
  readonly after: readonly Paragraph[];
}

/**
 * Applies the changes of an amendment one after the other. Paragraphs that it moves to one place, such as the parts of a
 * split paragraph, follow each other in the order of their changes. An amendment to an amendment leaves the text as it is.
 */
export function applyInSteps(paragraphs: readonly Paragraph[], changes: readonly AmendmentChange[]): AppliedChange[] {
  const lastMovedTo = new Map<string, string | null>();
  let after = paragraphs;
  return inOrderOfApplication(paragraphs, changes).map((proposed) => {
    const before = after;
    const destination = destinationOf(paragraphs, proposed);
    const movedEarlier = destination && before.find(({ id }) => id === lastMovedTo.get(destination));
    if (destination) lastMovedTo.set(destination, proposed.paragraphId);
    // If a place is taken, `insert()` puts the paragraph directly behind it.
    const change = movedEarlier ? { ...proposed, place: movedEarlier.place } : proposed;
    if (change.parentId === null) after = applyChange(before, change);
    return { change, before, after };
  });
}

/** Returns a key that is equal for moves to one place: behind the same paragraph, at the same depth. Null for other changes. */
function destinationOf(paragraphs: readonly Paragraph[], { kind, paragraphId, place }: AmendmentChange): string | null {
  const moved = kind === AmendmentKind.MOVE && indexOf(paragraphs).get(paragraphId);
  if (!moved) return null;
  return `${paragraphBefore(paragraphs, moved.kind, place!, null) ?? moved.kind} ${depthOf(moved.level)}`;
}

/**
 * All changes of an amendment refer to the text before it. So sub-paragraphs must reach their paragraph before another
 * one is put behind it, and before it is moved or deleted. A paragraph is split where it ends up.
 */
function inOrderOfApplication(
  paragraphs: readonly Paragraph[],
  changes: readonly AmendmentChange[],
): AmendmentChange[] {
  const rank = (change: AmendmentChange): number => {
    if (change.place === null) return change.kind === AmendmentKind.DELETE ? 2 : 1;
    return -depthOf(levelOf(paragraphs, change));
  };
  const ranked = changes.map((change) => ({ change, rank: rank(change) }));
  return ranked.sort((one, other) => one.rank - other.rank).map(({ change }) => change);
}

/** Returns the level of the first paragraph that a change adds or moves. */
function levelOf(paragraphs: readonly Paragraph[], { paragraphId, levels }: AmendmentChange): ParagraphLevel {
  return indexOf(paragraphs).get(paragraphId)?.level ?? levels?.[0] ?? ParagraphLevel.PARAGRAPH;
}

/**
 * Returns the paragraphs after a change. An added paragraph gets the id of the change. A paragraph is deleted or moved
 * with its sub-paragraphs. Ignores a missing paragraph.
 */
export function applyChange(paragraphs: readonly Paragraph[], change: AmendmentChange): Paragraph[] {
  if (change.kind === AmendmentKind.ADD) {
    const added = paragraphsWrittenBy(change).map((one) => ({ ...one, kind: change.paragraphKind! }));
    return insert(paragraphs, added, change);
  }
  if (change.kind === AmendmentKind.REPLACE)
    return paragraphs.flatMap((one, index) => {
      if (one.id !== change.paragraphId) return one;
      const parts = paragraphsWrittenBy(change, one.level);
      const places = [one.place, ...placesBehind(one.place, paragraphs[index + 1]?.place ?? null, parts.length - 1)];
      return parts.map((part, at) => ({ ...one, ...part, place: places[at]! }));
    });
  const taken = withDescendants(paragraphs, change.paragraphId!);
  const ids = new Set(taken.map(({ id }) => id));
  const rest = paragraphs.filter(({ id }) => !ids.has(id));
  return change.kind === AmendmentKind.DELETE ? rest : insert(rest, taken, change);
}

/** Puts paragraphs at the place of a change, but never between another paragraph and its sub-paragraphs. */
function insert(
  paragraphs: readonly Paragraph[],
  rows: readonly Omit<Paragraph, "place">[],
  change: AmendmentChange,
): Paragraph[] {
  const depth = Math.min(...rows.map(({ level }) => depthOf(level)));
  const later = paragraphs.filter((one) => one.kind === rows[0]?.kind && comparePlaces(one.place, change.place!) >= 0);
  let skipped = 0;
  // Another change of the same amendment may have taken the place.
  const isTaken = later.length > 0 && comparePlaces(later[0]!.place, change.place!) === 0;
  while (isTaken && later[skipped] && change.place!.every((part, at) => part === later[skipped]!.place[at]))
    skipped += 1;
  while (skipped < later.length && depthOf(later[skipped]!.level) > depth) skipped += 1;
  const next = later[skipped]?.place ?? null;
  const first = skipped === 0 ? change.place! : placeBetween(later[skipped - 1]!.place, next, change.number);
  const places = [first, ...placesBehind(first, next, rows.length - 1)];
  return sortParagraphs([...paragraphs, ...rows.map((row, index) => ({ ...row, place: places[index]! }))]);
}

/** Returns the paragraph or annex to which an added or moved paragraph would belong; null if there is none. */
export function containerOf(paragraphs: readonly Paragraph[], change: AmendmentChange): Paragraph | null {
  const index = indexOf(paragraphs);
  const kind = change.paragraphKind ?? index.get(change.paragraphId)?.kind;
  const depth = depthOf(levelOf(paragraphs, change));
  let found = kind && index.before(kind, change.place!);
  while (found && depthOf(found.level) >= depth) found = index.parentOf(found);
  return found ?? null;
}

/**
 * Returns what an amendment changes if its delegation wants the text `before` to read as `text`; empty if it changes no
 * words. `others` are the pending amendments to the same text.
 */
export function proposedEdits(
  before: string,
  text: string,
  { number, parent }: { readonly number: number; readonly parent: AmendmentChange | null },
  others: readonly AmendmentChange[],
  isLiteral = false,
): Edit[] {
  // What amends A.1 adds its words where A.1 adds its own: after those, and before the words of A.2.
  const order = parent ? parent.number + number / 1_000 : number;
  const earlier = others.flatMap(({ edits }) => edits ?? []);
  // Equal insertions at one place have the same order, so that it does not matter which amendment is adopted.
  return editsBetween(before, keepTypography(before, text, isLiteral), order).map((edit) => ({
    ...edit,
    order: earlier.find((one) => isSameEdit(one, edit))?.order ?? order,
  }));
}

/** Returns a change as reworded by an amendment to it. `paragraph` is the text that a REPLACE changes. */
export function amendedBy(
  parent: AmendmentChange,
  { text, levels }: AmendmentChange,
  paragraph: string | null,
): AmendmentChange {
  const reworded = { ...parent, text, ...(levels && { levels }) };
  if (parent.kind !== AmendmentKind.REPLACE) return reworded;
  const contested = (parent.edits ?? []).filter((edit) => edit.contested);
  const edits = editsBetween(paragraph!, text!, parent.number).map((edit) => {
    // Words that an adopted amendment contradicts are still contradicted if they are worded differently.
    const former = contested.find((one) => one.from <= edit.to && edit.from <= one.to);
    return former ? { ...edit, contested: former.contested! } : edit;
  });
  return { ...reworded, edits };
}

/** Returns the place for a paragraph that is added or moved after `afterId`; null means first of its kind. */
export function placeAfter(
  paragraphs: readonly Paragraph[],
  kind: ParagraphKind,
  afterId: string | null,
  change: Pick<AmendmentChange, "number" | "paragraphId">,
): Place {
  const others = paragraphs.filter((one) => one.kind === kind && one.id !== change.paragraphId);
  const at = afterId === null ? -1 : others.findIndex(({ id }) => id === afterId);
  return placeBetween(others[at]?.place ?? null, others[at + 1]?.place ?? null, change.number);
}

/** Returns the id of the paragraph that comes before a place; null if the place is the first of its kind. */
export function paragraphBefore(
  paragraphs: readonly Paragraph[],
  kind: ParagraphKind,
  place: Place,
  ownId: string | null,
): string | null {
  return indexOf(paragraphs).before(kind, place, ownId)?.id ?? null;
}

/** Whether the paragraphs of both lists, which have the same ids, are in the same order. */
export function isSameOrder(before: readonly Paragraph[], after: readonly Paragraph[]): boolean {
  return before.every(({ id }, index) => after[index]!.id === id);
}

/**
 * Returns the reason why an amendment has nothing to change in this text; null if it is still valid. `before` is used
 * to name paragraphs that no longer exist.
 */
export function lapseReasonIn(
  paragraphs: readonly Paragraph[],
  { kind, paragraphId, paragraphKind, text, repeats }: AmendmentChange,
  before: readonly Paragraph[],
): string | null {
  if (kind === AmendmentKind.ADD) {
    const isThere = paragraphs.some(
      (one) => one.kind === paragraphKind && one.text === text && !repeats?.includes(one.id),
    );
    return isThere ? "The text already has a paragraph that reads so." : null;
  }
  const own = indexOf(paragraphs).get(paragraphId);
  if (!own) return `${capitalize(paragraphName(before, paragraphId!))} is no longer part of the text.`;
  if (kind === AmendmentKind.REPLACE && own.text === text)
    return `${capitalize(paragraphName(paragraphs, own.id))} already reads so.`;
  if (kind !== AmendmentKind.DELETE || own !== paragraphs[0]) return null;
  const size = paragraphs.length - (paragraphs.at(-1)!.isTitle ? 1 : 0);
  return withDescendants(paragraphs, own.id).length === size ? "It would leave no text." : null;
}

export function capitalize(words: string): string {
  return words.charAt(0).toUpperCase() + words.slice(1);
}
