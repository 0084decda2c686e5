import { canEnd, type RunningBallot, runningIn } from "../../../features/region-step/ballot-end.js";

/** What happens to the ballots that cannot end yet. */
export type Fate = "close" | "cancel";

export interface OpenBallot {
  readonly region: string;
  readonly ballot: RunningBallot;
  readonly isReady: boolean;
}

/** What the chair has chosen, and for which ballots. */
export interface Choice {
  readonly fate: Fate;
  readonly ballotIds: readonly string[];
}

interface Voting {
  readonly name: string;
  readonly roundTable: Parameters<typeof runningIn>[0];
}

/** A ballot that the chair has chosen to cancel must not be adopted because its minute has passed meanwhile. */
export const openBallotsIn = (regions: readonly Voting[], now: number, choice: Choice | null): OpenBallot[] =>
  regions.flatMap(({ name, roundTable }) =>
    runningIn(roundTable).map((ballot) => {
      const isChosen = ballot.state !== "CLOSED" && choice?.ballotIds.includes(ballot.id);
      return { region: name, ballot, isReady: !isChosen && canEnd(ballot, now) };
    }),
  );

/** Returns null if a ballot has opened since the choice, so that the chair chooses again. */
export const fateOf = (ballots: readonly OpenBallot[], choice: Choice | null): Fate | null =>
  choice && ballots.every(({ isReady, ballot }) => isReady || choice.ballotIds.includes(ballot.id))
    ? choice.fate
    : null;
