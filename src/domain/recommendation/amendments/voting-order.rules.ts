import { paragraphName } from "../paragraphs/paragraph-name.rules.js";
import type { Paragraph } from "../paragraphs.rules.js";
import { withDescendants } from "../structure.rules.js";
import { type AmendmentChange, byAmendment, paragraphsWrittenBy } from "./change.rules.js";
import { capitalize } from "./adoption/apply-amendment.rules.js";
import { AmendmentKind } from "./amendment.enums.js";
import { countWords, type Edit } from "./word-edits.rules.js";

/** How far an amendment is from the current text. */
interface Distance {
  /** The number of words that it changes, deletes or adds. */
  readonly words: number;
  readonly reason: string;
}

export interface VotingRank {
  /** The number of the amendment. */
  readonly number: number;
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
  const total = Math.max(1, wordCount(paragraphs.filter(({ isTitle }) => !isTitle)));
  const byId = new Map(changes.map((one) => [one.id, one]));
  const texts = new Map(paragraphs.map(({ id, text }) => [id, text]));
  const measured = [...byAmendment(changes).values()].map((group) => {
    const distances = group.map((change) => distanceOf(paragraphs, change, texts, byId));
    const words = distances.reduce((sum, one) => sum + one.words, 0);
    const parent = byId.get(group[0]!.parentId ?? "")?.number;
    return { change: group[0]!, parent, words, reason: distances.map(({ reason }) => reason).join("; ") };
  });
  type Measured = (typeof measured)[number];
  const byDistance = (one: Measured, other: Measured): number =>
    other.words - one.words ||
    KINDS.indexOf(one.change.kind) - KINDS.indexOf(other.change.kind) ||
    one.change.number - other.change.number;
  const subs = measured.filter(({ parent }) => parent !== undefined).sort(byDistance);
  const heads = measured.filter(({ parent }) => parent === undefined).sort(byDistance);
  const ordered = heads.flatMap((head) => [...subs.filter(({ parent }) => parent === head.change.number), head]);
  return ordered.map((one, index) => ({
    number: one.change.number,
    rank: index + 1,
    distance: one.words / total,
    reason: capitalize(one === heads[0] ? `${one.reason}: furthest from the text.` : `${one.reason}.`),
  }));
}

function distanceOf(
  paragraphs: readonly Paragraph[],
  change: AmendmentChange,
  texts: ReadonlyMap<string, string>,
  others: ReadonlyMap<string, AmendmentChange>,
): Distance {
  const { kind, text, edits, paragraphId, parentId } = change;
  if (parentId !== null) return distanceOfSub(change, others.get(parentId));
  const currentText = texts.get(paragraphId ?? "") ?? "";
  const size = countWords(currentText);
  const name = paragraphId === null ? "" : paragraphName(paragraphs, paragraphId);
  switch (kind) {
    case AmendmentKind.DELETE: {
      const words = wordCount(withDescendants(paragraphs, paragraphId!));
      return { words, reason: `removes ${name} (${formatWordCount(words)})` };
    }
    case AmendmentKind.REPLACE: {
      const words = countChangedWords(currentText, edits!);
      return { words, reason: `changes ${words} of the ${formatWordCount(size)} of ${name}` };
    }
    case AmendmentKind.ADD: {
      const words = countWords(text!);
      const count = paragraphsWrittenBy(change).length;
      return {
        words,
        reason: `adds ${count > 1 ? `${count} paragraphs` : "a paragraph"} of ${formatWordCount(words)}`,
      };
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
