import { proposalsAt } from "../amendments/proposals-at.js";
import { type Obstacle, obstacleToBallot } from "../chair/questions.js";
import type { RoundTable, TextDetails } from "../chair/types.js";
import type { Change, Outline, Passage } from "./outline.js";

export type DraftingStep =
  | { readonly kind: "agree" | "vote" | "choose" | "keep"; readonly change: Change }
  | { readonly kind: "mark" | "takeUp"; readonly passage: Passage }
  | { readonly kind: "translate"; readonly proposal: ReturnType<typeof proposalsAt>[number] }
  | { readonly kind: "voteOnText" }
  | { readonly kind: "leave" };

/**
 * Returns the step of the chair that comes next. Paragraphs that were passed over come at the end. Of a text that was merged
 * from those of regions, the room takes up only what is in question.
 */
export function draftingStep(outline: Outline, hasAmendments = false): DraftingStep {
  const { focus } = outline;
  const isAgreed = isAgreedByRegions(outline, hasAmendments);
  const [proposal] = focus ? waitingAt(outline, focus) : [];
  if (proposal) return { kind: "translate", proposal };
  const changes = focus?.changes.toSorted((a, b) => a.rank - b.rank) ?? [];
  if (changes[0]) {
    const change = changes.find((candidate) => isReadyToAgree(candidate, outline));
    return change ? { kind: "agree", change } : { kind: wayToDecide(changes[0]), change: changes[0] };
  }
  if (focus && !focus.isAgreed && !isAgreed) return { kind: "mark", passage: focus };
  const passage = nextPassage(outline, hasAmendments);
  if (passage) return { kind: "takeUp", passage };
  return isAgreed ? { kind: "leave" } : { kind: "voteOnText" };
}

/** A text of one region is gone through too, unless the plenary has only taken it up to amend it. */
const isAgreedByRegions = ({ text, agreedCount }: Outline, hasAmendments: boolean): boolean =>
  text.originRegions.length > 0 && (text.isFromMerge || (agreedCount === 0 && hasAmendments));

/** The room chooses between figures. Other words that a merge has left give way. */
function wayToDecide({ amendment: { mergeDifference } }: Change): "vote" | "choose" | "keep" {
  if (!mergeDifference) return "vote";
  return mergeDifference.hasOtherFigures ? "choose" : "keep";
}

/** Returns the open paragraph that follows the one in focus. */
export function nextPassage(outline: Outline, hasAmendments = false): Passage | undefined {
  const { passages, focus } = outline;
  const isOpen = (passage: Passage): boolean =>
    isAgreedByRegions(outline, hasAmendments)
      ? passage.changes.length + waitingAt(outline, passage).length > 0
      : !passage.isAgreed;
  const open = passages.filter((passage) => passage !== focus && isOpen(passage));
  return open.find(({ index }) => index > (focus?.index ?? -1)) ?? open[0];
}

/** Changes of the title, and new paragraphs at the start, are discussed with the first paragraph. */
function waitingAt({ text }: Outline, passage: Passage): ReturnType<typeof proposalsAt> {
  return (passage.index === 0 ? [passage.id, text.id] : [passage.id]).flatMap((id) => proposalsAt(text, id));
}

const NEEDS_BALLOT: readonly DraftingStep["kind"][] = ["agree", "vote", "choose", "voteOnText"];

/** Returns why the server would refuse a step. `text` is null while it loads. */
export function obstacleToDrafting(
  { kind }: Pick<DraftingStep, "kind">,
  roundTable: RoundTable,
  text: TextDetails | null,
): Obstacle | null {
  // A drafting group gives its copy back without a vote.
  if (!NEEDS_BALLOT.includes(kind) || (kind === "voteOnText" && text?.copyFor)) return null;
  const obstacle = text && obstacleToBallot(roundTable, text, kind === "voteOnText" ? "TEXT" : "AMENDMENT");
  // An agreement needs the quorum under all rules.
  return obstacle ?? (kind === "agree" && !roundTable.quorum.isMet ? "quorum" : null);
}

/**
 * Whether the page suggests agreeing a change to the paragraph in focus. Silence is not enough: somebody other than the proposer
 * must support it. In a merged text, the chair's wording stands against one that a region has adopted, so it is never suggested.
 */
function isReadyToAgree(change: Change, { text, focus }: Outline): boolean {
  const { supporterIds, proposedBy } = change.amendment;
  if (!focus || !mayAgree(change) || (text.isFromMerge && proposedBy.isChair)) return false;
  return !hasUnopposedRival(change, focus.changes) && supporterIds.some((id) => id !== proposedBy.id);
}

/** `canBeAgreed` is as old as the last query, and the opponents are current. */
export const mayAgree = ({ amendment }: Change): boolean => amendment.canBeAgreed && amendment.opponentIds.length === 0;

/** Silence does not choose between two wordings for the same place. An amendment is no rival of one that amends it. */
function hasUnopposedRival(change: Change, changes: readonly Change[]): boolean {
  const related = [change.amendment.id, change.amendment.parent?.id];
  return changes.some(
    (other) =>
      !related.includes(other.amendment.id) && other.amendment.opponentIds.length === 0 && collide(change, other),
  );
}

const collide = (one: Change, other: Change): boolean =>
  one.edits.some((a) =>
    other.edits.some((b) => a.line === b.line && (a.place === null || b.place === null || a.place === b.place)),
  );
