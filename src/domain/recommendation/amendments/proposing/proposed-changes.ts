import { requireDistinct } from "../../../../platform/graphql/input.js";
import { uuidv4 } from "../../../../platform/kernel/ids.js";
import { refuseInput } from "../../../refusals.js";
import { ParagraphLevel } from "../../paragraphs/paragraph.enums.js";
import { paragraphName } from "../../paragraphs/paragraph-name.rules.js";
import { joinText, type Paragraph, splitText } from "../../paragraphs.rules.js";
import type { Place } from "../../place.rules.js";
import { readWording } from "../../reading/read-text.rules.js";
import { structureProblem, withDescendants } from "../../structure.rules.js";
import type { RequestedChange } from "./amendment-input.js";
import { AmendmentKind } from "../amendment.enums.js";
import {
  applyChange,
  applyChanges,
  isSameOrder,
  lapseReasonIn,
  placeAfter,
  proposedEdits,
} from "../adoption/apply-amendment.rules.js";
import type { AmendmentChange } from "../change.rules.js";
import { withoutTitle } from "../title.rules.js";
import { applyEdits } from "../word-edits.rules.js";

/** The text with its title, and the changes of its open amendments. */
export interface AmendedText {
  readonly paragraphs: readonly Paragraph[];
  readonly pending: readonly AmendmentChange[];
}

/** A change, and the words that were sent for it. These can differ from its text in spaces and quotation marks. */
export interface ProposedChange {
  readonly change: AmendmentChange;
  readonly sent: string | null;
}

type Identity = Pick<AmendmentChange, "id" | "number">;

/** Checks the changes of a new amendment against the text, and works out their places and phrases. */
export function proposedChanges(
  { paragraphs, pending }: AmendedText,
  { id, number }: Identity,
  requested: readonly RequestedChange[],
): ProposedChange[] {
  requireSeparateTargets(paragraphs, requested);
  const proposed = requested.map((one, index): ProposedChange => {
    const own = paragraphs.find(({ id }) => id === one.paragraphId) ?? null;
    const placed: AmendmentChange = {
      ...unplaced({ id: index === 0 ? id : uuidv4(), number }, one),
      ...(one.text !== null && wordingFor(one, own)),
      place: placeOf(paragraphs, one, number),
      ...(one.isLiteral && { isLiteral: true }),
      ...repeatedBy(paragraphs, one),
    };
    requireEffect(paragraphs, placed);
    const change =
      one.kind === AmendmentKind.REPLACE ? withEdits(own!.text, placed, null, pending, one.isLiteral) : placed;
    return { change, sent: placed.text };
  });
  const changes = proposed.map(({ change }) => change);
  const after = applyChanges(paragraphs, changes);
  if (withoutTitle(after).length === 0) refuseInput("NO_CHANGE", "changes", "It would leave no text.");
  const ids = new Set(after.map((one) => one.id));
  if (changes.some((one) => one.place !== null && !ids.has(one.paragraphId ?? one.id)))
    refuseInput("VALUES_CONFLICT", "changes", "The amendment puts a paragraph into one that it deletes.");
  // An earlier revision or deletion may have left a flaw, which must not block every amendment.
  const problem = structureProblem(withoutTitle(after));
  if (problem !== null && structureProblem(withoutTitle(paragraphs)) === null)
    refuseInput("PARAGRAPH_ORDER", "levels", `With this amendment, the levels do not fit. ${problem}`);
  return proposed;
}

/** Works out the phrases that a new amendment changes in a change of another one. */
export function proposedSubChange(
  { paragraphs, pending }: AmendedText,
  identity: Identity,
  requested: RequestedChange,
  parent: AmendmentChange,
): ProposedChange {
  const own = paragraphs.find(({ id }) => id === parent.paragraphId) ?? null;
  const wording = wordingFor({ ...requested, kind: parent.kind }, own, parent);
  const change = { ...unplaced(identity, requested), ...wording, parentId: parent.id };
  return { change: withEdits(parent.text!, change, parent, pending), sent: change.text };
}

function unplaced(identity: Identity, { kind, paragraphId, paragraphKind }: RequestedChange): AmendmentChange {
  const nothing = { text: null, place: null, edits: null, parentId: null, alternatives: [] };
  return { ...identity, kind, paragraphId, paragraphKind, ...nothing };
}

/**
 * Reads the paragraphs of an ADD or REPLACE. A new one has the level that was sent, or else that of its typed number, or
 * else that of the paragraph before it. `own` is the paragraph that is replaced.
 */
