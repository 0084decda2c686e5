import { refuse } from "../../platform/kernel/refusal.js";
import { type BodyRules, majorityFor, type QuestionKind } from "../conference/rule-sets/rule-set.rules.js";
import { refuseInput } from "../refusals.js";
import type { Ballot } from "./ballot.entity.js";
import { RuleSetForbids } from "./ballot.errors.js";
import { BallotMode, Majority, type TallyVisibility } from "./ballot.enums.js";
import { ErrorReason } from "../error-reason.enums.js";

/** Rule sets name majorities by strings, because they can define others than those in `Majority`. */
const CONSENSUS: string = Majority.CONSENSUS;
const OTHER: string = Majority.OTHER;

/** What the chair may choose when opening a ballot. */
export interface RequestedTerms {
  readonly mode?: BallotMode | null;
  readonly majority?: Majority | null;
  /** The name of any majority that the rule set allows, as an alternative to `majority`. */
  readonly majorityName?: string | null;
  readonly tallyVisibility?: TallyVisibility | null;
  readonly firstCalledId?: string | null;
}

/** Rule sets name no majority for questions of procedure. They need a simple one where that is allowed. */
export type KindOfQuestion = QuestionKind | "PROCEDURE";

export type BallotTerms = Pick<Ballot, "mode" | "majority" | "majorityName" | "tallyVisibility">;

/**
 * Completes the requested terms from the rule set. `previous` is the ballot of the round before; another round must have
 * the same majority. Throws a `Refusal` if the rule set does not allow the terms.
 */
export function resolveTerms(
  rules: BodyRules,
  input: RequestedTerms,
  kind: KindOfQuestion,
  previous: Pick<Ballot, "majority" | "majorityName"> | null = null,
): BallotTerms {
  const mode = input.mode ?? (rules.mode as BallotMode);
  const before = mode !== BallotMode.CONSENSUS && previous ? nameOf(previous) : null;
  const majority = requestedMajority(input) ?? before ?? defaultMajority(rules, mode, kind);
  const tallyVisibility = input.tallyVisibility ?? (rules.tallyVisibility as TallyVisibility);
  if (!rules.modes.includes(mode))
    refuse(
      new RuleSetForbids(
        ErrorReason.MODE_NOT_ALLOWED,
        `The rules of this round table do not allow ${mode} ballots. They allow: ${rules.modes.join(", ")}.`,
      ),
    );
  // In mode CONSENSUS the only possible majority is CONSENSUS, even if the rule set does not list it.
  if (mode === BallotMode.CONSENSUS ? majority !== CONSENSUS : !rules.majorities.includes(majority))
    refuse(
      new RuleSetForbids(
        ErrorReason.MAJORITY_NOT_ALLOWED,
        `The rules of this round table do not allow the majority ${majority} here. They allow: ${rules.majorities.join(", ")}. CONSENSUS is possible only in mode CONSENSUS.`,
      ),
    );
  if (mode !== BallotMode.CONSENSUS && majority === CONSENSUS)
    refuse(
      new RuleSetForbids(
        ErrorReason.MAJORITY_NOT_ALLOWED,
        "The majority CONSENSUS is possible only in mode CONSENSUS. Choose another majority.",
      ),
    );
  if (before !== null && majority !== before)
    refuse(
      new RuleSetForbids(
        ErrorReason.MAJORITY_NOT_ALLOWED,
        `Another round on the same question must have the same majority, ${before}.`,
      ),
    );
  if (input.firstCalledId != null && mode !== BallotMode.ROLL_CALL)
    refuseInput("VALUES_CONFLICT", "firstCalledId", "firstCalledId is allowed only in mode ROLL_CALL.");
  const isStandard = majority in Majority && majority !== OTHER;
  return {
    mode,
    tallyVisibility,
    majority: isStandard ? (majority as Majority) : Majority.OTHER,
    majorityName: isStandard ? null : majority,
  };
}

/** Returns the name by which the rule set defines the majority of a ballot. */
export function nameOf({ majority, majorityName }: Pick<Ballot, "majority" | "majorityName">): string {
  return majorityName ?? majority;
}

function requestedMajority(input: RequestedTerms): string | null {
  const majority: string | null = input.majority ?? null;
  const majorityName = input.majorityName ?? null;
  if (majority === OTHER && majorityName === null)
    refuseInput(
      "VALUE_MISSING",
      "majorityName",
      "The majority OTHER needs majorityName, the name of a majority of the rule set.",
    );
  if (majorityName === null) return majority;
  const agrees = majority === null || majority === majorityName || (majority === OTHER && !(majorityName in Majority));
  if (!agrees)
    refuseInput(
      "VALUES_CONFLICT",
      "majorityName",
      `majority and majorityName name different majorities: ${majority} and ${majorityName}. Omit one of them.`,
    );
  return majorityName;
}

/**
 * Returns the majority that the rule set gives for this kind of question. If that is CONSENSUS but the ballot has
 * votes, returns the first other majority that is allowed.
 */
function defaultMajority(rules: BodyRules, mode: BallotMode, kind: KindOfQuestion): string {
  if (mode === BallotMode.CONSENSUS) return Majority.CONSENSUS;
  if (kind === "PROCEDURE" && rules.majorities.includes(Majority.SIMPLE)) return Majority.SIMPLE;
  const majority = kind === "PROCEDURE" ? rules.majority : majorityFor(rules, kind);
  const other = rules.majorities.find((one) => one !== CONSENSUS);
  return majority === CONSENSUS ? (other ?? majority) : majority;
}
