import { readFileSync } from "node:fs";
import { describe, expect, it } from "@jest/globals";
import { readText } from "../../src/domain/recommendation/reading/read-text.rules.js";
import { docxOf, line, paragraph, pdfOf, run } from "../support/built-files.js";
import { read } from "./read-text-file.js";

const SPACES = [" ", "\u00a0", "\u202f", "\u2009", "\u2003", "  ", "\u00a0 ", " \u200b", "\u200e ", " \u200d"];
const plain = (value) => JSON.stringify(value).replace(/[\s\u200b-\u200f]+/gu, " ");
const fileOf = (lines) =>
  docxOf(lines.map((one) => paragraph(one.startsWith("#") ? run(one.slice(1), "<w:b/>") : one)).join(""));
const BODY = ["The Council,", "1. Approves the plan."];

describe("closing lines", () => {
  it("are set apart with a no-break space and a line break", async () => {
    const file = readFileSync(new URL("../inputs/other-bodies/closing-lines.docx", import.meta.url));
    const { lines, apart } = await read(file);
    expect(lines.at(-1)).toBe("2. Requests a report within six months.");
    expect(apart.at(-1)).toMatch(/^CLOSING 12th\u00a0plenary meeting\s+9\sApril\s2031$/u);
  });

  it.each([
    "12th plenary meeting|9 April 2031",
    "12 th (resumed) plenary meeting|April 9, 2031",
    "9 April 2031|12ᵗʰ PLENARY MEETING",
    "(Twelfth plenary meeting, 9 April 2031 – Committee A, first report)",
    "Adopted at the 12th meeting|9 April 2031",
    "12e séance plénière|1er avril 2031",
    "Douzième séance plénière|Le 9 août 2031",
    "12.ª sesión plenaria|9 de abril de 2031",
    "الجلسة العامة ١٢|٩ نيسان/أبريل ٢٠٣١",
  ])("are set apart with any space: %s", async (typed) => {
    const wrong: string[] = [];
    for (const space of [...SPACES, "\t", ...(typed.startsWith("Adopted") ? [] : ["\u200b"])]) {
      const { lines, apart } = await read(fileOf([...BODY, ...typed.replaceAll(" ", space).split("|")]));
      if (lines.length !== 2 || apart.length !== typed.split("|").length) wrong.push(escape(space));
    }
    expect(wrong).toEqual([]);
  });

  it("are set apart with a raised ending and in several runs", async () => {
    const raised = run("st\u00a0", '<w:vertAlign w:val="superscript"/>');
    const file = fileOf([...BODY, run("5") + run("1") + raised + run("plen") + run("ary meeting")]);
    expect((await read(file)).apart).toEqual(["CLOSING 51st\u00a0plenary meeting"]);
  });

  it.each([
    "3 meetings are planned.",
    "Second plenary meeting",
    "2. Plenary meeting",
    "2nd Meeting rooms are free.",
    "9 April 2031",
  ])("do not include “%s”", async (words) => expect((await read(fileOf([...BODY, words]))).apart).toEqual([]));

  it.each([
    "The second plenary session will be held in Lima on 9 April 2031.",
    "La deuxième séance plénière se tiendra à Lima le 9 avril 2031.",
    "La segunda sesión plenaria se celebrará en Lima el 9 de abril de 2031.",
    "الجلسة العامة الثانية ستعقد في ليما في 9 نيسان/أبريل 2031.",
    "2nd plenary meeting to be held in Lima",
    "Próxima sesión plenaria, 9 de abril de 2031",
    "Adopted measures are reviewed each year.",
  ])("do not include the sentence “%s”, in a text or at its end", async (words) => {
    for (const after of [["2. Thanks the host."], []])
      expect((await read(fileOf([...BODY, words, ...after]))).apart).toEqual([]);
  });

  it.each([
    "First plenary meeting, 9 April 2031|Boats are counted.|Second plenary meeting, 10 April 2031|Nets are counted.",
    "The plan has one day.|1st plenary meeting|9 April 2031|Counting of boats",
    "First plenary meeting, 9 April 2031|Boats are counted.|Second plenary meeting, 10 April 2031",
    "The plan has two days.|1st plenary meeting, 9 April 2031|2nd plenary meeting, 10 April 2031",
  ])("do not include the headings of an annex: %s", async (typed) => {
    expect((await read(fileOf([...BODY, "Annex", "Programme", ...typed.split("|")]))).apart).toEqual([]);
  });

  it.each([
    "Annex|Plan|Boats are counted.",
    "* * *",
    "B|The Council,|1. Urges care.",
    "Resolution 8|The Council,|1. Urges care.",
  ])("are set apart before %s", async (after) => {
    const { apart } = await read(fileOf([...BODY, "Twelfth plenary meeting, 9 April 2031", ...after.split("|")]));
    expect(apart[0]).toBe("CLOSING Twelfth plenary meeting, 9 April 2031");
  });
});

describe("with any space", () => {
  it.each([
    ["#Draft resolution 7", "Submitted by Kenya", "Question of: Boats and nets", "9 April 2031", ...BODY],
    ["#2031/4. Boats and nets", "#9 April 2031", ...BODY, "#Resolution No. 8", "#Nets", ...BODY],
    ["#Table of contents", "This book has the texts of the year.", "#Boats and nets", ...BODY],
    ["#Projet de résolution 7", "#Objet : Bateaux et filets", "Le Conseil,", "1. Approuve le plan."],
    ["#Barcos y redes", "#Presentado por Chile", "El Consejo,", "1. Aprueba el plan."],
    ["#مشروع القرار 7", "#القوارب والشباك", "#مقدم من مصر", "إن المجلس،", "1 - يوافق على الخطة."],
  ])("a file has the same title and body: %s", async (...typed) => {
    const reading = async (space) => {
      const { title, lines, apart, noted } = await read(fileOf(typed.map((one) => one.replaceAll(" ", space))));
      return plain([title, lines, apart, noted]);
    };
    for (const space of SPACES) expect([space, await reading(space)]).toEqual([space, await reading(" ")]);
  });

  it("a title keeps its own", async () => {
    expect((await read(fileOf(["Objet\u00a0: Plan\u00a0: 20\u202f000 bateaux", ...BODY]))).title).toBe(
      "Plan\u00a0: 20\u202f000 bateaux",
    );
  });

  it("a pasted text has the same page marks and beginnings", () => {
    const typed = `The Council,\n\n1. Approves the plan.\n\fPage 2 of 3\n\nDraft resolution 8\n\nThe Council,\n\n1. Urges care.`;
    const kinds = (space) => readText(typed.replaceAll(" ", space), { locale: "EN" }).notes.map(({ kind }) => kind);
    expect(kinds(" ")).toEqual(expect.arrayContaining(["PAGE_MARK", "TEXT_BEGINS"]));
    for (const space of SPACES) expect([space, kinds(space)]).toEqual([space, kinds(" ")]);
  });

  it("a PDF has the same closing lines and page number", async () => {
    const lines = [...BODY, "12th\u00a0plenary meeting", "9\u00a0April\u00a02031"];
    const page = lines.map((text, at) => line(text, 72, 660 + 24 * at)).join("") + line("Page\u00a01", 72, 750);
    expect((await read(pdfOf([page]))).lines).toEqual(BODY);
  });
});
