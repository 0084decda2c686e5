import { useRef } from "react";
import type { Outcome } from "../../parts/action.js";

/**
 * Returns a function that tells from the outcome of a request whether the ballot is open. A retry has a new closing time, so
 * the server refuses it if the request without a response has opened the ballot.
 */
export function useHasOpened(): (outcome: Outcome<unknown> | null) => boolean {
  const wasUnanswered = useRef(false);
  return (outcome) => {
    wasUnanswered.current ||= outcome?.kind === "unanswered";
    if (outcome?.kind === "refused") return wasUnanswered.current && outcome.reason === "BALLOT_ALREADY_OPEN";
    return outcome?.kind === "done";
  };
}
