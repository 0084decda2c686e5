import { expect, it } from "@jest/globals";
import {
  correctionsIn,
  draftOf,
  followEdit,
  withCorrections,
} from "../../clients/web/src/features/reading/corrections.js";
import { compare } from "../../clients/web/src/parts/text/compare.js";

const TEXT = "One\nTwo\nThree";

it.each([
  ["a line is added above", "Zero\nOne\nTwo\nThree", [3]],
  ["a line is added below", "One\nTwo\n\nThree", [2]],
  ["its line is changed", "One\nTwo more\nThree", [2]],
  ["its line is divided", "One\nT\nwo\nThree", [2, 3]],
  ["its line is moved", "Two\nThree\nOne", [1]],
  ["its line is deleted", "One\nThree", []],
  ["another text is pasted", "Four\nFive\nSix", []],
])("a correction of the second line follows if %s", (_, after, lines) => {
  expect(followEdit([{ line: 2, level: "HEADING" }], TEXT, after)).toEqual(
    lines.map((line) => ({ line, level: "HEADING" })),
  );
});

it("does not bring back an overruled kind when a level is corrected", () => {
  const kinds = [
    { line: 3, kind: "PREAMBULAR" },
    { line: 2, kind: "OPERATIVE" },
  ] as const;
  expect(withCorrections(kinds, [{ line: 3, level: "SUBPARAGRAPH" }]).at(-1)).toEqual(kinds[1]);
  expect(withCorrections(kinds, [kinds[0]]).at(-1)).toEqual(kinds[0]);
});

it("leaves out no words that the author has not chosen", () => {
  const omitted = [{ line: 2, isOmitted: true }];
  expect(followEdit(omitted, TEXT, "One\nTwo more\nThree")).toEqual([]);
  expect(correctionsIn(draftOf(omitted, TEXT), TEXT)).toEqual(omitted);
  expect(correctionsIn(draftOf(omitted, TEXT), "One\nAnother\nThree")).toEqual([]);
});

it("marks only the differences that a reader sees, and a rewritten passage as one", () => {
  const changes = (before: string, after: string) =>
    compare(before, after).flatMap(({ op, text }) => (op === "EQUAL" ? [] : [text]));
  expect(changes("the secre\u00adtariat\u200b in\u00a0six days", "the secretariat in three days")).toEqual([
    "six",
    "three",
  ]);
  const [old, now] = ["a ".repeat(500).trim(), "b ".repeat(500).trim()];
  expect(changes(`Start ${old} end`, `Start ${now} end`)).toEqual([old, now]);
});
