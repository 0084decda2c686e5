import type { BallotMode, BallotState, Outcome, TallyVisibility } from "../../api/generated/types.js";

export interface Terms {
  readonly mode: BallotMode;
  /** Undefined: that of the rules. */
  readonly majority: string | undefined;
  readonly tallyVisibility: TallyVisibility;
}

interface Rules {
  readonly mode: BallotMode;
  readonly modes: readonly BallotMode[];
  readonly majorities: readonly string[];
  readonly tallyVisibility: TallyVisibility;
}

interface EarlierBallot {
  readonly state: BallotState;
  readonly mode: BallotMode;
  readonly tallyVisibility: TallyVisibility;
  readonly isAgreement: boolean;
  readonly version: number;
  readonly motion?: object | null;
  readonly amendment: { readonly id: string } | null;
  readonly majorityRule: { readonly name: string } | null;
  readonly decision: { readonly outcome: Outcome } | null;
}

/**
 * Returns the terms with which a ballot begins: those of the last vote on the same question, also of a cancelled one, so that a
 * secret ballot does not become a recorded one. Otherwise those of the rules, but after an objection no consensus, unless
 * the text has changed since.
 */
export function usualTerms(
  { ballots, currentVersion }: { ballots: readonly EarlierBallot[]; currentVersion: { readonly number: number } },
  amendmentId: string | null,
  rules: Rules | undefined,
): Terms {
  const last = ballots.findLast(
    ({ motion, isAgreement, amendment }) => !motion && !isAgreement && (amendment?.id ?? null) === amendmentId,
  );
  const vote = last?.mode === "CONSENSUS" ? undefined : last;
  const hasChanged = amendmentId === null && last !== undefined && last.version < currentVersion.number;
  const wasObjected = !vote && !hasChanged && last?.state === "DECLARED" && last.decision?.outcome !== "NO_QUORUM";
  const modes = rules?.modes.filter((mode) => !wasObjected || mode !== "CONSENSUS") ?? [];
  const mode = [vote?.mode, rules?.mode, ...modes].find((candidate) => candidate && modes.includes(candidate));
  return {
    mode: mode ?? rules?.mode ?? "RECORDED",
    majority: rules?.majorities.find((name) => name === vote?.majorityRule?.name),
    tallyVisibility:
      (vote?.mode === "SECRET" ? undefined : vote?.tallyVisibility) ?? rules?.tallyVisibility ?? "TURNOUT",
  };
}
