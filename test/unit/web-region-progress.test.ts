import { expect, it } from "@jest/globals";
import { type RegionFacts, regionProgress } from "../../clients/web/src/features/region-step/region-progress.js";

const AT_TEXT: RegionFacts = {
  state: "OPEN",
  isItemOver: false,
  isVoting: false,
  texts: [],
  hasPlan: true,
  plannedStep: "TEXT",
  ranking: { id: "2", isOpen: false },
};
const NO_PLAN = { hasPlan: false, plannedStep: null };
const text = (state: any, ballotId = "3") => ({ id: "0", state, ballots: [{ id: ballotId }] });
const [ADOPTED, PROPOSED] = [text("ADOPTED"), text("PROPOSED")];

it.each<[string, Partial<RegionFacts>, string | null]>([
  ["without a text yet", {}, "TEXT"],
  ["without its quorum", { state: "SCHEDULED" }, "TEXT"],
  [
    "with a text that was withdrawn, or forwarded in an earlier split",
    { texts: [text("WITHDRAWN"), text("FORWARDED")] },
    "TEXT",
  ],
  ["with a text that failed in an earlier split", { texts: [text("NOT_ADOPTED", "1")] }, "TEXT"],
  ["with a text that has failed", { texts: [text("NOT_ADOPTED")] }, "DONE"],
  ["with one text decided and one not", { texts: [ADOPTED, PROPOSED] }, "TEXT"],
  ["during a ballot", { isVoting: true, texts: [ADOPTED] }, "VOTE"],
  ["with all texts decided", { texts: [ADOPTED, text("NOT_ADOPTED")] }, "DONE"],
  ["with a text decided before its priorities", { texts: [ADOPTED], plannedStep: "IDEAS" }, "IDEAS"],
  ["after the priorities of a plan without a text", { plannedStep: null }, "DONE"],
  ["with a text that its plan did not ask for", { plannedStep: null, texts: [PROPOSED] }, null],
  ["without a plan", NO_PLAN, null],
  ["without a plan, with its text decided", { ...NO_PLAN, texts: [ADOPTED] }, "DONE"],
  [
    "without a plan, ranking after its text",
    { ...NO_PLAN, texts: [ADOPTED], ranking: { id: "4", isOpen: true } },
    null,
  ],
  ["whose item is closed", { isItemOver: true }, "DONE"],
  ["that is closed", { state: "CLOSED" }, "DONE"],
  ["that is suspended", { state: "SUSPENDED" }, "PAUSED"],
])("finds the step of a region %s", (_, facts, expected) => {
  expect(regionProgress({ ...AT_TEXT, ...facts })).toBe(expected);
});
