import { derivedUuid } from "../../../platform/kernel/ids.js";
import { type ParagraphKind, ParagraphLevel } from "../paragraphs/paragraph.enums.js";
import { joinText, splitText } from "../paragraphs.rules.js";
import type { Place } from "../place.rules.js";
import { AmendmentKind } from "./amendment.enums.js";
import type { Contradiction } from "./adoption/rebase-edits.rules.js";
import type { Edit } from "./word-edits.rules.js";

/** One change that an amendment makes to the current text. */
export interface AmendmentChange {
  /** The first change of an amendment has the id of the amendment. */
  readonly id: string;
  /** The number of the amendment. */
  readonly number: number;
  readonly kind: AmendmentKind;
  /** For a change of the title, the id of the recommendation (see `withTitle()`). */
  readonly paragraphId: string | null;
  readonly place: Place | null;
  readonly paragraphKind: ParagraphKind | null;
  /** For ADD and REPLACE: the whole text with this change. */
  readonly text: string | null;
  /** For REPLACE: the phrases that it changes. In its paragraph or parent, they give `text`. */
  readonly edits: readonly Edit[] | null;
  /** Set in an amendment to an amendment: the change whose text `text` replaces. Then no paragraph changes. */
  readonly parentId: string | null;
  /** The numbers of amendments that the chair ruled to be alternatives to this one. */
  readonly alternatives: readonly number[];
  /**
   * The levels of the new paragraphs. Only if this is set, blank lines in `text` separate paragraphs, because old texts
   * have paragraphs that contain blank lines.
   */
  readonly levels?: readonly ParagraphLevel[];
  /** Set if its text was taken as it was sent. It stays so when it is corrected or goes to a drafting group. */
  readonly isLiteral?: true;
  /** For a literal ADD: the paragraphs that had the same words when it was proposed. They do not make it lapse. */
  readonly repeats?: readonly string[];
  /** Set if its paragraph is gone, but other changes of the amendment remain. It changes nothing any more. */
  readonly lost?: Contradiction;
}

export type StoredChange = Omit<AmendmentChange, "number" | "alternatives">;

/** The columns of an amendment that change with the text. */
export interface ChangeColumns {
  readonly changes: readonly StoredChange[] | null;
  readonly amendedText: string | null;
  readonly edits: readonly Edit[] | null;
  readonly place: number[] | null;
}

type AmendmentRow = Omit<AmendmentChange, "levels" | "isLiteral" | "repeats" | "lost"> & ChangeColumns;

/** Returns the changes of an amendment, with those that are lost. */
export function allChangesOf(amendment: AmendmentRow): AmendmentChange[] {
  const { id, number, kind, paragraphId, place, paragraphKind, parentId, edits, alternatives, changes } = amendment;
  if (changes) return changes.map((change) => ({ ...change, number, alternatives }));
  const text = amendment.amendedText ?? amendment.text;
  return [{ id, number, kind, paragraphId, place, paragraphKind, text, edits, parentId, alternatives }];
}

/** Returns what the adoption of an amendment changes. */
export function changesOf(amendment: AmendmentRow): AmendmentChange[] {
  return allChangesOf(amendment).filter(({ lost }) => !lost);
}

/** Returns the texts of all changes, separated by blank lines; null if none has a text. */
export function wordingOf(changes: readonly Pick<AmendmentChange, "text" | "lost">[]): string | null {
  const texts = changes.flatMap(({ text, lost }) => (text === null || lost ? [] : text));
  return texts.length > 0 ? joinText(texts) : null;
}

type Proposed = Pick<AmendmentRow, "id" | "kind" | "paragraphId" | "parentId" | "text" | "place"> & {
  readonly recommendationId: string;
};

/** Returns the columns that store the changes of an amendment. One plain change needs no list. */
export function columnsFor(amendment: Proposed, changes: readonly AmendmentChange[]): ChangeColumns {
  const wording = wordingOf(changes);
  const amendedText = wording === amendment.text ? null : wording;
  const { id, kind, paragraphId, parentId, levels, isLiteral, edits, place } = changes[0]!;
  const isAsProposed =
    id === amendment.id &&
    kind === amendment.kind &&
    paragraphId === amendment.paragraphId &&
    parentId === amendment.parentId;
  if (changes.length === 1 && isAsProposed && !levels && !isLiteral && paragraphId !== amendment.recommendationId)
    return { changes: null, amendedText, edits, place: place && [...place] };
  return { changes: changes.map(stored), amendedText, edits: null, place: amendment.place };
}

function stored(change: AmendmentChange): StoredChange {
  const { id, kind, paragraphId, place, paragraphKind, text, edits, parentId, levels, isLiteral, repeats, lost } =
    change;
  const always = { id, kind, paragraphId, place, paragraphKind, text, edits, parentId };
  return {
    ...always,
    ...(levels && { levels }),
    ...(isLiteral && { isLiteral }),
    ...(repeats && { repeats }),
    ...(lost && { lost }),
  };
}

export interface WrittenParagraph {
  readonly id: string;
  readonly level: ParagraphLevel;
  readonly text: string;
}

/** Returns the paragraphs that an ADD or REPLACE writes. `replaced` is the level of the paragraph of a REPLACE. */
export function paragraphsWrittenBy(
  { id, kind, paragraphId, text, levels }: AmendmentChange,
  replaced = ParagraphLevel.PARAGRAPH,
): WrittenParagraph[] {
  const all = [...(kind === AmendmentKind.REPLACE ? [replaced] : []), ...(levels ?? [])];
  return (levels ? splitText(text!) : [text!]).map((part, index) => ({
    id: index === 0 ? (paragraphId ?? id) : derivedUuid(id, String(index)),
    level: all[index] ?? all.at(-1) ?? ParagraphLevel.PARAGRAPH,
    text: part,
  }));
}

/** Groups changes by the number of their amendment. */
export function byAmendment(changes: readonly AmendmentChange[]): Map<number, AmendmentChange[]> {
  return Map.groupBy(changes, ({ number }) => number);
}
