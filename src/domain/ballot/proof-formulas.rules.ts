import type { MajorityRule, QuorumRule } from "../conference/rule-sets/rule-set.rules.js";
import { baseOf, type VoteCounts } from "./majority.rules.js";

/**
 * Returns the formula of a majority, without and with the numbers. y: votes for, n: votes against, a: abstentions,
 * P: eligible delegations present, M: members. `objections` is null if there are votes.
 */
export function formulaOf(
  majority: MajorityRule,
  counts: VoteCounts,
  objections: number | null,
): { readonly formula: string; readonly evaluated: string } {
  if (objections !== null)
    return { formula: "objections = 0", evaluated: `${objections} ${objections === 0 ? "=" : "≠"} 0` };
  const { numerator, denominator, strict } = majority;
  const { for: y, against: n } = counts.tally;
  const base = { CAST: "(y + n)", CAST_WITH_ABSTENTIONS: "(y + n + a)", PRESENT: "P", MEMBERS: "M" }[majority.base];
  const [left, right] = [denominator * y, numerator * baseOf(majority, counts)];
  const isReached = strict ? left > right : left >= right;
  const sign = strict ? (isReached ? ">" : "≤") : isReached ? "≥" : "<";
  return {
    formula: `${times(denominator)}y ${strict ? ">" : "≥"} ${times(numerator)}${base} and y > n`,
    evaluated: `${left} ${sign} ${right}; ${y} ${y > n ? ">" : "≤"} ${n}`,
  };
}

const times = (factor: number): string => (factor === 1 ? "" : `${factor}`);

/** Explains the rule of the quorum in English, with the resulting number. */
export function describeQuorumRule(rule: QuorumRule, base: number, required: number): string {
  const whom = rule.basis === "ACCREDITED" ? "accredited delegations" : "members";
  const share = `${rule.strict ? "more than" : "at least"} ${rule.numerator}/${rule.denominator} of ${base} ${whom}`;
  const measure = { PRESENCE: "", CAST: " votes for and against", CAST_WITH_ABSTENTIONS: " votes" }[rule.measure];
  return `${rule.number === null ? share : "a fixed number"}: ${required}${measure}`;
}
