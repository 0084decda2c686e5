import { type Paragraph, paragraphName } from "../paragraphs.rules.js";
import { type AmendmentChange, capitalize } from "./apply-amendment.rules.js";
import { AmendmentKind } from "./amendment.enums.js";
import { countWords, type Edit } from "./word-edits.rules.js";

/** How far an amendment is from the current text. */
export interface Distance {
  /** The number of words that it changes, deletes or adds. */
  readonly words: number;
  readonly reason: string;
}

export interface VotingRank {
  readonly id: string;
  readonly rank: number;
  /**
   * Changed words divided by the words of the text. 0 for a move; above 1 if more words are added than the text has.
   */
  readonly distance: number;
  readonly reason: string;
}

/** Decides between amendments with the same distance: earlier kinds come first. */
const KINDS = [AmendmentKind.DELETE, AmendmentKind.REPLACE, AmendmentKind.ADD, AmendmentKind.MOVE];

/**
 * Returns the recommended voting order. The amendment furthest from the text comes first, and amendments to an
 * amendment come before it. A deletion is never nearer to the text than a replacement of the same paragraph. Amendments
 * with the same distance are sorted by kind and then by number.
 */
export function votingOrder(paragraphs: readonly Paragraph[], changes: readonly AmendmentChange[]): VotingRank[] {
  const total = Math.max(1, wordCount(paragraphs));
  const byId = new Map(changes.map((one) => [one.id, one]));
  const measured = changes.map((change) => ({ change, ...distanceOf(paragraphs, change, byId) }));
  type Measured = (typeof measured)[number];
  const byDistance = (one: Measured, other: Measured): number =>
    other.words - one.words ||
    KINDS.indexOf(one.change.kind) - KINDS.indexOf(other.change.kind) ||
    one.change.number - other.change.number;
  const subsOf = (id: string): Measured[] => measured.filter(({ change }) => change.parentId === id).sort(byDistance);
  const heads = measured.filter(({ change }) => change.parentId === null || !byId.has(change.parentId));
  const ordered = heads.sort(byDistance).flatMap((head) => [...subsOf(head.change.id), head]);
  const first = heads[0]?.change.id;
  return ordered.map(({ change, words, reason }, index) => ({
    id: change.id,
    rank: index + 1,
    distance: words / total,
    reason: capitalize(change.id === first ? `${reason}: furthest from the text.` : `${reason}.`),
  }));
}

export function distanceOf(
  paragraphs: readonly Paragraph[],
  change: AmendmentChange,
  others: ReadonlyMap<string, AmendmentChange>,
): Distance {
  const { kind, text, edits, paragraphId, parentId } = change;
  if (parentId !== null) return distanceOfSub(change, others.get(parentId));
  const currentText = paragraphs.find(({ id }) => id === paragraphId)?.text ?? "";
  const size = countWords(currentText);
  const name = paragraphId === null ? "" : paragraphName(paragraphs, paragraphId);
  switch (kind) {
    case AmendmentKind.DELETE:
      return { words: size, reason: `removes ${name} (${formatWordCount(size)})` };
    case AmendmentKind.REPLACE: {
      const words = countChangedWords(currentText, edits!);
      return { words, reason: `changes ${words} of the ${formatWordCount(size)} of ${name}` };
    }
    case AmendmentKind.ADD: {
      const words = countWords(text!);
      return { words, reason: `adds a paragraph of ${formatWordCount(words)}` };
    }
    case AmendmentKind.MOVE:
      return { words: 0, reason: `moves ${name} without changing its text` };
  }
}

function distanceOfSub({ edits }: AmendmentChange, parent: AmendmentChange | undefined): Distance {
  const parentText = parent?.text ?? "";
  const size = countWords(parentText);
  const words = countChangedWords(parentText, edits!);
  const target = parent ? `A.${parent.number}, so it is voted on first` : "another amendment";
  return { words, reason: `changes ${words} of the ${formatWordCount(size)} of ${target}` };
}

function wordCount(paragraphs: readonly Paragraph[]): number {
  return paragraphs.reduce((sum, { text }) => sum + countWords(text), 0);
}

/**
 * Returns the number of words that edits delete or insert, whichever are more in each phrase. It is at least 1 and never
 * more than the text has, so that the deletion of a paragraph is further from the text than any change to it.
 */
function countChangedWords(text: string, edits: readonly Edit[]): number {
  const counts = edits.map((edit) => Math.max(countWords(text.slice(edit.from, edit.to)), countWords(edit.text)));
  const words = counts.reduce((sum, count) => sum + count, 0);
  return Math.min(countWords(text), Math.max(1, words));
}

function formatWordCount(words: number): string {
  return words === 1 ? "1 word" : `${words} words`;
}
