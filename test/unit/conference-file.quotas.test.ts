import { expect, it } from "@jest/globals";
import { checkQuotas } from "../../src/domain/conference-import/file/quotas.rules.js";
import { Findings } from "../../src/domain/conference/checks/problem.rules.js";
import { exampleWith, inEnglish, problemsOf } from "./conference-file.example.js";

/** Returns lists of 50 that have `total` items together. */
const listsOf = (total: number, item: object) =>
  Array.from({ length: Math.ceil(total / 50) }, (_, index) => Array(Math.min(50, total - 50 * index)).fill(item));

it.each([
  [500, []],
  [501, [{ pointer: "/roundTables/0/agenda", message: "A round table can have 500 texts.", kind: "OUT_OF_RANGE" }]],
])("a conference file counts %i texts over all items of a round table", (total, problems) => {
  const text = { title: "A text", texts: { en: "Urges." }, proposedBy: "at" };
  const agenda = listsOf(total, text).map((recommendations) => ({
    title: "An item",
    kind: "DECISION",
    recommendations,
  }));
  const found = problemsOf(exampleWith(["/roundTables/0/agenda", agenda]));
  expect(found.filter(({ pointer }) => pointer === "/roundTables/0/agenda")).toEqual(problems);
});

it.each([
  [8_000, []],
  [8_001, [{ pointer: "/delegations", message: "A conference can have 8000 delegates.", kind: "OUT_OF_RANGE" }]],
])("a conference file counts %i delegates over all delegations", (total, problems) => {
  const found = new Findings();
  checkQuotas(found, { delegations: listsOf(total, {}).map((delegates) => ({ delegates })) } as never);
  expect(found.report().map(inEnglish)).toEqual(problems);
});
