import { describe, expect, it } from "@jest/globals";
import { BallotMode, Majority, TallyVisibility } from "../../src/domain/ballot/ballot.enums.js";
import { type RequestedTerms, resolveTerms } from "../../src/domain/ballot/ballot-terms.js";
import type { BodyRules, QuestionKind } from "../../src/domain/conference/rule-sets/rule-set.rules.js";
import { Refusal } from "../../src/platform/kernel/refusal.js";

const { CONSENSUS, RECORDED, ROLL_CALL, SECRET } = BallotMode;
const { SIMPLE, TWO_THIRDS, UNANIMITY } = Majority;

const rules: BodyRules = {
  mode: CONSENSUS,
  majority: TWO_THIRDS,
  tallyVisibility: TallyVisibility.TURNOUT,
  languageGate: false,
  modes: [CONSENSUS, RECORDED, ROLL_CALL],
  majorities: [Majority.CONSENSUS, SIMPLE, TWO_THIRDS],
  questions: { AMENDMENT: SIMPLE },
};

const resolve = (
  requested: RequestedTerms,
  kind: QuestionKind = "RECOMMENDATION",
  over: Partial<BodyRules> = {},
): string => {
  try {
    const { mode, majority } = resolveTerms({ ...rules, ...over }, requested, kind);
    return `${mode} ${majority}`;
  } catch (error) {
    if (!(error instanceof Refusal)) throw error;
    return (error.reason as { code: string }).code;
  }
};

describe("the terms of a ballot", () => {
  it.each<[string, RequestedTerms, QuestionKind, Partial<BodyRules>, string]>([
    ["no request: the default of the rule set", {}, "RECOMMENDATION", {}, "CONSENSUS CONSENSUS"],
    ["a recorded vote: the default majority of votes", { mode: RECORDED }, "RECOMMENDATION", {}, "RECORDED TWO_THIRDS"],
    ["an amendment: the majority for amendments", { mode: RECORDED }, "AMENDMENT", {}, "RECORDED SIMPLE"],
    ["a roll-call vote", { mode: ROLL_CALL, majority: SIMPLE }, "RECOMMENDATION", {}, "ROLL_CALL SIMPLE"],
    [
      "a majority that is not allowed",
      { mode: RECORDED, majority: UNANIMITY },
      "RECOMMENDATION",
      {},
      "RULE_SET_FORBIDS",
    ],
    ["a mode that is not allowed", { mode: SECRET }, "RECOMMENDATION", {}, "RULE_SET_FORBIDS"],
    ["a secret ballot if it is allowed", { mode: SECRET }, "RECOMMENDATION", { modes: [SECRET] }, "SECRET TWO_THIRDS"],
    ["consensus with another majority", { majority: SIMPLE }, "RECOMMENDATION", {}, "RULE_SET_FORBIDS"],
    ["votes by consensus", { mode: RECORDED, majority: Majority.CONSENSUS }, "RECOMMENDATION", {}, "RULE_SET_FORBIDS"],
    [
      "consensus if it is not among the majorities",
      {},
      "RECOMMENDATION",
      { majorities: [SIMPLE] },
      "CONSENSUS CONSENSUS",
    ],
    [
      "a vote at a round table that normally decides by consensus",
      { mode: RECORDED },
      "RECOMMENDATION",
      { majority: Majority.CONSENSUS },
      "RECORDED SIMPLE",
    ],
    [
      "a first delegation to call, without a roll-call vote",
      { mode: RECORDED, firstCalledId: "x" },
      "RECOMMENDATION",
      {},
      "INVALID_INPUT",
    ],
  ])("%s", (_title, requested, kind, over, expected) => {
    expect(resolve(requested, kind, over)).toBe(expected);
  });
});
