import { Outcome } from "./ballot.enums.js";

/** Proofs and the audit trail have a failed consensus as NOT_ADOPTED, although an objection rejects nothing. */
export function shownOutcome({ outcome, objections }: StoredOutcome): Outcome {
  return outcome === Outcome.NOT_ADOPTED && objections > 0 ? Outcome.NO_CONSENSUS : outcome;
}

/** Returns the stored explanation, beginning with the words for `shownOutcome()`. */
export function shownExplanation(decision: StoredOutcome & { readonly explanation: string }): string {
  const { outcome, explanation } = decision;
  return explanation.replace(new RegExp(`^${VERDICT[outcome]}`), VERDICT[shownOutcome(decision)]);
}

type StoredOutcome = { readonly outcome: Outcome; readonly objections: number };

export const VERDICT: Record<Outcome, string> = {
  [Outcome.NO_CONSENSUS]: "No consensus",
  [Outcome.ADOPTED]: "Adopted",
  [Outcome.NOT_ADOPTED]: "Not adopted",
  [Outcome.NO_QUORUM]: "No decision",
  [Outcome.ANNULLED]: "Annulled",
};
