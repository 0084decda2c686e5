import { expect, it } from "@jest/globals";
import { timeOfResult } from "../../clients/web/src/features/notices/notice-list.js";

const at = (seconds: number): string => new Date(seconds * 1000).toISOString();

it.each([
  ["no ballot", undefined, 0],
  ["an open ballot", { closedAt: null, declaredAt: null }, 0],
  ["a ballot that has just closed", { closedAt: at(95), declaredAt: null }, 15_000],
  ["a result that the chair keeps back", { closedAt: at(10), declaredAt: null }, 0],
  ["a result that was just announced", { closedAt: at(10), declaredAt: at(99) }, 19_000],
  ["an old result", { closedAt: at(10), declaredAt: at(80) }, 0],
])("the time that a notice waits for %s", (_, ballot, milliseconds) => {
  expect(timeOfResult(ballot, 100_000)).toBe(milliseconds);
});
