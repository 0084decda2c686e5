import { expect, it } from "@jest/globals";
import { LATIN, letters, roman } from "../../src/domain/recommendation/numbering.rules.js";
import { ParagraphKind, ParagraphLevel } from "../../src/domain/recommendation/paragraphs/paragraph.enums.js";
import {
  isPreambleFirst,
  joinText,
  type ParagraphContent,
  splitText,
} from "../../src/domain/recommendation/paragraphs.rules.js";
import { paragraphLabels } from "../../src/domain/recommendation/reading/printed-label.rules.js";
import { readText } from "../../src/domain/recommendation/reading/read-text.rules.js";
import { structureProblem } from "../../src/domain/recommendation/structure.rules.js";
import { normalizeText, textProblem, visibleText } from "../../src/platform/kernel/text.js";
import fc from "../support/fast-check.js";
import { readSeed } from "../support/seed.js";
import { wrap } from "./resolutions.example.js";

const { PARAGRAPH, SUBPARAGRAPH, SUB_SUBPARAGRAPH, UNNUMBERED, HEADING, ANNEX } = ParagraphLevel;
const RUNS = { seed: readSeed({ variable: "SEED", fixed: 36 }), numRuns: Number(process.env["RUNS"] ?? 150) };

const WORDS = {
  EN: {
    reason: "Noting",
    verb: "Urges",
    title: "Gauges",
    words: "the lakes of all members report on 12 levels in 2030",
    signs: ",;",
  },
  FR: {
    reason: "Notant",
    verb: "Prie",
    title: "Jauges",
    words: "les lacs de tous États publient sur 12 niveaux en 2030",
    signs: ",;",
  },
  ES: {
    reason: "Observando",
    verb: "Insta",
    title: "Medidores",
    words: "los lagos de todos informan sobre 12 niveles en 2030",
    signs: ",;",
  },
  AR: {
    reason: "وإذ",
    verb: "يحث",
    title: "المقاييس",
    words: "بحيرات جميع الدول تبلغ عن 12 منسوبا في 2030",
    signs: "،؛",
  },
} as const;

/** Lists get long enough for "(i)", "(v)" and "(aa)" to be letters. */
const section = fc.array(
  fc.record({
    heading: fc.boolean(),
    subs: fc.oneof(
      fc.constant([]),
      fc.array(fc.oneof({ weight: 4, arbitrary: fc.constant(0) }, fc.nat(11)), { maxLength: 36, size: "max" }),
    ),
    unnumbered: fc.boolean(),
  }),
  { minLength: 1, maxLength: 4 },
);

const resolution = fc
  .record({
    locale: fc.constantFrom("EN", "FR", "ES", "AR"),
    reasons: fc.nat(3),
    sections: fc.array(section, { minLength: 1, maxLength: 3 }),
    choices: fc.iterator(fc.noBias(fc.nat(999)), { minLength: Infinity }),
  })
  .map(({ locale, reasons, sections, choices }) => {
    const { reason, verb, title, words, signs } = WORDS[locale];
    const pick = (count: number): number => choices.next().value % count;
    const some = (most: number): string =>
      Array.from({ length: 1 + pick(most) }, () => words.split(" ")[pick(9)]).join(" ");
    const rows: ParagraphContent[] = [];
    const add = (level: ParagraphLevel, text: string, kind = ParagraphKind.OPERATIVE) =>
      rows.push({ kind, level, text });
    for (let count = 0; count < reasons; count += 1)
      add(PARAGRAPH, `${reason} ${some(30)}${signs[0]}`, ParagraphKind.PREAMBULAR);
    for (const [index, paragraphs] of sections.entries()) {
      if (index > 0) add(ANNEX, `${title} ${some(2)}`);
      for (const { heading, subs, unnumbered } of paragraphs) {
        if (heading) add(HEADING, `${title} ${some(2)}`);
        add(PARAGRAPH, `${verb} ${some(30)}${subs.length > 0 ? ":" : signs[1]}`);
        for (const [at, wanted] of subs.entries()) {
          // Nothing shows whether a last "(v)" after "(u)" and "(iv)" is a letter. The same holds for "(x)" and "(ii)".
          const count = wanted > 0 && roman(wanted + 1) === letters(LATIN, at + 2) ? wanted + 1 : wanted;

          add(SUBPARAGRAPH, `${some(20)}${count > 0 ? ":" : signs[1]}`);
          for (let nth = 0; nth < count; nth += 1) add(SUB_SUBPARAGRAPH, `${some(20)}${signs[1]}`);
        }
        if (unnumbered) add(UNNUMBERED, `${verb} ${some(30)}.`);
      }
    }
    return { locale, rows };
  });

