import { paragraphName } from "../../paragraphs/paragraph-name.rules.js";
import type { Paragraph } from "../../paragraphs.rules.js";
import { AmendmentKind } from "../amendment.enums.js";
import {
  amendedBy,
  applyChange,
  capitalize,
  containerOf,
  isSameOrder,
  lapseReasonIn,
  paragraphBefore,
  placeAfter,
} from "./apply-amendment.rules.js";
import { type AmendmentChange, paragraphsWrittenBy } from "../change.rules.js";
import { followSplit } from "./follow-split.rules.js";
import { indexOf } from "../paragraph-index.rules.js";
import { type AdoptedEdits, type Contradiction, rebaseEdits } from "./rebase-edits.rules.js";
import { reasonFor } from "../contradictions.rules.js";
import { applyEdits, editsBetween } from "../word-edits.rules.js";

/** The effect on one change of a pending amendment when the text changes. */
export interface Consequence {
  /** CONTAINED and LAPSES end the amendment. CONTRADICTED leaves it to the chair. */
  readonly effect: "REBASED" | "CONTRADICTED" | "CONTAINED" | "LAPSES";
  /** One or more sentences for users. */
  readonly reason: string;
  readonly contradictions: readonly Contradiction[];
  readonly phrasesToRead: readonly string[];
  /** The change as it applies to the new text; null if it ends. */
  readonly change: AmendmentChange | null;
  /** What it changes in other parts of its paragraph, if that was split. */
  readonly further?: readonly AmendmentChange[];
  /** Set if it ends because the paragraph that it needs is gone. */
  readonly lost?: Contradiction;
}

/** Returns the effects of adopting a change on the others, by their ids. Unaffected changes are left out. */
export function consequences(
  paragraphs: readonly Paragraph[],
  others: readonly AmendmentChange[],
  adopted: AmendmentChange,
): Map<string, Consequence> {
  const after = adopted.parentId === null ? applyChange(paragraphs, adopted) : paragraphs;
  const pending = others.filter(({ id }) => id !== adopted.id);
  return withSubAmendments(pending, adopted, (other) => consequenceOf(paragraphs, after, adopted, other));
}

/** A revision by the sponsors gives all paragraphs new places. Other changes keep them. */
export type Places = "RENUMBERED" | "KEPT";

/** Returns the effects on the pending amendments when the text changes in another way than by an adoption. */
export function consequencesOfRevision(
  before: readonly Paragraph[],
  after: readonly Paragraph[],
  pending: readonly AmendmentChange[],
  places: Places = "RENUMBERED",
): Map<string, Consequence> {
  return withSubAmendments(pending, null, (change) => consequenceOfRevision(before, after, change, places));
}

/** Returns the effects on the amendments to `changed`, which a ruling of the chair gives other words or ends. */
export function consequencesOfRuling(
  changed: ReadonlyMap<string, AmendmentChange | null>,
  pending: readonly AmendmentChange[],
): Map<string, Consequence> {
  const consequenceFor = ({ id }: AmendmentChange): Consequence | null => {
    const change = changed.get(id);
    return change === undefined ? null : change === null ? ends("LAPSES", "") : rebased(change, "");
  };
  const found = withSubAmendments(pending, null, consequenceFor);
  for (const sub of pending) if (sub.parentId !== null && changed.has(sub.id)) found.set(sub.id, consequenceFor(sub)!);
  return found;
}

/** `adopted` is null if no amendment was adopted. */
function withSubAmendments(
  pending: readonly AmendmentChange[],
  adopted: AmendmentChange | null,
  consequenceFor: (change: AmendmentChange) => Consequence | null,
): Map<string, Consequence> {
  const found = new Map<string, Consequence>();
  const add = ({ id }: AmendmentChange, consequence: Consequence | null): void =>
    void (consequence && found.set(id, consequence));
  for (const one of pending.filter(({ parentId }) => parentId === null)) add(one, consequenceFor(one));
  for (const sub of pending.filter(({ parentId }) => parentId !== null)) {
    const parent = pending.find(({ id }) => id === sub.parentId);
    if (sub.parentId === adopted?.id) add(sub, ends("LAPSES", "What it amends is decided."));
    else if (parent) add(sub, consequenceForSub(parent, found.get(parent.id), sub, adopted));
  }
  return found;
}

