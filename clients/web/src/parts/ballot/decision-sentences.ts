import type { DecisionFieldsFragment, MajorityFieldsFragment, MotionKind } from "../../api/generated/types.js";
import { enumLabel } from "../forms/action.js";
import { t } from "../../messages/messages.js";
import { majorityLabel } from "./majority-label.js";

type Motion = { readonly kind: MotionKind } | null;

/**
 * Returns the outcome for `enumLabel()`. A motion has words of its own,
 * because "Adopted" would seem to be about the text.
 */
export function outcomeOf({ outcome }: DecisionFieldsFragment, motion: Motion): [kind: string, value: string] {
  if (!motion || !outcome.endsWith("ADOPTED")) return ["outcome", outcome];
  const [yes, no] = motion.kind === "NO_ACTION" ? ["CARRIED", "DEFEATED"] : ["RETAINED", "NOT_RETAINED"];
  return ["motionResult", outcome === "ADOPTED" ? yes : no];
}

/** Returns the result as a sentence that the chair can read out. The server has counted every number in it. */
export function decisionSentence(
  decision: DecisionFieldsFragment,
  { turnout, motion }: { readonly turnout: { readonly voted: number }; readonly motion: Motion },
): string {
  const word = enumLabel(...outcomeOf(decision, motion));
  // Directly after the word "Annulled", the numbers would seem to be about the annulment.
  const outcome = decision.outcome === "ANNULLED" ? t("decision.annulled") : word;
  if (decision.majority === "CONSENSUS")
    return t("decision.consensus", { outcome, objections: decision.objectionCount });
  const { tally } = decision;
  if (!tally) return t("decision.withheld", { outcome: word });
  const absent = decision.absentCount;
  const silent = Math.max(0, decision.eligibleCount - turnout.voted - absent);
  return t("decision.sentence", { outcome, ...tally, silent, absent });
}

/** Returns a sentence with the majority rule and the number of votes that were needed. */
export function ruleSentence(
  { threshold, majority }: DecisionFieldsFragment,
  rule: MajorityFieldsFragment | null,
): string {
  const text = majorityLabel(majority, rule);
  return threshold === null || majority === "CONSENSUS"
    ? t("decision.byRule", { majority: text })
    : t("decision.needed", { needed: threshold, majority: text });
}

export function quorumSentence(decision: DecisionFieldsFragment): string {
  const { presentCountAtClose, quorumBase, quorum: required, quorumMeasure, quorumCount } = decision;
  return quorumMeasure === "PRESENCE" || quorumCount === null
    ? t("decision.quorum", { present: presentCountAtClose, base: quorumBase, required })
    : t("decision.quorumOfVotes", { count: quorumCount, required });
}
