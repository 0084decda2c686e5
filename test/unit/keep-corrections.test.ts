import { expect, it } from "@jest/globals";
import { keepCorrections } from "../../src/domain/recommendation/amendments/adoption/keep-corrections.rules.js";
import { undoAdoption } from "../../src/domain/recommendation/amendments/adoption/undo-adoption.rules.js";
import { ParagraphKind, ParagraphLevel } from "../../src/domain/recommendation/paragraphs/paragraph.enums.js";
import type { Paragraph } from "../../src/domain/recommendation/paragraphs.rules.js";

const textOf = (words: string): Paragraph[] =>
  words.split("|").map((text, index) => ({
    id: `p${index}`,
    kind: ParagraphKind.OPERATIVE,
    level: ParagraphLevel.PARAGRAPH,
    place: [index + 1],
    text,
  }));

/** Each text has its paragraphs between bars. The last paragraph of `adopted` is corrected. */
function undo(original: string, adopted: string, corrected: string, splitIds: string[] = []): string {
  const [before, after, now] = [textOf(original), textOf(adopted), textOf(corrected)];
  const corrections = [{ before: after.at(-1)!, after: now.at(-1)! }];
  const { paragraphs, obstacle } = undoAdoption(
    keepCorrections({ before, after, now }, corrections, new Set(splitIds)),
  );
  return obstacle ?? paragraphs.map(({ text }) => text).join("|");
}

it.each([
  [
    "beside the adopted word",
    "Asks for six reprots.",
    "Asks for ten reprots.",
    "Asks for ten reports.",
    "Asks for six reports.",
  ],
  [
    "in the adopted word",
    "Asks for six reports.",
    "Asks for tne reports.",
    "Asks for ten reports.",
    "Asks for six reports.",
  ],
  ["in both", "Akss for six reports.", "Akss for tne reports.", "Asks for ten reports.", "Asks for six reports."],
  ["after adopted words", "Asks.", "Asks. Insists", "Asks. Insists.", "Asks."],
  ["beside deleted words", "Asks for all reprots.", "Asks for reprots.", "Asks for reports.", "Asks for all reports."],
  ["in an added paragraph", "Asks.", "Asks.|Insists.", "Asks.|Insists;", "Asks."],
  ["that brings the former word back", "Asks for six.", "Asks for ten.", "Asks for six.", "Asks for six."],
])("undoes an adoption after a correction %s", (_, original, adopted, corrected, expected) => {
  expect(undo(original, adopted, corrected)).toBe(expected);
});

it("keeps a correction in the second part of a paragraph that becomes whole again", () => {
  const split = "Asks for reports.|Insists on thier review.";
  expect(undo("Asks for reports. Insists on thier review.", split, split.replace("thier", "their"), ["p0"])).toBe(
    "Asks for reports. Insists on their review.",
  );
});

it("still refuses if something else has changed the paragraph too", () => {
  const [before, after, corrected, now] = ["Six reprots.", "Ten reprots.", "Ten reports.", "Ten short reports."].map(
    textOf,
  );
  const history = { before: before!, after: after!, now: now! };
  const kept = keepCorrections(history, [{ before: after![0]!, after: corrected![0]! }], new Set());
  expect(undoAdoption(kept).obstacle).toMatch(/has changed operative paragraph 1 again/);
});
