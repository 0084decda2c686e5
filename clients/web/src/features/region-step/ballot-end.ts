import type { StepBallotFragment } from "../../api/generated/types.js";

interface Turnout {
  readonly voted: number;
  readonly eligible: number;
  readonly present: number;
}

/** A ballot whose decision is not declared. It has no `turnout` once it is closed. */
export type RunningBallot = StepBallotFragment & { readonly turnout: Turnout | undefined };

/** The least time for objections, in milliseconds. */
const CONSENSUS_TIME = 60_000;
/** After this time, a ballot no longer waits for everybody. In milliseconds. */
const VOTING_TIME = 120_000;

/** Returns whether a ballot can end without a look into its region. One vote of 49 must never adopt a text unnoticed. */
export function canEnd({ state, mode, openedAt, turnout }: RunningBallot, now: number): boolean {
  if (state === "CLOSED") return true;
  const age = now - Date.parse(openedAt);
  if (mode === "CONSENSUS") return age >= CONSENSUS_TIME;
  if (!turnout || turnout.voted === 0) return false;
  const expected = expectedIn(turnout);
  return turnout.voted >= expected || (age >= VOTING_TIME && 2 * turnout.voted > expected);
}

/** Returns how many delegations have voted or can. Absent ones are not awaited, nor those who came after the opening. */
export const expectedIn = ({ voted, eligible, present }: Turnout): number =>
  Math.max(voted, Math.min(present, eligible));

/** Returns whether an objection has closed a consensus. */
export const isObjected = ({ decision }: StepBallotFragment): boolean => decision?.outcome === "NO_CONSENSUS";

export const isOnWholeText = ({ amendment, motion }: StepBallotFragment): boolean => !amendment && !motion;

interface WithBallots<Ballot> {
  readonly ballots: { readonly nodes: readonly Ballot[] };
  readonly openBallots: readonly { readonly id: string; readonly turnout: Turnout }[];
}

/** Returns the undeclared ballots of a round table, each with its turnout. */
export function runningIn<Ballot extends StepBallotFragment>({
  ballots,
  openBallots,
}: WithBallots<Ballot>): (Ballot & RunningBallot)[] {
  return ballots.nodes.map((ballot) => ({
    ...ballot,
    turnout: openBallots.find(({ id }) => id === ballot.id)?.turnout,
  }));
}
