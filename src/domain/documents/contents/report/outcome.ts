import { Outcome } from "../../../ballot/ballot.enums.js";
import type { Wording } from "../../wording.js";
import type { Decision, Text } from "./meeting-data.js";

export const isAdopted = ({ state }: Text): boolean => ["ADOPTED", "FORWARDED", "ENDORSED"].includes(state);
export const isRejected = ({ state }: Text): boolean => ["NOT_ADOPTED", "DEFERRED"].includes(state);
export const isUndecided = ({ state }: Text): boolean => ["PROPOSED", "UNDER_CONSIDERATION"].includes(state);

/** Returns what has become of a text, in a word or two. */
export function stateOf(text: Text, wording: Wording): string {
  if (isAdopted(text)) return wording.text("outcome.ADOPTED");
  if (isRejected(text)) return wording.text("outcome.NOT_ADOPTED");
  return wording.text(isUndecided(text) ? "report.pending" : "report.withdrawn");
}

/** Returns the same with the way in which it was decided. An objection that was overcome is left to the summary record. */
export function outcomeOf(text: Text, wording: Wording): string {
  const { state, decision } = text;
  const outcome = stateOf(text, wording);
  if (state === "DEFERRED") return wording.text("report.noAction");
  if (!decision) return outcome;
  if (decision.outcome === Outcome.NO_QUORUM) return wording.text("outcome.NO_QUORUM");
  if (decision.majority === "CONSENSUS")
    return wording.text(isAdopted(text) ? "adopted.CONSENSUS" : "outcome.NO_CONSENSUS");
  if (!decision.tally) return wording.text("report.secret", { outcome });
  const key = !isAdopted(text) && isTie(decision) ? "report.tied" : "report.counted";
  return wording.text(key, { outcome, ...decision.tally });
}

const isTie = ({ tally }: Decision): boolean => tally !== null && tally.for > 0 && tally.for === tally.against;
