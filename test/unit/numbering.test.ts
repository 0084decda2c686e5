import { describe, expect, it } from "@jest/globals";
import { paragraphNumbers } from "../../src/domain/recommendation/numbering.rules.js";
import { ParagraphLevel } from "../../src/domain/recommendation/paragraphs/paragraph.enums.js";
import { paragraphName } from "../../src/domain/recommendation/paragraphs/paragraph-name.rules.js";
import { paragraphsHash } from "../../src/domain/recommendation/paragraphs.rules.js";
import { paragraphLabels } from "../../src/domain/recommendation/reading/printed-label.rules.js";
import { parentIndexes, structureProblem, withDescendants } from "../../src/domain/recommendation/structure.rules.js";
import fc from "../support/fast-check.js";

const LEVELS = { p: "PARAGRAPH", a: "SUBPARAGRAPH", i: "SUB_SUBPARAGRAPH", u: "UNNUMBERED", H: "HEADING", X: "ANNEX" };
/** One letter for each paragraph; the preamble stands before the bar. */
const outline = (letters) =>
  letters
    .split("|")
    .flatMap((part, side) => [...part].map((one) => ({ kind: side ? "OPERATIVE" : "PREAMBULAR", level: LEVELS[one] })))
    .map((row, index) => ({ ...row, id: String(index) }));
const TEXT = outline("pa|HpaaiiHpXuapXp");

describe("numbering", () => {
  it.each([
    ["EN", "_,(a),I.,1.,(a),(b),(i),(ii),II.,2.,Annex I,_,(a),1.,Annex II,1."],
    ["FR", "_,a),I.,1.,a),b),i),ii),II.,2.,Annexe I,_,a),1.,Annexe II,1."],
    ["ES", "_,a),I.,1.,a),b),i),ii),II.,2.,Anexo I,_,a),1.,Anexo II,1."],
    ["AR", "_,(أ),أولا -,1 -,(أ),(ب),’1‘,’2‘,ثانيا -,2 -,المرفق الأول,_,(أ),1 -,المرفق الثاني,1 -"],
  ])("follows the style of %s", (locale, labels) => {
    expect(paragraphLabels(TEXT, locale).map((one) => one ?? "_")).toEqual(labels.split(","));
  });

  it("gives citations that are the same in all languages", () => {
    const numbers = "_,_,_,1,1 (a),1 (b),1 (b) (i),1 (b) (ii),_,2,_,_,_,I/1,_,II/1";
    expect(paragraphNumbers(TEXT).map((one) => one ?? "_")).toEqual(numbers.split(","));
  });

  it("does not number a single annex, and doubles letters after z", () => {
    expect(paragraphLabels(outline("|pX"), "EN")).toEqual(["1.", "Annex"]);
    expect(paragraphLabels(outline(`|p${"a".repeat(28)}`), "EN").slice(-3)).toEqual(["(z)", "(aa)", "(bb)"]);
  });

  it("never repeats a number, nor a label among the parts of one paragraph", async () => {
    const letters = fc.array(fc.constantFrom(..."paaaaaiiiuHX"), { maxLength: 120, size: "max" });
    const property = fc.property(letters, fc.constantFrom("EN", "FR", "ES", "AR"), (list, locale) => {
      const text = outline(`|${list.join("")}`);
      const numbers = paragraphNumbers(text).filter(Boolean);
      expect(new Set(numbers).size).toBe(numbers.length);
      const parents = parentIndexes(text);
      const labels = paragraphLabels(text, locale).flatMap((label, at) =>
        label ? `${parents[at]} ${text[at].level} ${label}` : [],
      );
      expect(new Set(labels).size).toBe(labels.length);
    });
    await fc.assert(property, { numRuns: 300 });
  });

  it("names paragraphs in messages", () => {
    expect(["0", "1", "2", "6", "11", "12", "14"].map((id) => paragraphName(TEXT, id))).toEqual([
      "preambular paragraph 1",
      "preambular paragraph 1 (a)",
      "heading I",
      "operative paragraph 1 (b) (i)",
      "unnumbered paragraph 1",
      "unnumbered paragraph 1 (a)",
      "Annex II",
    ]);
  });
});

describe("structure", () => {
  it("finds what belongs to a paragraph or an annex", () => {
    const ids = (id) => withDescendants(TEXT, id).map((one) => Number(one.id));
    expect([ids("0"), ids("2"), ids("3"), ids("10")]).toEqual([[0, 1], [2], [3, 4, 5, 6, 7], [10, 11, 12, 13]]);
  });

  it.each(["p|a", "|Ha", "|Xa", "|pi", "X|p"])("refuses the outline %s", (letters) => {
    expect(structureProblem(outline(letters))).toMatch(/^Paragraph \d of 2 /);
  });

  it("accepts a full outline", () => expect(structureProblem(TEXT)).toBeNull());

  it("keeps the hash of a text without levels, and changes it with a level", () => {
    const hashWith = (level) => paragraphsHash([{ kind: "OPERATIVE", level, text: "Urges" }]);
    expect(hashWith(ParagraphLevel.PARAGRAPH)).toBe("7591229a7f8ee5d15967128fe3a7e954a6547c23d5d23510fc81a3ad3f9ee006");
    expect(hashWith(ParagraphLevel.HEADING)).not.toBe(hashWith(ParagraphLevel.PARAGRAPH));
  });
});
