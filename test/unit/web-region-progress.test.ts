import { expect, it } from "@jest/globals";
import { type RegionFacts, regionProgress } from "../../clients/web/src/features/delegation/region-progress.js";

const AT_TEXT: RegionFacts = {
  state: "OPEN",
  isItemOver: false,
  isVoting: false,
  texts: [],
  hasPlan: true,
  plannedStep: "TEXT",
  isRanking: false,
};
const NO_PLAN = { hasPlan: false, plannedStep: null };
const [ADOPTED, PROPOSED] = [{ state: "ADOPTED" }, { state: "PROPOSED" }] as const;

it.each<[string, Partial<RegionFacts>, string | null]>([
  ["without a text yet", {}, "TEXT"],
  ["without its quorum", { state: "SCHEDULED" }, "TEXT"],
  [
    "with a text that was withdrawn, or forwarded in an earlier split",
    { texts: [{ state: "WITHDRAWN" }, { state: "FORWARDED" }] },
    "TEXT",
  ],
  ["with one text decided and one not", { texts: [ADOPTED, PROPOSED] }, "TEXT"],
  ["during a ballot", { isVoting: true, texts: [ADOPTED] }, "VOTE"],
  ["with all texts decided", { texts: [ADOPTED, { state: "NOT_ADOPTED" }] }, "DONE"],
  ["with a text decided before its priorities", { texts: [ADOPTED], plannedStep: "IDEAS" }, "IDEAS"],
  ["after the priorities of a plan without a text", { plannedStep: null }, "DONE"],
  ["with a text that its plan did not ask for", { plannedStep: null, texts: [PROPOSED] }, null],
  ["without a plan", NO_PLAN, null],
  ["without a plan, with its text decided", { ...NO_PLAN, texts: [ADOPTED] }, "DONE"],
  ["without a plan, ranking after its text", { ...NO_PLAN, texts: [ADOPTED], isRanking: true }, null],
  ["whose item is closed", { isItemOver: true }, "DONE"],
  ["that is closed", { state: "CLOSED" }, "DONE"],
  ["that is suspended", { state: "SUSPENDED" }, "PAUSED"],
])("finds the step of a region %s", (_, facts, expected) => {
  expect(regionProgress({ ...AT_TEXT, ...facts })).toBe(expected);
});
