import { canEnd, isObjected, type RunningBallot, runningIn } from "../../../features/region-step/ballot-end.js";

/** What happens to a ballot that cannot end yet. */
export type Fate = "close" | "cancel";

/** What the chair has chosen, by the id of the ballot. */
export type Choices = Readonly<Record<string, Fate>>;

export interface OpenBallot {
  readonly region: string;
  readonly ballot: RunningBallot;
  /** Whether it ends without a choice. */
  readonly isReady: boolean;
  /** Null until the chair has chosen. */
  readonly fate: Fate | null;
}

interface Voting {
  readonly name: string;
  readonly roundTable: Parameters<typeof runningIn>[0];
}

/** A ballot that the chair has chosen to cancel must not be adopted because its minute has passed meanwhile. */
export const openBallotsIn = (regions: readonly Voting[], now: number, choices: Choices): OpenBallot[] =>
  regions.flatMap(({ name, roundTable }) =>
    runningIn(roundTable).map((ballot) => {
      const chosen = ballot.state === "CLOSED" ? undefined : choices[ballot.id];
      const isReady = !chosen && canEnd(ballot, now);
      return { region: name, ballot, isReady, fate: isReady ? "close" : (chosen ?? null) };
    }),
  );

/** Returns the ids of the ballots that the return counts, and that can still adopt something. */
export const countedIn = (ballots: readonly OpenBallot[]): string[] =>
  ballots.filter(({ fate, ballot }) => fate === "close" && !isObjected(ballot)).map(({ ballot }) => ballot.id);
