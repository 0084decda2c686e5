/** A text with its amendments and the order in which the round table votes on them. */
interface TextWithAmendments<Amendment> {
  readonly amendments: readonly Amendment[];
  readonly votingOrder: readonly { readonly rank: number; readonly amendment: { readonly id: string } }[];
}

interface AmendmentState {
  readonly id: string;
  readonly state: string;
}

const OPEN_STATES = ["PROPOSED", "IN_ORDER", "PUT_TO_VOTE"];

/** Whether the amendment is not decided yet. */
export const isOpen = ({ state }: Pick<AmendmentState, "state">): boolean => OPEN_STATES.includes(state);

const isDecided = ({ state }: AmendmentState): boolean => state === "ADOPTED" || state === "REJECTED";

/** The open amendments in the order in which the round table votes on them. One that is being voted on is the first. */
export function openAmendments<Amendment extends AmendmentState>(text: TextWithAmendments<Amendment>): Amendment[] {
  const ranks = new Map(text.votingOrder.map(({ amendment, rank }) => [amendment.id, rank]));
  const rankOf = ({ id, state }: Amendment): number => (state === "PUT_TO_VOTE" ? 0 : (ranks.get(id) ?? Infinity));
  return text.amendments.filter(isOpen).toSorted((a, b) => rankOf(a) - rankOf(b) || (a.id < b.id ? -1 : 1));
}

/** The amendments on which the round table has decided by a vote, in the order of these votes. */
export function decidedAmendments<Amendment extends AmendmentState>({
  amendments,
  ballots,
}: {
  readonly amendments: readonly Amendment[];
  readonly ballots: readonly { readonly amendment: { readonly id: string } | null }[];
}): Amendment[] {
  const lastBallotOn = ({ id }: Amendment): number => ballots.findLastIndex(({ amendment }) => amendment?.id === id);
  return amendments.filter(isDecided).toSorted((a, b) => lastBallotOn(a) - lastBallotOn(b));
}

/** The number of an amendment, such as "A.2": the end of its symbol. Unlike its place in the voting order, it never changes. */
export const numberOf = ({ symbol }: { readonly symbol: string }): string => symbol.slice(symbol.lastIndexOf("/") + 1);
