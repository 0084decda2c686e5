import { readFileSync } from "node:fs";
import { describe, expect, it } from "@jest/globals";
import { line, pdfOf } from "../support/built-files.js";
import { read } from "./read-text-file.js";

/** The size and the height of a mark, beside words of 10 points. */
const MARKS = { small: [6, 3.5], large: [8.5, 5], "as large as the words": [10, 4], "on a line of its own": [10, 7] };

/** Lines 12 points apart, in which what stands between two "^" is raised. An empty one leaves room. */
function block(lines, y, [size, height] = MARKS.small) {
  const part = (text, at) => `/Plain ${at % 2 ? `${size} Tf ${height}` : "10 Tf 0"} Ts (${text}) Tj`;
  return lines.map((text, row) => `BT 72 ${842 - y - 12 * row} Td ${text.split("^").map(part).join(" ")} ET `).join("");
}

const start = (mark) => [
  `1. Urges the bureaus to follow the plan${mark} and to`,
  "count the boats of all harbours, and also to",
  "compare the register of each harbour with the",
];
const SENTENCE = `${start("").join(" ")} shared list.`;
const NEXT_PAGE = block(["shared list."], 140);

it("takes a footnote in the type of the body out of its sentence", async () => {
  const file = readFileSync(new URL("../inputs/other-bodies/footnote-in-sentence.pdf", import.meta.url));
  const { lines, apart, noted } = await read(file);
  expect(lines[1]).toBe("Having considered the report on the register of boats,");
  expect(lines.at(-2)).toMatch(/^23\. .* the amount that was granted to the harbour from which the funds are taken;$/);
  expect([apart.at(-1), noted]).toEqual(["FOOTNOTE 2 Document B12/7", ["CHECK_FOOTNOTES 2 Document B12/7"]]);
});

describe.each(Object.entries(MARKS))("with a mark that is %s", (_, mark) => {
  it("sets several footnotes of several lines apart", async () => {
    const notes = ["^1^ See the list of the boats that the", "bureaus keep.", "", "^2^Document B12/7"];
    const { lines, apart } = await read(pdfOf([block([...start("^1,2^"), "", ...notes], 620, mark), NEXT_PAGE]));
    expect(lines).toEqual([SENTENCE]);
    expect(apart).toEqual(["FOOTNOTE 1 See the list of the boats that the bureaus keep.", "FOOTNOTE 2 Document B12/7"]);
  });

  it("sets one apart that follows the text on its last page", async () => {
    const page = block([...start("^1^"), "shared list.", "", "^1^ Document B12/7"], 200, mark);
    expect(await read(pdfOf([page]))).toMatchObject({ lines: [SENTENCE], apart: ["FOOTNOTE 1 Document B12/7"] });
  });
});

it.each([
  ["without room above it", block([...start("^1^"), "^1^ Document B12/7"], 660)],
  ["with a figure of Unicode", block([...start("²"), "", "² Document B12/7"], 660)],
  ["whose mark is not in the text", block([...start(""), "", "^1^ Document B12/7"], 660)],
  ["below a typed rule", block([...start("^1^"), "________", "^1^ Document B12/7"], 660)],
  ["above a footer", block([...start("^1^"), "", "^1^ Document B12/7"], 660) + line("Harbour Office", 72, 732)],
])("sets a footnote apart %s", async (_, page) => {
  const { lines, apart } = await read(pdfOf([page, NEXT_PAGE]));
  expect([lines, apart[0]]).toEqual([[SENTENCE], expect.stringMatching(/^FOOTNOTE [1²] Document B12\/7$/)]);
});

it.each([
  ["*", ["* Not yet agreed", "** Document B12/7"]],
  [",1 list,2", ["1 See the list of the boats of the harbours", "2 Document B12/7"]],
])("sets footnotes apart whose marks %s are not raised", async (mark, notes) => {
  const { lines } = await read(pdfOf([block([...start(mark), "", ...notes], 660), NEXT_PAGE]));
  expect(lines).toEqual([`${start(mark).join(" ")} shared list.`]);
});

it("keeps the comma and the space beside a high mark, and its paragraph whole", async () => {
  const high = MARKS["on a line of its own"];
  const page = block(start(""), 200) + block(["Secretariat^,1^as agreed.", "", "", "^1^ See it."], 242, high);
  expect((await read(pdfOf([page]))).lines).toEqual([`${start("").join(" ")} Secretariat, as agreed.`]);
});

it.each([
  ["an isotope", [...start("^14^"), "^14^C values of the wood in each boat on the"], "¹⁴C values"],
  ["a fraction", [...start("^2^"), "^2^/3 of the boats that stand on the"], "²/3 of the boats"],
  ["bullets", ["1. Urges the bureaus to compare:", "", "* Boats", "", "* Nets with the"], "* Nets with the"],
])("keeps a last line with %s", async (_, typed, words) => {
  const { text, apart, noted } = await read(pdfOf([block(typed, 660), NEXT_PAGE]));
  expect([text, apart, noted]).toEqual([expect.stringContaining(words), [], []]);
});

