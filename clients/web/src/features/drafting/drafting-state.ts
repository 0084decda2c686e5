import type { LiveTextSubscription, Stance } from "../../api/generated/types.js";

export type Text = LiveTextSubscription["text"];
export type Amendment = Text["votingOrder"][number]["amendment"];
export type Bracketed = Text["negotiatingText"]["title"];
export type BracketedLine = NonNullable<Bracketed["original"]>;

/** A text on the screens. */
export interface Drafting {
  readonly text: Text;
  /** The open amendments, in voting order. */
  readonly amendments: readonly Amendment[];
  readonly agreedIds: readonly string[];
  /** The paragraph that is on all screens. */
  readonly focusId: string | null;
}

export function draftingOf(text: Text): Drafting {
  const { focus } = text.agendaItem.roundTable;
  const focusId = focus?.recommendationId === text.id ? focus.paragraphId : null;
  const amendments = text.votingOrder.map(({ amendment }) => amendment);
  return { text, amendments, agreedIds: text.agreedParagraphIds, focusId };
}

export function stanceOf({ supporterIds, opponentIds }: Amendment, delegationId: string): Stance | null {
  if (opponentIds.includes(delegationId)) return "OPPOSE";
  return supporterIds.includes(delegationId) ? "SUPPORT" : null;
}

interface Seat {
  readonly isPresent: boolean;
  readonly delegation: { readonly id: string; readonly kind: string };
}

/** Returns the ids of the present members that neither support nor oppose an amendment. */
export function withoutPosition({ supporterIds, opponentIds }: Amendment, seats: readonly Seat[]): string[] {
  const answered = new Set([...supporterIds, ...opponentIds]);
  return seats.flatMap(({ isPresent, delegation: { id, kind } }) =>
    isPresent && kind === "MEMBER" && !answered.has(id) ? id : [],
  );
}

/** A region has adopted each side of a difference that a merge has left, so "nobody opposes" would mislead before the first position. */
export const showsPositions = ({ mergeDifference, supporterIds, opponentIds }: Amendment): boolean =>
  !mergeDifference || supporterIds.length + opponentIds.length > 0;
