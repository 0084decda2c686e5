import { describe, expect, it } from "@jest/globals";
import { findReferences } from "../../src/domain/recommendation/references/find-references.rules.js";
import { mergedReferences } from "../../src/domain/forwarding/merged-references.rules.js";
import {
  bindingsOf,
  carryReferences,
  renumber,
  shiftedReferences,
} from "../../src/domain/recommendation/references/references.rules.js";

const cited = (locale, text) => findReferences(text, locale).map(({ start, end }) => text.slice(start, end));

describe("finding references", () => {
  it.each([
    ["EN", "the body in paragraph 2 above", ["2"]],
    ["EN", "Paragraphs 2, 3 and 5 (a) (ii) below", ["2", "3", "5 (a) (ii)"]],
    ["EN", "paragraphs 2 to 4 of the present resolution", ["2", "4"]],
    ["EN", "operative paragraph 3(b) and (c), paras. 6-7", ["3(b)", "(c)", "6", "7"]],
    ["EN", "subparagraph (a) of paragraph 2 of annex II", ["(a)", "2", "II"]],
    ["EN", "section III, and annex I to the present resolution", ["III", "I"]],
    ["EN", "the body in paragraph 2 to report, paragraph 3, 30 days before", ["2", "3"]],
    ["EN", "paragraph 2 of resolution 70/1, article 5, paragraph 3, its paragraph 4, paragraph 5 thereof", []],
    ["EN", "subparagraph (a) of paragraph 2 of the Charter, annex II to the Convention, paragraph 2.1", []],
    ["FR", "l’organe visé au paragraphe 2 de lui faire rapport", ["2"]],
    [
      "FR",
      "aux paragraphes\u00a02 a) et 3 ci-dessus, à l’alinéa b) du paragraphe 4 du dispositif",
      ["2 a)", "3", "b)", "4"],
    ],
    ["FR", "au paragraphe 2 de la présente résolution et à l’annexe II", ["2", "II"]],
    ["FR", "au paragraphe 2 de la résolution 70/1, au paragraphe 3 de l’article 5, son paragraphe 4", []],
    ["ES", "los párrafos 2 y 3 supra, el apartado b) del párrafo 4 de la presente resolución", ["2", "3", "b)", "4"]],
    ["ES", "el párrafo 2 de la resolución 70/1, el párrafo 3 del artículo 5, el anexo I del informe", []],
    ["AR", "الهيئة المذكورة في الفقرة 2 أعلاه والفقرتين ٣ و٤ (ب) من هذا القرار", ["2", "٣", "٤ (ب)"]],
    ["AR", "الفقرة الفرعية (أ) من الفقرة 2 والمرفق الثاني", ["(أ)", "2", "الثاني"]],
    ["AR", "الفقرة 2 من القرار 70/1 والفقرة 3 من المادة 5", []],
  ])("in %s: %s", (locale, text, expected) => expect(cited(locale, text)).toEqual(expected));
});

const LEVELS = { p: "PARAGRAPH", a: "SUBPARAGRAPH", i: "SUB_SUBPARAGRAPH", H: "HEADING", X: "ANNEX" };
/** The first letter of an id is the level. The paragraph "pZ" has the words. */
const textOf = (ids, words) =>
  ids.split(" ").map((id) => ({ id, kind: "OPERATIVE", level: LEVELS[id[0]], text: id[1] === "Z" ? words : "x" }));

/** Returns the words with all corrections, and the references that are broken. */
function afterChange(locale, words, before, after, newWords = words) {
  const paragraphs = textOf(after, newWords);
  const meant = carryReferences(
    bindingsOf({ paragraphs: textOf(before, words), locale, meant: [] }),
    paragraphs,
    locale,
  );
  const shifted = shiftedReferences({ paragraphs, locale, meant });
  const broken = shifted.filter(({ ordinals }) => !ordinals).map(({ reference: r }) => newWords.slice(r.start, r.end));
  const corrections = shifted.filter(({ ordinals }) => ordinals).map((one) => [one.reference, one.ordinals]);
  return [renumber(newWords, corrections), ...broken];
}

