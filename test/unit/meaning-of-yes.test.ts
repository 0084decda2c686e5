import { expect, it } from "@jest/globals";
import { meaningOfYes } from "../../src/domain/ballot/opening/meaning-of-yes.rules.js";

it.each([
  ["RECORDED", /^Yes sets the text aside/],
  ["CONSENSUS", /^Without an objection, the text is set aside/],
])("says what a motion to take no action does in the mode %s", (mode, sentence) => {
  expect(meaningOfYes({ question: "", amendmentId: null, motionKind: "NO_ACTION", mode }, "EN")).toMatch(sentence);
});
