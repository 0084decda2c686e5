import { expect, it } from "@jest/globals";
import { renderCsv } from "../../src/domain/documents/formats/render-csv.js";
import { directionRuns, isolate, isRightToLeft } from "../../src/domain/documents/text-direction.rules.js";
import { ar } from "../../src/domain/documents/wording.ar.js";
import { en } from "../../src/domain/documents/wording.en.js";
import { es } from "../../src/domain/documents/wording.es.js";
import { fr } from "../../src/domain/documents/wording.fr.js";

it.each([
  ["=1+1", "'=1+1"],
  ["+1", "'+1"],
  ["-1", "'-1"],
  ["@SUM(A1)", "'@SUM(A1)"],
  ["\u2066=1+1\u2069", "'=1+1"],
  ["a;=1+1", `"a;'=1+1"`],
  ["a\n=1+1", `"a\n'=1+1"`],
  ["a-b", "a-b"],
])("CSV writes %j as text", (text, cell) => {
  expect(renderCsv({ columns: ["text"], rows: [{ text }] }).toString()).toBe(`\ufefftext\r\n${cell}\r\n`);
});

it("the wording of documents has the same placeholders in all languages", () => {
  const placeholders = (messages: typeof en) =>
    Object.entries(messages).map(([key, text]) => [key, text.match(/\{.*?\}/g)?.sort()]);
  for (const messages of [ar, es, fr]) expect(placeholders(messages)).toEqual(placeholders(en));
});

it("a paragraph has the direction of its document unless it is not translated", () => {
  expect(isRightToLeft("I-24/7 شبكة", "ar")).toBe(true);
  expect(isRightToLeft("Not translated.", "ar")).toBe(false);
  expect(isRightToLeft(`${isolate("سمير", "en")} spoke.`, "en")).toBe(false);
});

it("a symbol in an Arabic sentence is one run from left to right, without the full stop", () => {
  expect(directionRuns(`سُحب ${isolate("15/R.1", "ar")}.`, true)).toEqual([
    { text: "سُحب \u200f", rightToLeft: true },
    { text: "\u200e15/R.1\u200e", rightToLeft: false },
    { text: "\u200f.", rightToLeft: true },
  ]);
});
