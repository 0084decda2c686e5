import type { Outcome } from "../../../parts/forms/action.js";

/**
 * Returns a function that tells from the outcome of a request whether its ballot is open. A retry has a new closing time, so
 * the server refuses it if the request without a response has opened the ballot. With other terms, that is a real refusal.
 */
export function trackOpenings(): (input: object, outcome: Outcome<unknown> | null) => boolean {
  const unanswered = new Set<string>();
  return (input, outcome) => {
    const terms = JSON.stringify({ ...input, closesAt: undefined, idempotencyKey: undefined });
    if (outcome?.kind === "unanswered") unanswered.add(terms);
    if (outcome?.kind !== "refused") return outcome?.kind === "done";
    return outcome.reason === "BALLOT_ALREADY_OPEN" && unanswered.size === 1 && unanswered.has(terms);
  };
}