const contentsOf = (paragraphs: readonly ParagraphContent[]) =>
  paragraphs.map(({ kind, level, text }) => ({ kind, level, text }));

it("reads a printed text with the structure that it was printed from", async () => {
  const layout = fc.record({
    gap: fc.constantFrom(" ", "\t"),
    end: fc.constantFrom("\n", "\r\n", "\n\n"),
    width: fc.option(fc.integer({ min: 50, max: 100 }), { freq: 2 }),
  });
  await fc.assert(
    fc.property(resolution, layout, ({ locale, rows }, { gap, end, width }) => {
      const labels = paragraphLabels(rows, locale);
      const printed = rows.map(({ text }, index) => (labels[index] ? labels[index] + gap + text : text));
      const { paragraphs, notes } = readText(printed.map((one) => wrap(one, width ?? Infinity).join("\n")).join(end), {
        locale,
      });
      // Too few lines may not show that a text is wrapped. Its line breaks then stay.
      const joined = paragraphs.map((one) => ({ ...one, text: width ? one.text.replaceAll("\n", " ") : one.text }));
      expect([contentsOf(joined), notes]).toEqual([rows, []]);
    }),
    RUNS,
  );
});

// prettier-ignore
const PIECES = [
  "\n", "\n", "\n", "\n\n", "\r\n", "\f", "\v", "\u2029", " ", " ", "\t", "1.", "2.", "٣-", "(a)", "b)", "(i)", "(أ)", "’1‘", "I.", "A.", "1.1", "7", "- 2 -", "A/B/C",
  "Annex", "Annexe II", "المرفق", "Urges", "Noting", "يحث", "Title", "secre-", "tariat", "the members of the meeting and their", ",", ";", ":", ".", "[1]", "•", "-",
  "\uf0b7", "\u00ad", "\u200f", "\u202b", "👩‍⚖️", "e\u0301", "I", "II", "A", "a.", "i.", "1.1.1", "______", "1 See it.", "“", "”", "ASKS ",
];
const anyText = fc
  .array(fc.constantFrom(...PIECES), { maxLength: 60, size: "max" })
  .map((pieces) => pieces.join(""))
  .filter((text) => visibleText(text) !== "");
const characters = (text: string): string => [...visibleText(text).replace(/\s/gu, "")].sort().join("");

it("loses no visible character but typed numbers and the hyphens that it names", async () => {
  await fc.assert(
    fc.property(anyText, (text) => {
      // Where the server prints no number, the typed one stays.
      const corrections = readText(text, { locale: "EN" }).paragraphs.map(({ line }) => ({ line, level: UNNUMBERED }));
      const bare = readText(text, { locale: "EN", corrections });
      const hyphens = "-".repeat(bare.notes.filter(({ kind }) => kind === "HYPHEN_REMOVED").length);
      expect(characters(bare.paragraphs.map((one) => one.text).join(" ") + hyphens)).toBe(characters(text));
      for (const [index, one] of readText(text, { locale: "EN" }).paragraphs.entries()) {
        const whole = bare.paragraphs[index]!.text;
        expect(whole.endsWith(one.text)).toBe(true);
        const removed = whole.slice(0, -one.text.length);
        expect(removed).toMatch(one.label ? /^(?:[\p{Nd}\p{P}\s\u200fabiأIA]|Annexe?|المرفق)*$/u : /^$/);
      }
    }),
    { ...RUNS, numRuns: RUNS.numRuns * 5 },
  );
});

it("gives paragraphs that can be stored, and that a revision without changes leaves as they are", async () => {
  await fc.assert(
    fc.property(anyText, (text) => {
      const { paragraphs } = readText(text, { locale: "EN" });
      expect([structureProblem(paragraphs), isPreambleFirst(paragraphs)]).toEqual([null, true]);
      for (const { text: one } of paragraphs)
        expect([textProblem(one, 9_999), splitText(normalizeText(one))]).toEqual([null, [one]]);
      // A revision removes a second number, as in "1. 2. Urges".
      fc.pre(paragraphs.every((one) => one.level !== PARAGRAPH || !/^\P{L}{0,2}\p{Nd}/u.test(one.text)));
      const again = readText(joinText(paragraphs.map((one) => one.text)), { locale: "EN", earlier: paragraphs });
      expect(contentsOf(again.paragraphs)).toEqual(contentsOf(paragraphs));
    }),
    { ...RUNS, numRuns: RUNS.numRuns * 5 },
  );
});

it("takes a number with only an invisible mark after it for words", () => {
  expect(readText("٣-\t\u200f", { locale: "EN" }).paragraphs.map(({ text }) => visibleText(text))).toEqual(["٣-"]);
});