it("keeps a paragraph with a raised number after a power, and asks to check it", async () => {
  const page = block(["Each berth has 40 m^2^.", "", "^2^ The harbour keeps a list."], 660);
  expect(await read(pdfOf([page]))).toMatchObject({
    text: "Each berth has 40 m².\n\n² The harbour keeps a list.",
    noted: expect.arrayContaining(["CHECK_FOOTNOTES 2 The harbour keeps a list."]),
  });
});

it("keeps the paragraphs below the note of a table", async () => {
  const page = block(["1. Approves the shares.^1^", "", "^1^ For now.", "", "2. Thanks the host."], 660);
  expect(await read(pdfOf([page]))).toMatchObject({ apart: [], noted: ["CHECK_FOOTNOTES 1 For now."] });
});

it("raises no figure of a table that stands between two lines", async () => {
  const page = block(["1. Approves these shares:", "Kenya"], 200) + line("12", 300, 208);
  expect((await read(pdfOf([page]))).text).toContain("Kenya\t12");
});

describe("a footnote takes no power", () => {
  const small = (mark) => line(`${mark} Document B12/7`, 72, 740, 7);
  const withWords = (words) => block([`1. Urges the bureaus to follow ${words} and to`, ...start("").slice(1)], 660);

  it.each([
    ["the plan^2^ on R² and chi²", "the plan on R² and chi²", false],
    ["the plan^2^ on R^2^", "the plan on R²", false],
    ["the plan,^2^ the variance^2^", "the plan, the variance²", true],
    ["the plan^2^ on variance^2^", "the plan² on variance²", true],
    ["the plan^2^ on variance²", "the plan on variance²", true],
    ["the value of R^2^", "the value of R²", true],
  ])("in small type: %s", async (typed, words, hasNote) => {
    const footnote = "BT 72 102 Td /Plain 5 Tf 3 Ts (2) Tj /Plain 7 Tf 0 Ts ( Document B12/7) Tj ET ";
    const { text, apart, noted } = await read(pdfOf([withWords(typed) + footnote, NEXT_PAGE]));
    expect([text, apart]).toEqual([expect.stringContaining(`follow ${words} and`), ["FOOTNOTE 2 Document B12/7"]]);
    expect(noted).toEqual(hasNote ? [expect.stringMatching(/^CHECK_FOOTNOTES .*²/u)] : []);
  });

  it("with figures of Unicode", async () => {
    const page = withWords("the plan² on R² and chi²") + block(["² Document B12/7"], 720);
    expect((await read(pdfOf([page, NEXT_PAGE]))).text).toContain("the plan on R² and chi² and");
  });

  it("from its own page", async () => {
    const pages = [withWords("the plan²") + small("²"), block(["variance² of the list."], 140)];
    expect((await read(pdfOf(pages))).text).toMatch(/the plan and .* variance² of/su);
  });
});

describe("a footnote that is cited again", () => {
  const footnote = (mark) => `BT 72 102 Td /Plain 5 Tf 3 Ts (${mark}) Tj /Plain 7 Tf 0 Ts ( Document B12/7) Tj ET `;
  const page = (mark, words) => block(start(words), 660) + footnote(mark);

  it.each([
    ["2", ",^2^", "list,^2^ too.", "list, too."],
    ["4", ",^4^", "list.^4^", "list."],
    ["4", "^4^", "plan^4^ too.", "plan too."],
    ["2", ",^2^", "12 in.^2^ too.", "12 in.² too."],
    ["2", "^2^", "plan^2^ too.", "plan² too."],
    ["4", ",^4^", "distance^4^ and T^4^.", "distance⁴ and T⁴."],
    ["14", ",^14^", "wood,^14^C too.", "wood,¹⁴C too."],
  ])("on a later page: %s, “plan%s”, “%s”", async (mark, first, typed, words) => {
    const { lines, noted } = await read(pdfOf([page(mark, first), block([`shared ${typed}`], 140)]));
    expect(lines).toEqual([`${start(first.split("^")[0]).join(" ")} shared ${words}`]);
    expect(noted).toHaveLength(/[²⁴]/u.test(words) ? 1 : 0);
  });

  it.each([
    ["2", ",^2^ the list,^2^", ", the list,"],
    ["c", "^c^ of the boats^c^", " of the boats"],
  ])("on its own page: %s", async (mark, typed, words) => {
    const { text, noted } = await read(pdfOf([page(mark, typed), NEXT_PAGE]));
    expect([text, noted]).toEqual([expect.stringContaining(`the plan${words} and`), []]);
  });
});

it.each([
  ["5* hotels as in the list:", ["* Hotels of the coast", "* Inns of the islands"]],
  ["hotels* as in the list:", ["* Hotels of the coast", "* Inns of the islands"]],
  ["hotels* as in the list:", ["", "* Hotels of the coast"]],
  ["hotels* of these kinds.", ["", "* Hotels of the coast and of the large towns", "", "* Inns of the"]],
])("keeps the bullets after “%s”", async (words, bullets) => {
  const { text, apart } = await read(pdfOf([block([`1. Approves ${words}`, ...bullets], 660), NEXT_PAGE]));
  expect(apart).toEqual([]);
  for (const bullet of bullets) expect(text).toContain(bullet);
});
