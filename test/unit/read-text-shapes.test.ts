import { readFileSync } from "node:fs";
import { describe, expect, it } from "@jest/globals";
import { readFileText } from "../../src/domain/conference-import/file/read-file-text.rules.js";
import { joinText } from "../../src/domain/recommendation/paragraphs.rules.js";
import { readTranslation } from "../../src/domain/recommendation/reading/read-paragraphs.rules.js";
import { type ReadingOptions, readText, readWording } from "../../src/domain/recommendation/reading/read-text.rules.js";
import { RESOLUTIONS, typed, wrap } from "./resolutions.example.js";

const input = (name: string): string => readFileSync(`test/inputs/${name}.txt`, "utf8");
const read = (text: string, options: Partial<ReadingOptions> = {}) => readText(text, { locale: "EN", ...options });
const texts = (text: string, options?: Partial<ReadingOptions>): string[] =>
  read(text, options).paragraphs.map((one) => one.text);
/** "P" marks the preamble, "-" an operative paragraph without a label, and "+" each further line. */
const labels = (text: string, options?: Partial<ReadingOptions>): string =>
  read(text, options)
    .paragraphs.map(
      (one) => (one.label ?? (one.kind === "PREAMBULAR" ? "P" : "-")) + "+".repeat(one.text.split("\n").length - 1),
    )
    .join(" ");
const noted = (text: string, kind: string): string[] =>
  read(text).notes.flatMap((one) => (one.kind === kind ? one.typed : []));
const withoutMarks = (text: string) => ({
  corrections: read(text).notes.flatMap(({ kind, line }) => (kind === "PAGE_MARK" ? { line, isOmitted: true } : [])),
});

it.each([
  ["word-default-list", "P 1. (a) (i) (ii) (b) (c) (i) (ii) 2."],
  ["formula-after-reasons", "P P P 1. 2."],
  ["sections-restart", "P I. 1. 2. II. 3. 4."],
  ["pdf-footnote", "P P 1. (a) (b) (c) 2."],
])("reads %s.txt", (name, expected) => expect(labels(input(name), withoutMarks(input(name)))).toBe(expected));

