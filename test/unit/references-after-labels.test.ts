import { readFileSync } from "node:fs";
import { expect, it } from "@jest/globals";
import { readTranslation } from "../../src/domain/recommendation/reading/read-paragraphs.rules.js";
import { readText } from "../../src/domain/recommendation/reading/read-text.rules.js";
import { read } from "./read-text-file.js";

const LIST = "2. Requests:\n(1) a list:\n(a) of boats;\n(b) of nets;\n(2) forms;\n(3) a map.";
const reading = (text) => readText(text.replaceAll("\n", "\n\n"), { locale: "EN" });
const texts = (text) => reading(text).paragraphs.map((one) => one.text);

/** Returns the words of paragraph 1 as they are read, and the kinds of the notes on references. */
function cited(words, list = LIST) {
  const { paragraphs, notes } = reading(`1. Notes ${words};\n${list}`);
  const kinds = notes.map(({ kind }) => kind).filter((kind) => kind.startsWith("REFERENCE"));
  return [paragraphs[0]!.text.slice("Notes ".length, -1), ...new Set(kinds)];
}

it("gives a reference in a file the label of its item", async () => {
  const file = readFileSync(new URL("../inputs/other-bodies/figures-below-figures.docx", import.meta.url));
  const { lines, noted, text, corrections, paragraphs } = await read(file);
  expect(lines[2]).toBe("1. URGES Member States to use the forms named in subparagraph 2(b) below;");
  expect(lines.at(-1)).toBe("(b) to draw up forms for it.");
  expect(noted).toContain("REFERENCE_CHANGED 2(2)");
  expect(readText(text, { locale: "EN", corrections }).paragraphs).toEqual(paragraphs);
});

it.each([
  ["subparagraph\u00a02 (2)", "subparagraph\u00a02 (b)"],
  ["forms (see paragraph 2(1))", "forms (see paragraph 2(a))"],
  ["paragraph 2.2 of this resolution", "paragraph 2 (b) of this resolution"],
  ["paragraphs 2(1)(a) and (b), and (3)", "paragraphs 2(a)(i) and (ii), and (c)"],
  ["subparagraphs (1) to (3) below", "subparagraphs (a) to (c) below"],
  ["subparagraphs (1) and (2) of paragraph 2", "subparagraphs (a) and (b) of paragraph 2"],
  ["paragraph 2, subparagraph 2", "paragraph 2, subparagraph (b)"],
  ["paragraph 2(2) and Article 2(2) of the Charter", "paragraph 2(b) and Article 2(2) of the Charter"],
  ["paragraph 2(2) of rule 7 and paragraph 2(2) below", "paragraph 2(2) of rule 7 and paragraph 2(b) below"],
  ["rule 7, paragraph 2(2), and paragraph 2(2) below", "rule 7, paragraph 2(2), and paragraph 2(b) below"],
  ["le paragraphe 2.2) ci-dessous", "le paragraphe 2 b) ci-dessous"],
  ["les alinéas 1) à 3) du paragraphe 2 du dispositif", "les alinéas a) à c) du paragraphe 2 du dispositif"],
  ["el párrafo 2 2) de la presente resolución", "el párrafo 2 b) de la presente resolución"],
  ["الفقرتين الفرعيتين (١) و(٢) من الفقرة ٢ أدناه", "الفقرتين الفرعيتين (أ) و(ب) من الفقرة ٢ أدناه"],
])("rewrites “%s”", (typed, words) => expect(cited(typed)).toEqual([words, "REFERENCE_CHANGED"]));

it.each([
  "Article 2(2) of the Constitution",
  "paragraph 2(2) of resolution 7",
  "paragraphs 2(1) and (2), respectively, of this Convention",
  "subparagraph (2) of paragraph 2 of the annex to resolution 7",
  "paragraph 2, subparagraph (2), thereof",
  "its operative paragraph 2(2)",
  "le paragraphe 2 2) de la résolution 7",
  "el párrafo 2(2) del Convenio",
  "الفقرة 2(2) من الدستور",
  "paragraph 2(7)",
  "forms (see paragraph 2)",
])("leaves “%s”", (typed) => expect(cited(typed)).toEqual([typed]));

it.each([
  "resolution 7, which asks for forms in paragraph 2(2)",
  "HM5.3 and paragraph 2(2)",
  "the Harbour Pact (paragraph 2(2))",
  "paragraph 2(2) in resolution 7",
  "paragraph 2(2), second sentence, of the Charter",
  "paragraph 2(1) and paragraph 2(2) of the Pact",
  "the words “under paragraph 2(2) above”",
])("leaves “%s”, and asks to check it", (typed) => expect(cited(typed)).toEqual([typed, "REFERENCE_UNSURE"]));

it("leaves references in the preamble and below the name of a document", () => {
  const typed = `Recalling paragraph 2(2),\n1. Amends resolution 7:\n(1) to delete paragraph 2(2);\n${LIST}`;
  expect(
    texts(typed)
      .join()
      .match(/2\(.\)/g),
  ).toEqual(["2(2)", "2(2)"]);
});

it.each([
  ["2. Requests:\n(i) a list:\n(a) of boats;\n(ii) forms.", "2(i)(a)", "2(a)(i)"],
  ["2. Requests:\n(a) a list:\n(1) of boats;\n(2) of nets.", "2(a)(2)", "2(a)(ii)"],
  ["2. Requests:\n(A) a list;\n(B) forms.", "2(B)", "2(b)"],
  ["4. Requests:\n(1) a list;\n(3) forms.", "4(3)", "2(b)"],
  ["4. Requests:\n(a) a list;\n(c) forms.", "4(c)", "4(c)"],
  ["2. Requests:\n(1) a list;\n(2) forms.\n2. Urges:\n(1) care.", "2(1)", "2(1)"],
  [`${LIST}\nAnnex\nPlan\n1. Steps:\n(1) a count;\n(4) a map.`, "1(4) of the annex", "1(b) of the annex"],
])("follows the typed numbers of %j", (list, typed, words) => {
  expect(cited(`paragraph ${typed}`, list)[0]).toBe(`paragraph ${words}`);
});

