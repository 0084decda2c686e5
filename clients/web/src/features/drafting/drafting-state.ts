import type { DraftingEventsSubscription, DraftingTextQuery, Stance } from "../../api/generated/types.js";

export type Text = NonNullable<DraftingTextQuery["recommendation"]>;
export type Amendment = Text["votingOrder"][number]["amendment"];
export type Bracketed = Text["negotiatingText"]["title"];
export type DraftingEvent = DraftingEventsSubscription["roundTableEvents"];

/** A text on the screens. */
export interface Drafting {
  readonly text: Text;
  /** The open amendments, in voting order. */
  readonly amendments: readonly Amendment[];
  readonly agreedIds: readonly string[];
  /** The paragraph that is on all screens. */
  readonly focusId: string | null;
}

export interface Position {
  readonly amendmentIds: readonly string[];
  readonly delegationId: string;
  readonly stance: Stance | null;
}

export function draftingOf(text: Text, focusId: string | null): Drafting {
  const amendments = text.votingOrder.map(({ amendment }) => amendment);
  return { text, amendments, agreedIds: text.agreedParagraphIds, focusId };
}

/** Returns the state after an event, or null if the event does not contain what it changes. An event can be applied twice. */
export function withEvent(drafting: Drafting, event: DraftingEvent): Drafting | null {
  switch (event.__typename) {
    case "PositionTakenEvent":
      return withPosition(drafting, { ...event, delegationId: event.delegation.id });
    case "ParagraphFocusedEvent":
      return { ...drafting, focusId: event.paragraphId };
    case "ParagraphMarkedEvent":
      return { ...drafting, agreedIds: listed(drafting.agreedIds, event.markedParagraphId, event.isAgreed) };
    default:
      return null;
  }
}

export function withPosition(drafting: Drafting, { amendmentIds, delegationId, stance }: Position): Drafting {
  const changed = (amendment: Amendment): Amendment => ({
    ...amendment,
    supporterIds: listed(amendment.supporterIds, delegationId, stance === "SUPPORT"),
    opponentIds: listed(amendment.opponentIds, delegationId, stance === "OPPOSE"),
  });
  const amendments = drafting.amendments.map((one) => (amendmentIds.includes(one.id) ? changed(one) : one));
  return { ...drafting, amendments };
}

export function stanceOf({ supporterIds, opponentIds }: Amendment, delegationId: string): Stance | null {
  if (opponentIds.includes(delegationId)) return "OPPOSE";
  return supporterIds.includes(delegationId) ? "SUPPORT" : null;
}

function listed(ids: readonly string[], id: string, isListed: boolean): string[] {
  if (!isListed) return ids.filter((one) => one !== id);
  return ids.includes(id) ? [...ids] : [...ids, id];
}