describe.each(["\n", "\n\n"])("with %j between paragraphs", (gap) => {
  // prettier-ignore
  it.each([
    "1. a. i. ii. b. 2.", "1) a) i) ii) b) 2)", "1. 1.1 1.1.1 1.1.2 1.2 2.", "1. 1.1. 1.1.1. 1.1.2. 1.2. 2.", "1. A. (1) (2) B. 2.",
    "1. (A) (a) (b) (B) 2.", "1. (i) (a) (b) (ii) 2.", "1. I. a. b. II. 2.", "I. A. 1. 2. B. II.", "1. (a) a. b. (b) 2.",
    "١- أ- (١) (٢) ب- ٢-", "1.- a.- 1º 2º b.- 2.-",
  ])("reads the list %s", (numbers) => {
    const words = ["Urges bureaus:", "to list:", "boats;", "engines;", "to answer;", "Requests a report."];
    const text = numbers.split(" ").map((number, index) => `${number} ${words[index]}`).join(gap);
    expect([labels(text), texts(text)]).toEqual(["1. (a) (i) (ii) (b) 2.", words]);
  });

  it.each([
    ["1. Urges:|a. x:|i. y:|1. one;|2. two:|a. deep;|b. deeper;|ii. z;|b. w;|2. Ends.", "1. (a) (i)++++ (ii) (b) 2."],
    ["1. Urges|a. Boats|i. Hulls|1. Wood|2. Steel|2. Requests a report", "1. (a) (i)++ 2."],
    ["1) Urges:|a) x:|i) y:|(1) one:|(a) deep;|b) w;|2) Ends.", "1. (a) (i)++ (b) 2."],
    ["1. Urges:|1.1 X:|1.1.1 Y:|1.1.1.1 Z;|1.2 W;|2. Ends:|2.1 V.", "1. (a) (i)+ (b) 2. (a)"],
    [
      "I. Harbours|A. Boats|1. Urges:|a) x;|b) y;|B. Engines|2. Notes it;|II. Airports|3. Ends.",
      "I. - 1. (a) (b) - 2. II. 3.",
    ],
    ["1. Urges:|(a) x;|This is urgent.|(b) y;|2. Ends.", "1. (a)+ (b) 2."],
    ["1. Urges:|At sea|(a) x;|On land|(b) y:|(i) z;|In towns|(ii) w.", "1.+ (a)+ (b) (i)+ (ii)"],
    ["1. Decides:|(a) to add:|“5. Boats have:|(a) a name;|(b) a flag.”;|(b) to meet;|2. Ends.", "1. (a)+++ (b) 2."],
    ["1. Décide d’ajouter :|« Article 5|1. Un nom.|2. Un pavillon. » ;|2. Prie le bureau.", "1. - - - 2."],
    ["1. Urges:|(a) x;|Also requests:|(a) y.", "1. (a) - (a)"],
    ["The Meeting,|I|1. Urges it;|II|Recalling it,|2. Ends.", "P - 1. - - 2."],
    ["The Meeting,|A|Harbours|1. Urges it;|B|Airports|2. Ends.", "P I. 1. II. 2."],
    ["Section I|Harbours|1. Urges it;|Boats|2. Notes it;|Section II: Airports|1. Ends.", "I. 1. - 2. II. 3."],
    ["La Réunion,|Chapitre premier|Ports|1. Prie ;|Chapitre II|Aéroports|2. Décide.", "P I. 1. II. 2."],
    ["La Reunión,|I Puertos|1. Insta;|II Aeropuertos|2. Decide.", "P I. 1. II. 2."],
    ["إن الاجتماع،|أولا|الموانئ|1 - يحث الدول؛|ثانيا|المطارات|2 - يقرر ذلك.", "P I. 1. II. 2."],
    ["The Meeting,|1. Harbours|1. Urges it;|2. Notes it;|2. Airports|3. Ends.", "P I. 1. 2. II. 3."],
    ["The Meeting,|1. Harbours|1.1 Urges:|(a) x;|1.2 Notes it;|2. Airports|2.1 Ends.", "P I. 1. (a) 2. II. 3."],
    ["The Meeting,|1. Harbours|Urges it;|2. Airports|Requests it.", "P I. 1. II. 2."],
    ["1. A desk|2. A phone|3. Urges care.", "1. 2. 3."],
    ["1. A desk|1. A phone|1. Urges care.", "1. 2. 3."],
    ["1. Notes the rise.|1.5 million people wait.|2. Ends.", "1. - 2."],
    [
      "The Assembly, meeting in Lyon:|MINDFUL of it;|IN VIEW OF that;|THANKS the host;|TASKS the bureau.|Adopted",
      "P P P 1. 2. -",
    ],
    [
      "NOTING it,|The Assembly:|URGES bureaus:|1. to list:|(a) boats;|2. to answer;|ASKS for:|1. a plan.",
      "P P 1. (a) (i) (b) 2. (a)",
    ],
    [
      "AYANT À L’ESPRIT le plan,|L’Assemblée, réunie à Lyon :|REMERCIE l’hôte ;|DEMANDE :|1) un plan ;|2) un bilan.",
      "P P 1. 2. (a) (b)",
    ],
    [
      "HABIDA CUENTA del plan,|La Asamblea, reunida en Lyon:|ENCARGA:|a) un plan;|b) un informe;|AGRADECE la ayuda.",
      "P P 1. (a) (b) 2.",
    ],
    [
      "إذ تذكر بالخطة،|إن الجمعية العامة، المجتمعة في ليون:|توافق على الخطة؛|تكلف الأمانة بما يلي:|1. النشر؛|2. التدريب.",
      "P P 1. 2. (a) (b)",
    ],
    ["The Meeting,|URGES bureaus:|1. to list boats;|ASKS the host:|2. to report.", "P - 1. - 2."],
  ])("reads %s, also as a revision and as a translation", (lines, expected) => {
    const text = lines.replaceAll("|", gap);
    const earlier = read(text).paragraphs;
    expect(labels(text)).toBe(expected);
    expect(labels(joinText(texts(text)), { earlier })).toBe(expected);
    expect(readTranslation(text, earlier)).toEqual(texts(text));
  });

  it.each([
    "1.|Urges:|(a)|care;|(b)|speed;|2.|Ends.",
    "1.|(a)|(b)|2.|Urges:|care;|speed;|Ends.",
    "1.|Urges:|1.1|1.2|care;|speed;|2. Ends.",
  ])("gives separated numbers their words in %s", (lines) => {
    const text = lines.replaceAll("|", gap);
    expect([labels(text), texts(text)]).toEqual(["1. (a) (b) 2.", ["Urges:", "care;", "speed;", "Ends."]]);
  });
});

