import { readFileSync } from "node:fs";
import { expect, it } from "@jest/globals";
import { textActivities } from "../../clients/rehearsal/demo/delegations-text.js";

const parts = JSON.parse(readFileSync("data/demo/live-meeting.json", "utf8")).parts;
const RANKED = { isOpen: true, ranking: { isOpen: false }, plan: { textMinutes: 1 }, plannedStep: "TEXT", topics: [] };

it.each([
  ["after the priorities", true, {}],
  ["in a second split, which begins with ideas again and keeps the ranking", true, { plannedStep: "IDEAS" }],
  ["after a breakout without a ranking", true, { isOpen: false, ranking: null }],
  ["before the ranking", false, { ranking: null, plannedStep: "IDEAS" }],
  ["during the ranking", false, { ranking: { isOpen: true }, plannedStep: "PRIORITIES" }],
  ["with a plan that has no text", false, { plan: { textMinutes: null }, plannedStep: null }],
])("a region of the demo proposes its text %s: %s", (_when, isProposed, breakout) => {
  const item = { id: "item", breakout: { ...RANKED, ...breakout }, recommendations: [], regionalItems: [] };
  const scene: any = { item, parts, part: parts[0], locale: "EN", cast: [{ delegationId: "ZM" }] };
  const { actions } = textActivities(scene).find(({ name }) => name === "proposal")!;
  expect(actions).toHaveLength(isProposed ? 1 : 0);
});
