import { readFileSync } from "node:fs";
import { describe, expect, it } from "@jest/globals";
import { readText } from "../../src/domain/recommendation/reading/read-text.rules.js";
import { readDocx } from "../../src/extensions/text-files/docx/read-docx.js";
import { fileText } from "../../src/extensions/text-files/file-text.rules.js";
import { compare, textOf } from "./amended-file.js";
import { read, shown } from "./read-text-file.js";

const input = (name: string): Buffer => readFileSync(`test/inputs/other-bodies/${name}`);

describe.each(["%.docx", "saved/%.docx", "saved/%.pdf"])("%s", (pattern) => {
  const readInput = (name: string) => read(input(pattern.replace("%", name)));

  it("gives each clause one number, and says what it was", async () => {
    const { title, lines, notes } = await readInput("decimal-clauses");
    expect([title, ...lines]).toEqual([
      "Registers of boats",
      "I. Purpose",
      "This text says how the harbours keep their registers.",
      "II. Entries",
      "1. Every boat has one entry.",
      "2. An entry under clause 1 names the engine.",
    ]);
    expect(notes.map(({ typed }) => typed)).toEqual(["1", "2", "2.1", "2.2", "2.1"]);
    expect(notes[2]!.message).toContain("“2.1” becomes “1.”");
  });

  it("sets a foreword apart", async () => {
    const { title, paragraphs, apart, noted } = await readInput("foreword");
    expect([title, shown(paragraphs)]).toEqual(["Stolen boats", "P P P(a) P(b) - 1."]);
    expect(paragraphs[0]!.text).toBe("The Harbour Meeting (Lyon, 2031),");
    expect(apart.join(" ")).toMatch(/^TITLE_BLOCK Harbour Union .* Copies can be had from the secretariat\. /);
    expect(noted).toEqual([expect.stringMatching(/^FRONT_MATTER The Harbour Union brings/)]);
  });

  it("reads the first of two resolutions, and names the other", async () => {
    const { title, lines, apart, noted } = await readInput("two-resolutions");
    expect([title, ...lines]).toEqual([
      "Resolution 1",
      "The Meeting,",
      "Recalling the plan for safer harbours,",
      "1. Approves the shared list of boats.",
    ]);
    expect(apart.filter((one) => one.startsWith("OTHER_TEXT"))).toHaveLength(4);
    expect(noted).toEqual(["SEVERAL_TEXTS Resolution 2"]);
  });

  it("keeps numbered reasons in the preamble", async () => {
    const { paragraphs, lines, noted } = await readInput("resuelve");
    expect([shown(paragraphs), noted]).toEqual(["P P P P P P P P - 1. 2.", []]);
    expect(lines.slice(-2).join(" ")).toMatch(/^1\. Instar .* 2\. Solicitar /);
  });

  it("takes the topic for the title", async () => {
    const { title, paragraphs } = await readInput("topic-line");
    expect([title, shown(paragraphs)]).toEqual(["Stolen boats", "P P 1."]);
  });

  it("joins no raised letter to its word", async () => {
    expect((await readInput("raised-letter")).lines[1]).toMatch(/^1\. Approves the planᵉ? of the host Partyᶠ?\.$/);
  });
});

it("reads the signs of Symbol and Wingdings", async () => {
  const { lines, noted } = await read(input("symbol-signs.docx"));
  expect([lines[1], noted]).toEqual(["1. Approves the list © 2031, which is ☑ public ☐ restricted.", []]);
});

it("sets a table in the annex of a PDF apart", async () => {
  const { paragraphs, noted, apart } = await read(input("table-in-annex.pdf"));
  expect([shown(paragraphs), noted]).toEqual(["P P 1. 2.", ["COLUMNS 2"]]);
  expect(apart.at(-1)).toMatch(/^COLUMNS Annex\nActivity\tOutput\n[^]*at night and in rain$/);
});

describe("an edited clean text", () => {
  const typed = [
    "The Meeting,",
    "1. Urges the bureaus:",
    "(a) To name an officer;",
    "(b) To compare the registers;",
    "2. Decides to create a fund;",
    "3. Requests the secretariat to report.",
  ];
  const rows = readText(typed.join("\n"), { locale: "EN" }).paragraphs;
  const text = textOf(rows, "Stolen boats");

  it.each([
    ["amend-brackets.docx", { kind: "REPLACE", paragraphId: text[4]!.id, text: "[Decides to create a fund;]" }],
    ["amend-number-left.docx", { kind: "DELETE", paragraphId: text[3]!.id }],
  ])("has one change in %s, without a number in its words", (name, change) => {
    expect(compare(text, readDocx(input(name)).paragraphs)).toMatchObject([{ input: { changes: [change] } }]);
  });
});

describe("the first and the last paragraph that the author chooses", () => {
  const readPart = (name: string, chosen: object) => fileText(readDocx(input(name)), "EN", chosen);

  it.each([
    ["two-resolutions.docx", {}, "Resolution 1", 2, 4, ["SEVERAL_TEXTS"]],
    ["two-resolutions.docx", { first: 6 }, "Resolution 2", 6, 8, []],
    ["two-resolutions.docx", { first: 5 }, "Resolution 2", 6, 8, []],
    ["two-resolutions.docx", { last: 8 }, "Resolution 1", 2, 8, ["NUMBERS_ADDED", "TEXT_BEGINS"]],
    ["two-resolutions.docx", { first: 3, last: 3 }, null, 3, 3, []],
    ["two-resolutions.docx", { last: 1 }, null, 1, 1, []],
    ["foreword.docx", { first: 3 }, "Harbour Union", 3, 12, ["TEXT_BEGINS"]],
  ])("count in %s: %j", (name, chosen, title, first, last, kinds) => {
    const part = readPart(name, chosen);
    expect(part).toMatchObject({ title, first, last });
    expect(part.notes.map(({ kind }) => kind)).toEqual(kinds);
    expect(part.text.replaceAll("\t", " ").split("\n\n")).toEqual(part.outline.slice(first - 1, last));
    expect(part.setApart.length + part.paragraphs.length).toBe(part.outline.length);
  });
});