it("takes an item without its paragraph from the nearest list", () => {
  const typed =
    "1. Urges:\n(1) care;\n(2) speed.\n2. Requests:\n(1) a list;\n(3) a map;\n(2) forms;\n(4) subparagraph (2).";
  expect(texts(typed).at(-1)).toBe("subparagraph (c).");
});

it.each(["\n", "\n\n"])("rewrites the references of a translation with %j between paragraphs", (gap) => {
  const original = reading("1. Notes it.\n2. Requests:\n(1) a list;\n(2) forms.").paragraphs;
  const typed = ["1. Note le paragraphe 2 2).", "2. Demande :", "1) une liste ;", "2) des formulaires."];
  expect(readTranslation(typed.join(gap), original)[0]).toBe("Note le paragraphe 2 b).");
});

it.each([
  ["clause 2(2) of the Charter"],
  ["clause 2.1 of the Contract"],
  ["par. 2(2) of the Charter"],
  ["numeral 2(2) of the Charter"],
  ["la clause 2.1 du contrat"],
  ["le para. 2(2) du contrat"],
  ["el par. 2(2) del contrato"],
  ["clause 2.1 below", "clause 2 (a) below"],
  ["par. 2.1 below", "par. 2 (a) below"],
  ["clause 2.1", "clause 2 (a)"],
  ["clauses 2(1) and (2)", "clauses 2(a) and (b)"],
  ["la clause 2.1 ci-dessous", "la clause 2 a) ci-dessous"],
])("reads a word of several languages in that of its sentence: %s", (typed, words = typed) => {
  expect(cited(typed)).toEqual(words === typed ? [typed] : [words, "REFERENCE_CHANGED"]);
});

it.each([
  ["paragraph 2(1), 2.3 million boats", "paragraph 2(a), 2.3 million boats", false],
  ["in this paragraph 2.3 million boats", "in this paragraph 2.3 million boats", false],
  ["paragraphs 2(1) and 2.3", "paragraphs 2(a) and 2.3", true],
  ["paragraph 2.1, 2.3 tonnes", "paragraph 2 (a), 2.3 tonnes", true],
  ["paragraphs 2.1 and 2.2 to 2.3 tonnes", "paragraphs 2 (a) and 2 (b) to 2.3 tonnes", true],
  ["subparagraph (1), 3 boats", "subparagraph (a), 3 boats", true],
  ["(1) all in paragraph 2(1) and (2) the map", "(1) all in paragraph 2(a) and (2) the map", true],
  ["paragraphs 2(1) and 2.3 of the Charter", "paragraphs 2(1) and 2.3 of the Charter", false],
  ["that paragraphs 2.1 and 2.3 apply", "that paragraphs 2 (a) and 2 (c) apply", false],
  ["paragraph 2(1), paragraph 2(2)", "paragraph 2(a), paragraph 2(b)", false],
  ["WHO forms, as set out in subparagraph 2(2)", "WHO forms, as set out in subparagraph 2(b)", false],
])("changes only the references of “%s”", (typed, words, isUnsure) => {
  const [read, ...kinds] = cited(typed);
  expect([read, kinds.includes("REFERENCE_UNSURE")]).toEqual([words, isUnsure]);
});

it.each([
  "MARPOL paragraph 2(2)",
  "MARPOL’s operative paragraph 2(2)",
  "it. MARPOL paragraph 2(2) applies",
  "it. Marpol paragraph 2(2) applies",
  "Agenda 21 paragraph 2.2",
  "Vision 2030 paragraph 2, subparagraph (2)",
  "the Fisheries Act 1996, section 4, subparagraph (2)",
  "the Fisheries Act as amended in subparagraph (2)",
  "paragraph 2(2) in MARPOL",
  "paragraph 2(2) du contrat",
  "la ley de pesca, apartado 2)",
  "ماربول، الفقرة 2(2)",
])("leaves “%s” beside a name, and asks to check it", (typed) => {
  expect(cited(typed)).toEqual([typed, "REFERENCE_UNSURE"]);
});

it.each(["MARPOL paragraphe 2 2)", "Action 21 paragraphe 2.2", "la loi sur la pêche de 1996, section 4, alinéa 2)"])(
  "leaves “%s” in a translation",
  (words) => {
    const original = reading("1. Notes it.\n2. Requests:\n(1) a list;\n(2) forms.").paragraphs;
    const typed = [`1. Note ${words}.`, "2. Demande :", "1) une liste ;", "2) des formulaires."];
    expect(readTranslation(typed.join("\n"), original)[0]).toBe(`Note ${words}.`);
  },
);

it("leaves references in the paragraphs that follow the name of a document", () => {
  const later = "3. Amends the Charter.\n4. Deletes paragraph 2(1).\n5. Deletes paragraph 2(2).\n6. Urges care.";
  const typed = `1. Notes it.\n${LIST}\n${later}\n7. Asks for the map in subparagraph 2(3).`;
  expect(
    texts(typed)
      .join()
      .match(/2\(.\)/g),
  ).toEqual(["2(1)", "2(2)", "2(c)"]);
});
