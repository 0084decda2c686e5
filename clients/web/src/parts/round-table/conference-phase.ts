import type { ConferenceState, RoundTableKind, RoundTableState } from "../../api/generated/types.js";
import { isBetweenSplits } from "./round-table-state.js";

export type ConferencePhase = "before" | "during" | "after";

interface PhaseFacts {
  readonly state: ConferenceState;
  readonly startsOn: string;
  readonly endsOn: string;
  /** Those that the user may enter. */
  readonly roundTables: readonly RoundTableFacts[];
}

interface RoundTableFacts {
  readonly kind: RoundTableKind;
  readonly state: RoundTableState;
  readonly meetsOnlyInSplits: boolean;
}

/**
 * Returns which first page a conference needs. What has happened counts more than the dates, which may be wrong.
 * `today` is the date at the conference.
 */
export function phaseOfConference(conference: PhaseFacts, today: string): ConferencePhase {
  const { state, startsOn, endsOn, roundTables } = conference;
  if (state === "CLOSED") return "after";
  if (!roundTables.some(hasMet)) return today < startsOn ? "before" : "during";
  const waiting = roundTables.filter((roundTable) => !isOver(roundTable) && !isBetweenSplits(roundTable));
  // After the plenary only a panel still begins, and only on the days of the conference.
  const isOnItsDays = today >= startsOn && today <= endsOn;
  const isDone = waiting.every(({ kind, state }) => state === "SCHEDULED" && !(kind === "PANEL" && isOnItsDays));
  // Others may go on without the user. Only the plenary ends a conference.
  return isDone && roundTables.some(({ kind, state }) => kind === "PLENARY" && state === "CLOSED") ? "after" : "during";
}

export const hasMet = ({ state }: Pick<RoundTableFacts, "state">): boolean =>
  state !== "SCHEDULED" && state !== "CANCELLED";

const isOver = ({ state }: Pick<RoundTableFacts, "state">): boolean => state === "CLOSED" || state === "CANCELLED";
