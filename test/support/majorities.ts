import {
  MAJORITY_BASES,
  majorityNamed,
  type MajorityRule,
  STANDARD_MAJORITIES,
} from "../../src/domain/conference/rule-sets/rule-set.rules.js";
import fc from "./fast-check.js";

/** Returns a standard majority. */
export const standard = (name: string): MajorityRule => majorityNamed({ majorities: [] }, name);

/** Returns a majority that a rule set defines, such as `defined(3, 5, "CAST")` for at least three fifths. */
export const defined = (
  numerator: number,
  denominator: number,
  base: MajorityRule["base"],
  strict = false,
): MajorityRule => ({ name: "DEFINED", numerator, denominator, base, strict });

/** Standard majorities and random fractions of every base. */
export const anyMajority: fc.Arbitrary<MajorityRule> = fc.oneof(
  fc.constantFrom(...STANDARD_MAJORITIES),
  fc
    .record({
      denominator: fc.integer({ min: 2, max: 12 }),
      part: fc.nat(11),
      base: fc.constantFrom(...MAJORITY_BASES),
      strict: fc.boolean(),
    })
    .map(({ denominator, part, base, strict }) => defined(1 + (part % (denominator - 1)), denominator, base, strict)),
);
