import { proposalsAt } from "../amendments/proposals-at.js";
import { type Obstacle, obstacleToBallot } from "../chair/questions.js";
import type { RoundTable, TextDetails } from "../chair/types.js";
import type { Change, Outline, Passage } from "./outline.js";

export type DraftingStep =
  | { readonly kind: "agree" | "vote"; readonly change: Change }
  | { readonly kind: "mark" | "takeUp"; readonly passage: Passage }
  | { readonly kind: "translate"; readonly proposal: ReturnType<typeof proposalsAt>[number] }
  | { readonly kind: "voteOnText" };

/** Returns the step of the chair that comes next. Paragraphs that were passed over come at the end. */
export function draftingStep(outline: Outline): DraftingStep {
  const { focus } = outline;
  const [proposal] = waitingInFocus(outline);
  if (proposal) return { kind: "translate", proposal };
  const changes = focus?.changes.toSorted((a, b) => a.rank - b.rank) ?? [];
  if (changes[0]) {
    const change = changes.find((candidate) => isReadyToAgree(candidate, outline));
    return change ? { kind: "agree", change } : { kind: "vote", change: changes[0] };
  }
  if (focus && !focus.isAgreed) return { kind: "mark", passage: focus };
  const passage = nextPassage(outline);
  return passage ? { kind: "takeUp", passage } : { kind: "voteOnText" };
}

/** Returns the open paragraph that follows the one in focus. */
export function nextPassage({ passages, focus }: Outline): Passage | undefined {
  const open = passages.filter((passage) => !passage.isAgreed && passage !== focus);
  return open.find(({ index }) => index > (focus?.index ?? -1)) ?? open[0];
}

/** Changes of the title, and new paragraphs at the start, are discussed with the first paragraph. */
function waitingInFocus({ text, focus }: Outline): ReturnType<typeof proposalsAt> {
  if (!focus) return [];
  return (focus.index === 0 ? [focus.id, text.id] : [focus.id]).flatMap((id) => proposalsAt(text, id));
}

/** Returns why the server would refuse a step. `text` is null while it loads. */
export function obstacleToDrafting(
  { kind }: Pick<DraftingStep, "kind">,
  roundTable: RoundTable,
  text: TextDetails | null,
): Obstacle | null {
  // A drafting group gives its copy back without a vote.
  if (kind === "mark" || kind === "takeUp" || kind === "translate" || (kind === "voteOnText" && text?.copyFor))
    return null;
  const obstacle = text && obstacleToBallot(roundTable, text, kind === "voteOnText" ? "TEXT" : "AMENDMENT");
  // An agreement needs the quorum under all rules.
  return obstacle ?? (kind === "agree" && !roundTable.quorum.isMet ? "quorum" : null);
}

/**
 * Whether the page suggests agreeing a change to the paragraph in focus. Silence is not enough: somebody other than the proposer
 * must support it.
 */
function isReadyToAgree(change: Change, { focus }: Outline): boolean {
  if (!focus || !mayAgree(change)) return false;
  const { supporterIds, proposedBy } = change.amendment;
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
