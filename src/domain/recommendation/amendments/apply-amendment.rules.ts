import { type ParagraphKind, ParagraphLevel } from "../paragraph.enums.js";
import { type Paragraph, paragraphName, sortParagraphs } from "../paragraphs.rules.js";
import { comparePlaces, type Place, placeBetween } from "../place.rules.js";
import { AmendmentKind } from "./amendment.enums.js";
import { type Edit, editsBetween, isSameEdit, keepTypography } from "./word-edits.rules.js";

/** The change that an amendment makes to the current text. */
export interface AmendmentChange {
  readonly id: string;
  readonly number: number;
  readonly kind: AmendmentKind;
  readonly paragraphId: string | null;
  readonly place: Place | null;
  readonly paragraphKind: ParagraphKind | null;
  /** For ADD and REPLACE: the whole text with this amendment. */
  readonly text: string | null;
  /** For REPLACE: the phrases that the amendment changes. In its paragraph or parent, they give `text`. */
  readonly edits: readonly Edit[] | null;
  /** Set for an amendment to another amendment. Then `text` replaces the text of that one, and no paragraph changes. */
  readonly parentId: string | null;
  /** The numbers of amendments that the chair ruled to be alternatives to this one. */
  readonly alternatives: readonly number[];
}

/**
 * Returns the paragraphs after an amendment. An added paragraph gets the id of the amendment. Ignores a missing
 * paragraph.
 */
export function applyChange(paragraphs: readonly Paragraph[], change: AmendmentChange): Paragraph[] {
  const { kind, paragraphId, text, place } = change;
  switch (kind) {
    case AmendmentKind.ADD:
      return sortParagraphs([
        ...paragraphs,
        { id: change.id, kind: change.paragraphKind!, level: ParagraphLevel.PARAGRAPH, text: text!, place: place! },
      ]);
    case AmendmentKind.DELETE:
      return paragraphs.filter(({ id }) => id !== paragraphId);
    case AmendmentKind.REPLACE:
      return paragraphs.map((one) => (one.id === paragraphId ? { ...one, text: text! } : one));
    case AmendmentKind.MOVE:
      return sortParagraphs(paragraphs.map((one) => (one.id === paragraphId ? { ...one, place: place! } : one)));
  }
}

/** Maximum length of a text with all its open amendments, in characters. This is half of `MAX_STORED_TEXT_LENGTH`. */
export const MAX_AMENDED_CHARACTERS = 100_000;

/**
 * Returns what an amendment changes if its delegation wants the text `before` to read as `text`; empty if it changes no
 * words. `others` are the pending amendments to the same text.
 */
export function proposedEdits(
  before: string,
  text: string,
  { number, parent }: { readonly number: number; readonly parent: AmendmentChange | null },
  others: readonly AmendmentChange[],
): Edit[] {
  // What amends A.1 adds its words where A.1 adds its own: after those, and before the words of A.2.
  const order = parent ? parent.number + number / 1_000 : number;
  const earlier = others.flatMap(({ edits }) => edits ?? []);
  // Equal insertions at one place have the same order, so that it does not matter which amendment is adopted.
  return editsBetween(before, keepTypography(before, text), order).map((edit) => ({
    ...edit,
    order: earlier.find((one) => isSameEdit(one, edit))?.order ?? order,
  }));
}

/** Returns an amendment as changed by an amendment to it. `paragraph` is the text that a REPLACE changes. */
export function amendedBy(
  parent: AmendmentChange,
  { text }: AmendmentChange,
  paragraph: string | null,
): AmendmentChange {
  if (parent.kind !== AmendmentKind.REPLACE) return { ...parent, text };
  const contested = (parent.edits ?? []).filter((edit) => edit.contested);
  const edits = editsBetween(paragraph!, text!, parent.number).map((edit) => {
    // Words that an adopted amendment contradicts are still contradicted if they are worded differently.
    const former = contested.find((one) => one.from <= edit.to && edit.from <= one.to);
    return former ? { ...edit, contested: former.contested! } : edit;
  });
  return { ...parent, text, edits };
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
  const before = paragraphs.filter(
    (one) => one.kind === kind && one.id !== ownId && comparePlaces(one.place, place) < 0,
  );
  return before.at(-1)?.id ?? null;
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
  { kind, paragraphId, paragraphKind, text }: AmendmentChange,
  before: readonly Paragraph[],
): string | null {
  if (kind === AmendmentKind.ADD) {
    const isThere = paragraphs.some((one) => one.kind === paragraphKind && one.text === text);
    return isThere ? "The text already has a paragraph that reads so." : null;
  }
  const own = paragraphs.find(({ id }) => id === paragraphId);
  if (!own) return `${capitalize(paragraphName(before, paragraphId!))} is no longer part of the text.`;
  if (kind === AmendmentKind.REPLACE && own.text === text)
    return `${capitalize(paragraphName(paragraphs, own.id))} already reads so.`;
  if (kind === AmendmentKind.DELETE && paragraphs.length === 1) return "It would leave no text.";
  return null;
}

export function capitalize(words: string): string {
  return words.charAt(0).toUpperCase() + words.slice(1);
}
