import { expect, it } from "@jest/globals";
import { statesBefore } from "../../src/domain/recommendation/recommendation.rules.js";

it.each([
  ["DRAFT", []],
  ["PROPOSED", ["DRAFT", "WITHDRAWN"]],
  ["UNDER_CONSIDERATION", ["PROPOSED", "WITHDRAWN", "ADOPTED", "NOT_ADOPTED", "DEFERRED"]],
  ["ADOPTED", ["UNDER_CONSIDERATION"]],
  ["NOT_ADOPTED", ["UNDER_CONSIDERATION"]],
  ["DEFERRED", ["UNDER_CONSIDERATION"]],
  ["WITHDRAWN", ["DRAFT", "PROPOSED", "UNDER_CONSIDERATION"]],
  ["FORWARDED", ["ADOPTED"]],
  ["MERGED", ["PROPOSED", "UNDER_CONSIDERATION"]],
] as const)("a recommendation can stay %s, and becomes it only from %j", (state, earlier) => {
  expect(statesBefore(state).sort()).toEqual([state, ...earlier].sort());
});