it.each([
  ["JOINED_TO_ITEM", "1. Urges:\n(a) x;\nOn land\n(b) y.", ["On land"]],
  ["NUMBER_UNSURE", "1.\n2.\nUrges it;\nEnds.", ["1.", "2."]],
  ["HEADING_WITHOUT_TITLE", "I\n1. Urges it.", ["I"]],
  ["HYPHEN_KEPT", "Urges proof of each flood, and flood-\nproof gauges.", ["flood-proof"]],
  ["HYPHEN_REMOVED", "Urges an end to long-\ner and in-\neffective checks.", ["long-er", "in-effective"]],
  ["RENUMBERED", input("sections-restart"), ["1.", "2."]],
])("has the note %s for a guess", (kind, text, expected) => expect(noted(text, kind)).toEqual(expected));

it("keeps true hyphens", () => {
  expect(joinText(texts(input("pdf-true-hyphen")))).toMatch(/twenty-fifth[^]*age-appropriate/);
});

it("joins a wrapped title to the number of its heading", () => {
  const text = `${input("pdf-true-hyphen")}I\nThe training of pilots, harbour officers, boat builders and coastal guards,\nand its cost\n2. Ends.`;
  expect(labels(text)).toBe("P P 1. I. 2.");
});

describe("footnotes", () => {
  it.each([
    ["EN", "See the survey."],
    ["FR", "Voir le rapport."],
    ["ES", "Véase el informe."],
    ["AR", "انظر التقرير."],
  ] as const)("can be left out wherever a page ends in %s", (locale, footnote) => {
    const lines = RESOLUTIONS[locale].flatMap((row) => wrap(typed(row), 64));
    const foot = ["_________", `1 ${footnote}`, "2", footnote, "LAKES/3/L.1 Lake levels", "2/3 31-00417"];
    for (let at = 1; at < lines.length; at += 1) {
      const text = lines.toSpliced(at, 0, ...foot).join("\n");
      expect([at, texts(text, withoutMarks(text))]).toEqual([at, RESOLUTIONS[locale].map((row) => row[2])]);
    }
  });

  it("are found by their marks if the rule was not copied", () => {
    const text = input("pdf-footnote").replace(/_+\n/, "");
    expect(noted(text, "PAGE_MARK")).toHaveLength(4);
    expect(texts(text)[4]).toContain("the boats of the region");
  });

  it.each([
    ["a date", ",1", "1 March of each year."],
    ["a list below a rule", ",", "______\n(1) Pilots are trained.\n(2) Officers are too."],
  ])("are not seen in %s", (_, mark, lines) => {
    expect(noted(input("pdf-true-hyphen").replace("session,", `session${mark}`) + lines, "PAGE_MARK")).toEqual([]);
  });
});

describe("a line within a list", () => {
  const text = "1. Urges:\n(a) x;\nOn land\n(b) y.";

  it("stays a paragraph for those who have counted or corrected it", () => {
    const { rows } = readFileText({ texts: { en: text }, amendments: [{}] });
    expect(readTranslation(text, rows)).toEqual(["Urges:", "x;", "On land", "y."]);
    expect(texts(text, { corrections: [{ line: 3, isOmitted: true }] })).toEqual(["Urges:", "x;", "y."]);
  });

  it("stays a paragraph in a text that was stored so", () => {
    const earlier = read(`I\nHarbours\n${text}`, { keepsApart: true }).paragraphs;
    expect(labels(joinText(earlier.map((one) => one.text)), { earlier })).toBe("- I. 1. (a) - (a)");
  });

  it("is joined to its item in an amendment", () => {
    expect(readWording(text).map((one) => one.text)).toEqual(["Urges:", "x;\nOn land", "y."]);
  });

  it("stays in its item when a revision changes its words", () => {
    const earlier = read("1. Urges:\na. x:\ni. a list of these:\n1. boats;\n2. engines;\n2. Ends.").paragraphs;
    const edited = joinText(earlier.map((one) => one.text)).replace("boats", "ships");
    expect(labels(edited, { earlier })).toBe("1. (a) (i)++ 2.");
  });
});