describe("a change of the text", () => {
  it.each([
    ["EN", "paragraphs 2 and 3", "p1 p2 p3 pZ", "p2 p3 pZ", ["paragraphs 1 and 2"]],
    ["EN", "paragraphs 1 and 3", "p1 p2 p3 pZ", "p2 p3 pZ", ["paragraphs 1 and 2", "1"]],
    ["EN", "paragraph 1", "p1 p2 pZ", "p1 pZ", ["paragraph 1"]],
    ["EN", "paragraph 2(b) and (c)", "p1 p2 a1 a2 a3 pZ", "p2 a2 a3 pZ", ["paragraph 1(a) and (b)"]],
    ["EN", "paragraph 2 (a) and (b)", "p1 p2 a1 a2 pZ", "p2 a1 a2 pZ", ["paragraph 1 (a) and (b)"]],
    ["EN", "subparagraph (a) above", "p1 p2 a1 aZ", "p2 a0 a1 aZ", ["subparagraph (b) above"]],
    ["EN", "paragraph 1 (a) (ii)", "p1 a1 i1 i2 pZ", "p1 a1 i2 pZ", ["paragraph 1 (a) (i)"]],
    ["EN", "paragraph 2 of annex II", "pZ X1 X2 p1 p2", "pZ X2 p2", ["paragraph 1 of annex I"]],
    ["EN", "paragraph 2", "p1 p2 X1 p3 p4 pZ", "p2 X1 p3 p4 pZ", ["paragraph 2"]],
    [
      "EN",
      "paragraph 2 of the present resolution",
      "p1 p2 X1 pZ",
      "p2 X1 pZ",
      ["paragraph 1 of the present resolution"],
    ],
    ["EN", "section II", "H1 p1 H2 pZ", "p1 H2 pZ", ["section I"]],
    ["FR", "l’alinéa b) du paragraphe 2", "p1 p2 a1 a2 pZ", "p2 a2 pZ", ["l’alinéa a) du paragraphe 1"]],
    ["ES", "los párrafos 1 a 3", "p1 p2 p3 pZ", "p1 p3 pZ", ["los párrafos 1 a 2"]],
    ["AR", "الفقرة ٢ (ب) والمرفق الثاني", "p1 p2 a1 a2 pZ X1 X2", "p2 a2 pZ X2", ["الفقرة ١ (أ) والمرفق الأول"]],
  ])("in %s, turns “%s” in %s into %s", (locale, words, before, after, expected) => {
    expect(afterChange(locale, words, before, after)).toEqual(expected);
  });

  it("reports nothing if the author has renumbered the references, too", () => {
    const result = afterChange("EN", "paragraphs 2 and 3", "p1 p2 p3 pZ", "p2 p3 pZ", "paragraphs 1 and 2");
    expect(result).toEqual(["paragraphs 1 and 2"]);
  });

  it("follows a reference in a paragraph that is reworded", () => {
    const result = afterChange("EN", "paragraph 3", "p1 p2 p3 pZ", "p2 p3 pZ", "paragraph 1, and paragraph 3");
    expect(result).toEqual(["paragraph 1, and paragraph 2"]);
  });
});

it("keeps what references meant in the texts that are merged", () => {
  const sourceOf = (versionId, words) => {
    const paragraphs = textOf("p1 p2 pZ", words).map((one) => ({ ...one, texts: new Map([["EN", one.text]]) }));
    return { versionId, locale: "EN", meantTargets: [], paragraphs };
  };
  const [first, second] = [sourceOf("A", "paragraph 2"), sourceOf("B", "paragraphs 1 and 2")];
  const paragraphs = [first, second]
    .flatMap((source) =>
      source.paragraphs.map((one) => ({
        ...one,
        id: source.versionId + one.id,
        origins: [{ source, paragraph: one }],
      })),
    )
    .filter(({ id }) => id !== "Bp1");
  const shifted = shiftedReferences({ paragraphs, locale: "EN", meant: mergedReferences(paragraphs, "EN") });
  expect(shifted.map(({ paragraphId, ordinals }) => [paragraphId, ordinals])).toEqual([
    ["BpZ", null],
    ["BpZ", [4]],
  ]);
});

it("follows only a few links of a chain of references", () => {
  const words = `${"paragraph 2 of ".repeat(10_000)}paragraph 2`;
  const lengthOf = (reference) => (reference ? 1 + lengthOf(reference.context) : 0);
  expect(Math.max(...findReferences(words, "EN").map(lengthOf))).toBe(4);
});
