import type { MajorityFieldsFragment } from "../../api/generated/types.js";
import { t } from "../../messages/messages.js";
import { enumLabel } from "../forms/action.js";

const STANDARD = ["CONSENSUS", "SIMPLE", "TWO_THIRDS", "ABSOLUTE_OF_MEMBERS", "TWO_THIRDS_OF_MEMBERS", "UNANIMITY"];

/** Returns whether every rule set has this majority. Others are defined by the rule set of the conference. */
export const isStandardMajority = (name: string): boolean => STANDARD.includes(name);

/** Returns a majority in words. `rule` may be null for a standard majority and for a consensus. */
export function majorityLabel(name: string, rule: MajorityFieldsFragment | null | undefined): string {
  if (!rule || isStandardMajority(name)) return enumLabel("majority", name);
  const values = { share: `${rule.numerator}/${rule.denominator}`, base: enumLabel("majorityBase", rule.base) };
  return t(rule.isStrict ? "majority.moreThan" : "majority.atLeast", values);
}
