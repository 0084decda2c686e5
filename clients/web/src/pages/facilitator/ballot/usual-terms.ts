import type { BallotMode, TallyVisibility } from "../../../api/generated/types.js";
import type { RoundTable, TextDetails } from "../../../features/chair/types.js";

interface Terms {
  readonly mode: BallotMode;
  /** Undefined: that of the rules. */
  readonly majority: string | undefined;
  readonly tallyVisibility: TallyVisibility;
}

type Rules = RoundTable["conference"]["ruleSet"]["bodies"][number];

/**
 * Returns the terms with which a ballot begins: those of the last vote on the same question, also of a cancelled one, so that a
 * secret ballot does not become a recorded one. Otherwise those of the rules, but after an objection no consensus.
 */
export function usualTerms({ ballots }: TextDetails, amendmentId: string | null, rules: Rules | undefined): Terms {
  const last = ballots.findLast(
    ({ motion, isAgreement, amendment }) => !motion && !isAgreement && (amendment?.id ?? null) === amendmentId,
  );
  const vote = last?.mode === "CONSENSUS" ? undefined : last;
  const wasObjected = !vote && last?.state === "DECLARED" && last.decision?.outcome !== "NO_QUORUM";
  const modes = rules?.modes.filter((mode) => !wasObjected || mode !== "CONSENSUS") ?? [];
  const mode = [vote?.mode, rules?.mode, ...modes].find((candidate) => candidate && modes.includes(candidate));
  return {
    mode: mode ?? rules?.mode ?? "RECORDED",
    majority: rules?.majorities.find((name) => name === vote?.majorityRule?.name),
    tallyVisibility:
      (vote?.mode === "SECRET" ? undefined : vote?.tallyVisibility) ?? rules?.tallyVisibility ?? "TURNOUT",
  };
}