/** Returns the effect on an amendment to the text when `adopted` changes the text from `before` to `after`. */
function consequenceOf(
  before: readonly Paragraph[],
  after: readonly Paragraph[],
  adopted: AmendmentChange,
  other: AmendmentChange,
): Consequence | null {
  if (adopted.parentId !== null) return other.id === adopted.parentId ? reworded(before, adopted, other) : null;
  const isSameParagraph = adopted.paragraphId !== null && adopted.paragraphId === other.paragraphId;
  if (adopted.kind === AmendmentKind.REPLACE) {
    if (isSameParagraph) return consequenceOfReplacement(before, after, adopted, other);
    if (before.length === after.length) return null;
  }
  // An ADD lapses only if the adopted amendment added the same text, not if such a paragraph existed before.
  const compared = other.kind === AmendmentKind.ADD ? [indexOf(after).get(adopted.id) ?? []].flat() : after;
  const lapse = lapseReasonIn(compared, other, before);
  const isSame = other.kind === adopted.kind && (isSameParagraph || other.kind === AmendmentKind.ADD);
  if (lapse !== null)
    return isSame
      ? ends("CONTAINED", `A.${adopted.number} says the same.`)
      : lapses(before, after, other, adopted.number, lapse);
  if (!isSameParagraph) return consequenceForPlace(before, after, other, adopted.number);
  const name = paragraphName(after, adopted.paragraphId!);
  if (other.kind !== AmendmentKind.MOVE) return rebased(other, `Its paragraph was moved and is now ${name}.`);
  if (isSameOrder(after, applyChange(after, other))) return ends("CONTAINED", `A.${adopted.number} says the same.`);
  return contradicted(other, [{ by: adopted.number, phrase: null }]);
}

/** Returns the effect on another change of the paragraph that `adopted` rewords or splits. */
function consequenceOfReplacement(
  before: readonly Paragraph[],
  after: readonly Paragraph[],
  adopted: AmendmentChange,
  other: AmendmentChange,
): Consequence {
  const { text, level } = before.find(({ id }) => id === other.paragraphId)!;
  const parts = paragraphsWrittenBy(adopted, level);
  if (parts.length === 0) return lapses(before, after, other, adopted.number, lapseReasonIn(after, other, before)!);
  const reason = `${capitalize(paragraphName(after, other.paragraphId!))} now has a different text.`;
  const consequence =
    other.kind === AmendmentKind.REPLACE
      ? consequenceOnSameText(text, adoptedEdits(adopted, other), other, reason)
      : rebased(other, reason);
  if (consequence.change === null || parts[0]!.text === adopted.text) return consequence;
  const [change, ...further] = followSplit(consequence.change, adopted.text!, parts);
  return change ? { ...consequence, change, further } : ends("CONTAINED", `A.${adopted.number} says the same.`);
}

/** Returns the effect on an amendment when an amendment to it is adopted. It ends if it has no effect any more. */
function reworded(paragraphs: readonly Paragraph[], sub: AmendmentChange, parent: AmendmentChange): Consequence {
  const change = amendedBy(parent, sub, paragraphs.find(({ id }) => id === parent.paragraphId)?.text ?? null);
  const lapse = lapseReasonIn(paragraphs, change, paragraphs);
  return lapse === null ? rebased(change, `It now has the text of A.${sub.number}.`) : ends("LAPSES", lapse);
}

/** Returns the effect on an amendment to `parent`, which `consequence` changes or ends. */
function consequenceForSub(
  parent: AmendmentChange,
  consequence: Consequence | undefined,
  sub: AmendmentChange,
  adopted: AmendmentChange | null,
): Consequence | null {
  if (!consequence) return null;
  const text = consequence.change?.text;
  if (text == null) return ends("LAPSES", "The amendment that it amends lapses.");
  if (text === parent.text) return null;
  if (consequence.further) return ends("LAPSES", "The paragraph of the amendment that it amends was split.");
  const made =
    adopted?.parentId === parent.id
      ? adoptedEdits(adopted, sub)
      : {
          number: adopted?.number ?? null,
          edits: editsBetween(parent.text!, text, adopted?.number ?? 0),
          isAlternative: false,
        };
  return consequenceOnSameText(parent.text!, made, sub, "The amendment that it amends now has a different text.");
}

/** `text` is the text that both change. `reason` is used if both can apply. */
function consequenceOnSameText(
  text: string,
  adopted: AdoptedEdits,
  other: AmendmentChange,
  reason: string,
): Consequence {
  const { edits, contradictions, phrasesToRead } = rebaseEdits(text, adopted, other.edits!);
  if (edits.length === 0)
    return ends(
      "CONTAINED",
      adopted.number === null ? "The text already reads so." : `A.${adopted.number} says the same.`,
    );
  const change = { ...other, edits, text: applyEdits(applyEdits(text, adopted.edits), edits) };
  if (contradictions.length === 0) return { ...rebased(change, reason), phrasesToRead };
  return contradicted(change, contradictions);
}

