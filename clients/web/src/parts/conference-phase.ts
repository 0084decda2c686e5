import type { ConferenceState, RoundTableKind, RoundTableState } from "../api/generated/types.js";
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
  // A round table that has not begun by the last day will not meet any more.
  const isDone = waiting.every((roundTable) => roundTable.state === "SCHEDULED" && today > endsOn);
  // Others may go on without the user. Only the plenary ends a conference.
  return isDone && roundTables.some(({ kind, state }) => kind === "PLENARY" && state === "CLOSED") ? "after" : "during";
}

export const hasMet = ({ state }: Pick<RoundTableFacts, "state">): boolean =>
  state !== "SCHEDULED" && state !== "CANCELLED";

const isOver = ({ state }: Pick<RoundTableFacts, "state">): boolean => state === "CLOSED" || state === "CANCELLED";