function wordingFor(
  { kind, text, levels: sent, isLiteral }: RequestedChange,
  own: Paragraph | null,
  parent?: AmendmentChange,
): Pick<AmendmentChange, "text" | "levels"> {
  if (own?.isTitle) return { text };
  const parts = isLiteral
    ? splitText(text!).map((part) => ({ text: part, level: null }))
    : readWording(text!, parent ? splitText(parent.text!) : own ? [own.text] : []);
  if (parts.length === 0) refuseInput("VALUE_MISSING", "text", "The text is empty.");
  const added = kind === AmendmentKind.ADD ? parts : parts.slice(1);
  if (sent && sent.length !== added.length)
    refuseInput("VALUES_CONFLICT", "levels", `Send one level for each new paragraph. The text adds ${added.length}.`);
  let previous = own?.level ?? ParagraphLevel.PARAGRAPH;
  const levels = added.map(({ level }, index) => {
    const fallback = previous === ParagraphLevel.HEADING || previous === ParagraphLevel.ANNEX ? null : previous;
    return (previous = sent?.[index] ?? level ?? parent?.levels?.[index] ?? fallback ?? ParagraphLevel.PARAGRAPH);
  });
  const isPlain = parts.length === 1 && levels.every((level) => level === ParagraphLevel.PARAGRAPH) && !parent?.levels;
  return { text: joinText(parts.map((part) => part.text)), ...(!isPlain && { levels }) };
}

/** Returns a REPLACE with the phrases that it changes in the text `before`. Throws `InvalidInput` if there are none. */
function withEdits(
  before: string,
  change: AmendmentChange,
  parent: AmendmentChange | null,
  pending: readonly AmendmentChange[],
  isLiteral = false,
): AmendmentChange {
  const others = pending.filter((one) => one.parentId === change.parentId && one.paragraphId === change.paragraphId);
  const edits = proposedEdits(before, change.text!, { number: change.number, parent }, others, isLiteral);
  if (edits.length === 0) refuseInput("NO_CHANGE", "text", "The amendment changes no words.");
  return { ...change, edits, text: applyEdits(before, edits) };
}

function repeatedBy(
  paragraphs: readonly Paragraph[],
  { kind, text, isLiteral }: RequestedChange,
): Pick<AmendmentChange, "repeats"> {
  const same = isLiteral && kind === AmendmentKind.ADD ? paragraphs.filter((one) => one.text === text) : [];
  return same.length > 0 ? { repeats: same.map(({ id }) => id) } : {};
}

function requireEffect(paragraphs: readonly Paragraph[], change: AmendmentChange): void {
  const obsolete = lapseReasonIn(paragraphs, change, paragraphs);
  if (obsolete !== null) refuseInput("NO_CHANGE", change.text === null ? "paragraphId" : "text", obsolete);
  if (change.kind === AmendmentKind.MOVE && isSameOrder(paragraphs, applyChange(paragraphs, change)))
    refuseInput("NO_CHANGE", "afterParagraphId", "The paragraph is there already.");
}

/** A paragraph can be reworded once and moved once, but neither if the amendment deletes it. */
function requireSeparateTargets(paragraphs: readonly Paragraph[], requested: readonly RequestedChange[]): void {
  const places = requested.flatMap((one) => (one.paragraphKind ? (one.afterParagraphId ?? one.paragraphKind) : []));
  requireDistinct("changes", places, "The amendment adds twice at one place. Send both paragraphs in one text.");
  for (const one of requested) {
    if (one.paragraphId === null) continue;
    const taken = withDescendants(paragraphs, one.paragraphId).map(({ id }) => id);
    if (taken.length === 0)
      refuseInput("VALUE_UNKNOWN", "paragraphId", "The current version has no paragraph with this id.");
    const clashes = ({ kind, paragraphId }: RequestedChange): boolean =>
      one.kind === AmendmentKind.DELETE ? taken.includes(paragraphId!) : kind === one.kind && paragraphId === taken[0];
    const other = requested.find((change) => change !== one && clashes(change));
    if (other)
      refuseInput(
        "VALUE_REPEATED",
        "changes",
        `The amendment changes ${paragraphName(paragraphs, other.paragraphId!)} twice.`,
      );
  }
}

function placeOf(paragraphs: readonly Paragraph[], requested: RequestedChange, number: number): Place | null {
  const { kind, paragraphId, afterParagraphId } = requested;
  if (kind !== AmendmentKind.ADD && kind !== AmendmentKind.MOVE) return null;
  const moved = paragraphId === null ? [] : withDescendants(paragraphs, paragraphId);
  const paragraphKind = requested.paragraphKind ?? moved[0]!.kind;
  const after = paragraphs.find(({ id }) => id === afterParagraphId);
  if (afterParagraphId !== null && (after?.kind !== paragraphKind || moved.includes(after)))
    refuseInput(
      "VALUE_UNKNOWN",
      "afterParagraphId",
      "The current version has no other paragraph of that kind with this id.",
    );
  return placeAfter(paragraphs, paragraphKind, afterParagraphId, { number, paragraphId });
}
