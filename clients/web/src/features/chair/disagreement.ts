import type { BallotMode, BallotState, Outcome } from "../../api/generated/types.js";
import { isOpen } from "../../parts/text/voting-order.js";
import { isUndecided } from "./questions.js";
import type { Text, TextDetails } from "./types.js";

interface EarlierBallot {
  readonly state: BallotState;
  readonly mode: BallotMode;
  readonly version: number;
  readonly amendment: object | null;
  readonly motion: object | null;
  readonly decision: { readonly outcome: Outcome } | null;
}

interface DisputedText<Ballot> extends Pick<Text, "state"> {
  readonly ballots: readonly Ballot[];
  readonly amendments: readonly { readonly state: string }[];
  readonly waitingProposals: readonly object[];
  readonly currentVersion: { readonly number: number };
}

/** Returns what has become of a text after an objection to it; nothing while changes to it are open. */
export function afterObjection(text: DisputedText<EarlierBallot>): "UNCHANGED" | "CHANGED" | undefined {
  const last = lastOnText(text);
  const isObjected = last?.decision?.outcome === "NO_CONSENSUS";
  if (!isObjected || !isUndecided(text) || hasOpenChanges(text)) return undefined;
  return last.version < text.currentVersion.number ? "CHANGED" : "UNCHANGED";
}

/** Returns whether a tie has ended a text, and the rules allow no other round. */
export function isFinalTie(text: TextDetails): boolean {
  const last = lastOnText(text);
  const tally = last?.state === "DECLARED" && !last.allowsAnotherRound ? last.decision?.tally : undefined;
  return text.state === "NOT_ADOPTED" && !!tally && tally.for === tally.against;
}

export const hasOpenChanges = ({
  amendments,
  waitingProposals,
}: Pick<DisputedText<unknown>, "amendments" | "waitingProposals">): boolean =>
  amendments.some(isOpen) || waitingProposals.length > 0;

/** Returns the last ballot on the adoption of the whole text. */
export const lastOnText = <Ballot extends EarlierBallot>({ ballots }: DisputedText<Ballot>): Ballot | undefined =>
  ballots.findLast(({ amendment, motion, state }) => !amendment && !motion && state !== "CANCELLED");
