import { describe, expect, it } from "@jest/globals";
import { editsBetween, keepTypography } from "../../src/domain/recommendation/amendments/word-edits.rules.js";
import { ParagraphKind, ParagraphLevel } from "../../src/domain/recommendation/paragraphs/paragraph.enums.js";
import { matchParagraphs, newParagraphs } from "../../src/domain/recommendation/paragraphs.rules.js";
import { compareVersions } from "../../src/domain/recommendation/versions/version-diff.rules.js";
import { diffWords } from "../../src/domain/recommendation/word-diff.rules.js";
import { normalizeText, textProblem } from "../../src/platform/kernel/text.js";

const contents = (texts: readonly string[]) =>
  texts.map((text) => ({ kind: ParagraphKind.OPERATIVE, level: ParagraphLevel.PARAGRAPH, text }));
const stored = (texts: readonly string[]) => {
  let count = 0;
  return newParagraphs(contents(texts), () => String(count++));
};

describe("cleaning", () => {
  it.each([
    ["\ufeffsecre\u00adta\u001friat\u200b of\u2060 all", "secretariat of all"],
    ["secre\u00ad\r\ntariat", "secretariat"],
    ["one\vtwo\fthree\u2028four\u2029five", "one\ntwo\nthree\nfour\n\nfive"],
    ["sub\u001eregional", "sub\u2011regional"],
    ["\uf0b7\tone\n  \uf0d8 two", "•\tone\n  • two"],
    ["e\ufb03cient \ufefb", "efficient لا"],
    ["\u202bيحث\u202c \u2067الدول\u2069", "يحث الدول"],
    ["e\u200b\u0301", "é"],
  ])("turns %j into %j", (typed, clean) => {
    expect([normalizeText(typed), normalizeText(clean), textProblem(clean, 100)]).toEqual([clean, clean, null]);
  });

  it.each(["👩🏽‍⚖️ 🏴\u{e0067}\u{e0062}\u{e007f}", "می\u200cخواهم \u200f(أ)\u061c هـ ﷺ", "10\u202f000\u00a0%"])(
    "keeps %j",
    (text) => {
      expect(normalizeText(text)).toBe(text);
    },
  );
});

describe.each([
  "Urges the secre\u00adtariat to act within six months;",
  "Urges the\u200b secre\u200btariat\u00ad to act within six months;\u200f",
  "Urges \u2060 the secre\ufefftariat to\u00a0act within six months;",
])("the stored text %j", (before) => {
  const after = "Urges the secretariat to act within three months;";

  it("differs from an amendment and from a revision only in what a reader sees", () => {
    const edits = editsBetween(before, keepTypography(before, after), 1);
    expect(edits.map(({ from, to, text }) => [before.slice(from, to), text])).toEqual([["six", "three"]]);
    expect(diffWords(before, after).flatMap(({ op, text }) => (op === "EQUAL" ? [] : [text]))).toEqual([
      "six",
      "three",
    ]);
  });

  it("is unchanged if it comes back cleaned", () => {
    const old = stored([before]);
    expect(matchParagraphs(old, contents([normalizeText(before)]), () => "new")).toEqual(old);
    const retyped = matchParagraphs(old, contents([after.replace("three", "six")]), () => "new");
    expect(compareVersions(old, retyped).map(({ change }) => change)).toEqual(["UNCHANGED"]);
  });
});

it("keeps the ids of 1,000 paragraphs that are all changed and reordered", () => {
  const texts = Array.from({ length: 1_000 }, (_, index) => `Urges the members of group g${index} to report on time;`);
  const revised = texts.map((text) => text.replace("on time", "early")).reverse();
  const ids = matchParagraphs(stored(texts), contents(revised), () => "new").map(({ id }) => Number(id));
  expect(ids).toEqual([...texts.keys()].reverse());
});