/**
 * An added or moved paragraph keeps its place, but another paragraph may now come before it. A sub-paragraph stays with
 * the paragraph to which it belongs.
 */
function consequenceForPlace(
  before: readonly Paragraph[],
  after: readonly Paragraph[],
  other: AmendmentChange,
  by: number | null,
): Consequence | null {
  if (other.place === null) return null;
  if (containerOf(before, other)?.id !== containerOf(after, other)?.id)
    return followNeighbour(before, after, other, by, "The paragraph to which it belongs has another place.");
  const kind = other.paragraphKind ?? indexOf(before).get(other.paragraphId)!.kind;
  const precedingBefore = paragraphBefore(before, kind, other.place, other.paragraphId);
  const precedingAfter = paragraphBefore(after, kind, other.place, other.paragraphId);
  if (precedingBefore === precedingAfter) return null;
  return rebased(
    other,
    precedingAfter === null
      ? "It is now the first paragraph of its kind."
      : `It now comes after ${paragraphName(after, precedingAfter)}.`,
  );
}

/**
 * An amendment lapses if its paragraph no longer exists or the text already has the proposed words. An added or moved
 * paragraph goes after the nearest preceding paragraph that still exists.
 */
function consequenceOfRevision(
  before: readonly Paragraph[],
  after: readonly Paragraph[],
  change: AmendmentChange,
  places: Places,
): Consequence | null {
  const lapse = lapseReasonIn(after, change, before);
  if (lapse !== null) return lapses(before, after, change, null, lapse);
  if (change.kind === AmendmentKind.REPLACE) {
    const [old, now] = [before, after].map((one) => one.find(({ id }) => id === change.paragraphId)!.text) as [
      string,
      string,
    ];
    if (old === now) return null;
    const revision = { number: null, edits: editsBetween(old, now, 0), isAlternative: false };
    return consequenceOnSameText(old, revision, change, "Its paragraph now has a different text.");
  }
  if (places === "KEPT") return consequenceForPlace(before, after, change, null);
  return change.place === null ? null : followNeighbour(before, after, change, null, "The text was revised.");
}

/** Puts an added or moved paragraph after the nearest earlier one that still exists. It lapses without its container. */
function followNeighbour(
  before: readonly Paragraph[],
  after: readonly Paragraph[],
  change: AmendmentChange,
  by: number | null,
  reason: string,
): Consequence {
  const ids = new Set(after.map(({ id }) => id));
  const container = containerOf(before, change);
  if (container && !ids.has(container.id)) {
    const lapse = `${capitalize(paragraphName(before, container.id))} is no longer part of the text.`;
    return { ...ends("LAPSES", lapse), lost: lossOf(container, change, by) };
  }
  const kind = change.paragraphKind ?? after.find(({ id }) => id === change.paragraphId)!.kind;
  const remaining = before.filter(({ id }) => ids.has(id));
  const anchor = paragraphBefore(remaining, kind, change.place!, change.paragraphId);
  return rebased({ ...change, place: placeAfter(after, kind, anchor, change) }, reason);
}

/** Ends a change. It counts as lost unless the text now is as it wanted. */
function lapses(
  before: readonly Paragraph[],
  after: readonly Paragraph[],
  change: AmendmentChange,
  by: number | null,
  reason: string,
): Consequence {
  const own = before.find(({ id }) => id === change.paragraphId);
  const isThere = after.some(({ id }) => id === change.paragraphId);
  const isDone = isThere !== (change.kind === AmendmentKind.DELETE);
  return { ...ends("LAPSES", reason), ...(own && !isDone && { lost: lossOf(own, change, by) }) };
}

function lossOf({ text: original }: Paragraph, { text }: AmendmentChange, by: number | null): Contradiction {
  return { by, phrase: { original, adopted: "", proposed: text ?? original } };
}

function adoptedEdits({ number, edits }: AmendmentChange, other: AmendmentChange): AdoptedEdits {
  return { number, edits: edits!, isAlternative: other.alternatives.includes(number) };
}

function rebased(change: AmendmentChange, reason: string): Consequence {
  return { effect: "REBASED", reason, contradictions: [], phrasesToRead: [], change };
}

function contradicted(change: AmendmentChange, contradictions: readonly Contradiction[]): Consequence {
  return { ...rebased(change, reasonFor(contradictions)), effect: "CONTRADICTED", contradictions };
}

function ends(effect: "CONTAINED" | "LAPSES", reason: string): Consequence {
  return { effect, reason, contradictions: [], phrasesToRead: [], change: null };
}
