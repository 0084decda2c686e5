// A frozen copy for the migration of this folder. Never change it (docs/decisions/0035-releases-and-upgrades.md).
import { rebaseEdits } from "./rebase-edits.js";
import { applyEdits, type Edit, editsBetween } from "./word-edits.js";

export interface Paragraph {
  readonly id: string;
  readonly kind: string;
  readonly text: string;
}

/** An amendment that replaces the text of a paragraph, or of the amendment `parentId`. */
export interface AmendmentChange {
  readonly id: string;
  readonly number: number;
  readonly paragraphId: string | null;
  readonly parentId: string | null;
  /** The whole text with this amendment. */
  readonly text: string | null;
  readonly edits: readonly Edit[] | null;
}

/** The effect on a pending amendment when the text changes. */
export interface Consequence {
  /** The amendment as it applies to the new text; null if it ends. */
  readonly change: AmendmentChange | null;
  /** Why it ends, for users. */
  readonly reason?: string;
}

/** Returns the effects of a revision on the pending amendments, by amendment id. Unaffected amendments are left out. */
export function consequencesOfRevision(
  before: readonly Paragraph[],
  after: readonly Paragraph[],
  pending: readonly AmendmentChange[],
): Map<string, Consequence> {
  const found = new Map<string, Consequence>();
  for (const parent of pending.filter(({ parentId }) => parentId === null)) {
    const consequence = consequenceOfRevision(before, after, parent);
    if (!consequence) continue;
    found.set(parent.id, consequence);
    const text = consequence.change?.text;
    for (const sub of pending.filter(({ parentId }) => parentId === parent.id)) {
      if (text == null) found.set(sub.id, ends("The amendment that it amends lapses."));
      else if (text !== parent.text) found.set(sub.id, rebased(sub, parent.text!, text));
    }
  }
  return found;
}

/** An amendment lapses if its paragraph no longer exists or the text already has the proposed words. */
function consequenceOfRevision(
  before: readonly Paragraph[],
  after: readonly Paragraph[],
  change: AmendmentChange,
): Consequence | null {
  const old = before.find(({ id }) => id === change.paragraphId)!;
  const now = after.find(({ id }) => id === change.paragraphId);
  if (!now) return ends(`${paragraphName(before, old)} is no longer part of the text.`);
  if (now.text === change.text) return ends(`${paragraphName(after, now)} already reads so.`);
  return old.text === now.text ? null : rebased(change, old.text, now.text);
}

/** Moves an amendment from the text `old` to the text `now`. */
function rebased(change: AmendmentChange, old: string, now: string): Consequence {
  const revision = editsBetween(old, now, 0);
  const edits = rebaseEdits(old, revision, change.edits!);
  if (edits.length === 0) return ends("The text already reads so.");
  return { change: { ...change, edits, text: applyEdits(applyEdits(old, revision), edits) } };
}

function ends(reason: string): Consequence {
  return { change: null, reason };
}

/** Returns, for example, "Operative paragraph 2". */
function paragraphName(paragraphs: readonly Paragraph[], paragraph: Paragraph): string {
  const nth = paragraphs.filter(({ kind }) => kind === paragraph.kind).indexOf(paragraph) + 1;
  return `${paragraph.kind.charAt(0)}${paragraph.kind.slice(1).toLowerCase()} paragraph ${nth}`;
}
