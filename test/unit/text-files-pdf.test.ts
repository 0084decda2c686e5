import { expect, it } from "@jest/globals";
import { LineJoiner } from "../../src/extensions/text-files/pdf/line-joiner.js";
import { pageOf } from "../../src/extensions/text-files/pdf/page-lines.rules.js";
import { pdfContent } from "../../src/extensions/text-files/pdf/pdf-content.js";
import { line, longFile, pdfOf } from "../support/built-files.js";
import { read } from "./read-text-file.js";

const block = (lines, y = 200, step = 12) => lines.map((text, index) => line(text, 72, y + step * index)).join("");

it.each([12, 24])("finds paragraphs without room between them, with lines %i points apart", async (step) => {
  const paragraphs = [
    ["The Meeting,"],
    ["Recalling the plan that the bureaus agreed on at", "their last session, and the survey of the boats,"],
    ["Encouraging the bureaus,"],
    [
      "1. Urges the bureaus to do all that in paragraph",
      "2. The secretariat helps the bureaus of Nigeria,",
      "Kenya and Togo;",
    ],
    ["2. Thanks the host."],
  ];
  expect((await read(pdfOf([block(paragraphs.flat(), 200, step)]))).lines).toEqual(
    paragraphs.map((one) => one.join(" ")),
  );
});

it("joins a sentence and a footnote across pages, and keeps a power", async () => {
  const foot = (text, page) => `72 150 140 0.5 re f ${line(text, 78, 705, 8)}${line(`HM/5/3 ${page}/2`, 72, 800)}`;
  const first = block(
    ["1. Urges the bureaus of the region to follow the", "plan  and to watch an area of 5 km  around every"],
    660,
  );
  const marks = line("2", 96, 668, 6) + line("2", 276, 668, 6) + line("2", 72, 702, 6);
  const { lines, apart } = await read(
    pdfOf([first + marks + foot("See the", 1), block(["harbour."], 90) + foot("records.", 2)]),
  );
  expect(lines).toEqual([
    "1. Urges the bureaus of the region to follow the plan and to watch an area of 5 km² around every harbour.",
  ]);
  expect(apart).toEqual(["FOOTNOTE 2 See the records.", "PAGE_HEAD HM/5/3 1/2", "PAGE_HEAD HM/5/3 2/2"]);
});

/** A line in which what stands between two "^" is raised. */
function marked(text, y, size = 10) {
  const parts = text.split("^").map((part, at) => `/Plain ${at % 2 ? "6 Tf 3.5" : `${size} Tf 0`} Ts (${part}) Tj`);
  return `BT 72 ${842 - y} Td ${parts.join(" ")} ET `;
}
const ruleAt = (y) => `72 ${842 - y} 140 0.5 re f `;

it.each([
  ["2", "the plan^2^ for 10^2^ boats, 40 ft^2^ and ^2^/3 of all", "the plan for 10² boats, 40 ft² and ²/3 of all"],
  ["2", "the plan^2^ for 10^-2^ or 10^-6^ grams", "the plan for 10⁻² or 10⁻⁶ grams"],
  ["2", "Goal 10^2^ of the plan", "Goal 10 of the plan"],
  ["2", "the plan of May 1^st2^ again", "the plan of May 1st again"],
  ["a", "the plan^a^ of the 2^nd^ meeting", "the plan of the 2nd meeting"],
  ["e", "le plan^e^ de la 21^e^ session", "le plan de la 21ᵉ session"],
  ["ii", "the plan^ii^ of M^me^ Roux", "the plan of Mme Roux"],
])("removes only the mark of footnote %s from “%s”", async (mark, typed, words) => {
  const page = marked(`Adopts ${typed}.`, 200) + ruleAt(690) + marked(`^${mark}^ See it.`, 705, 8);
  expect(await read(pdfOf([page]))).toMatchObject({ text: `Adopts ${words}.`, apart: [`FOOTNOTE ${mark} See it.`] });
});

it.each([
  ["*", 8, "*"],
  ["*", 10, "*"],
  ["^a^", 8, "ᵃ"],
])("goes on with the text below a table's note %s in %i points", async (mark, size, shown) => {
  const table = block(["1. Approves these shares:"]) + marked(`Kenya${mark}`, 220) + line("12", 300, 220) + ruleAt(226);
  const page = table + marked(`${mark} For now.`, 240, size) + block(["2. Decides not to create a fund."], 270);
  const { lines, apart } = await read(pdfOf([page]));
  expect(lines.join("\n")).toBe(
    `1. Approves these shares:\nKenya${shown}\t12\n${shown} For now.\n2. Decides not to create a fund.`,
  );
  expect(apart).toEqual([]);
});

it.each([
  ["Article", 82],
  ["Phase", 300],
])("takes neither “%s 2” nor rows of figures for page heads", async (word, firstY) => {
  const pages = [1, 2, 3].map((page) => {
    const y = page === 1 ? firstY : 82;
    const rows = [724, 740].map((at) => line(`${at + 5 * page}`, 72, at) + line(`${at * page}`, 300, at));
    const body = line(`${word} ${page}`, 72, y, 10, "Bold") + block(["The bureaus pay these sums:"], y + 24);
    return (
      (page === 1 ? block(["The Meeting,"], y - 20) : "") + body + rows.join("") + line(`Plan, sheet ${page}`, 72, 760)
    );
  });
  expect((await read(pdfOf(pages))).apart).toEqual([1, 2, 3].map((page) => `PAGE_HEAD Plan, sheet ${page}`));
});

it.each([
  [[1, 2, 3, 4, 5], "1 2 3 4 5"],
  [[2, 4], "2 4"],
])("sets the line numbers %j apart", async (numbers, listed) => {
  const typed = [
    "1. Urges all bureaus of the region to send their",
    "kits to the harbours of the coast in the coming",
    "months;",
    "2. Thanks the host.",
  ];
  const margin = numbers.map((one) => line(`${one}`, 52, 188 + 12 * one)).join("");
  expect(await read(pdfOf([block(typed) + margin]))).toMatchObject({
    lines: [typed.slice(0, 3).join(" "), typed[3]],
    apart: [`PAGE_HEAD ${listed}`],
  });
});

it("sets line numbers apart that begin anew in a footnote", async () => {
  const body = block(["Urges all bureaus of the region to send their"]) + marked("kits.^1^", 212);
  const margin = line("1", 52, 200) + line("2", 52, 212) + line("1", 52, 705);
  const { apart } = await read(pdfOf([body + margin + ruleAt(690) + marked("^1^ See the list.", 705, 8)]));
  expect(apart).toEqual(["FOOTNOTE 1 See the list.", "PAGE_HEAD 1 2 1"]);
});

it("takes no numbers of paragraphs for line numbers", async () => {
  const words = block(["Urges all bureaus of the region to send their", "kits;", "Thanks the host."]);
  expect((await read(pdfOf([words + line("1", 52, 200) + line("2", 52, 224)]))).apart).toEqual([]);
});

it.each(["by", "by, at most,", "as follows:"])(
  "keeps the brackets of a disputed figure on the line after “%s”",
  async (end) => {
    const typed = [`Decides to raise the share of each bureau ${end}`, "[2.5] per cent."];
    expect((await read(pdfOf([block(typed)]))).text).toBe(typed.join(" "));
  },
);

it.each([
  ["el plan —como se dijo—|para todos", "el plan —como se dijo— para todos"],
  ["the plan—as agreed—|for all", "the plan—as agreed—for all"],
  ["a medium-|to long-term plan", "a medium- to long-term plan"],
  ["el proyecto y el proyec-|to de ley", "el proyecto y el proyecto de ley"],
])("joins the lines %s", (typed, joined) => {
  expect(new LineJoiner(typed.split("|")).join(typed.split("|"))).toBe(joined);
});

it("takes no line of the body for a page head because it is repeated", async () => {
  const [pdf, docx] = [await read(longFile("PDF", 3)), await read(longFile("DOCX", 3))];
  expect(pdf.lines).toHaveLength(12);
  expect(pdf.lines).toEqual(docx.lines);
});

it("keeps hyphens at the ends of lines, unless the file divides words", async () => {
  const kept = await read(
    pdfOf([
      block(["Urges bureaus to give officers a boat-", "handling course, and to make a short-", "and long-term plan."]),
    ]),
  );
  expect(kept.text).toBe(
    "Urges bureaus to give officers a boat-handling course, and to make a short- and long-term plan.",
  );
  expect(kept.noted).toEqual(["CHECK_HYPHENS boat-handling"]);
  const divided = await read(
    pdfOf([block(["Urges harbours to tell all other har-", "bours and the head of the new secre-", "tariat."])]),
  );
  expect(divided.text).toBe("Urges harbours to tell all other harbours and the head of the new secretariat.");
});

it("leaves out what a viewer has struck, but nothing that is underlined", async () => {
  const struck =
    "/Annots [<< /Subtype /StrikeOut /Contents (Too strict) /Rect [120 639 138 651] /QuadPoints [120 651 138 651 120 639 138 639] >>]";
  const { lines, apart } = await read(pdfOf([`${block(["Decides not to pay."])} 72 640 42 0.5 re f`], struck));
  expect([...lines, ...apart]).toEqual(["1. Decides to pay.", "STRUCK not", "COMMENT Too strict"]);
});

it("reads a turned page without drawn spaces, and sets its watermark apart", async () => {
  const page = "BT /Plain 10 Tf 72 600 Td [(Appro) 20 (ves) -300 (it.)] TJ 5 5 -5 5 70 590 Tm (DRAFT) Tj ET";
  expect(await read(pdfOf([page], "/Rotate 90"))).toMatchObject({ text: "Approves it.", apart: ["TEXT_BOX DRAFT"] });
});

it("warns of a page without text, of recognised words and of a table", async () => {
  const text = block(["Approves these shares:"]);
  expect((await read(pdfOf([text, ""]))).noted).toEqual(["PAGES_WITHOUT_TEXT 2"]);
  expect((await read(pdfOf([`3 Tr ${text}`]))).noted).toEqual(["CHECK_WORDS"]);
  const table = await read(pdfOf([text + line("Kenya", 72, 220) + line("12", 300, 220)]));
  expect(table).toMatchObject({ lines: ["1. Approves these shares:\nKenya\t12"], noted: ["TABLE"] });
});

it("keeps values in their columns beside empty and full cells", async () => {
  const rows = [
    ["Step", "Lead", "Date"],
    ["Survey", "Kenya and Uganda", "May"],
    ["Course", "", "June"],
  ];
  const page = rows.flatMap((cells, row) => cells.map((text, at) => line(text, 72 + 97 * at, 220 + 14 * row)));
  const { lines } = await read(pdfOf([block(["Approves this plan:"]) + page.join("")]));
  expect(lines[0]!.split("\n").slice(1)).toEqual(rows.map((cells) => cells.join("\t")));
});

it("tells the title from the first heading", async () => {
  const section = (heading, y) => line(heading, 72, y, 14, "Bold") + line("Few posts have trained dogs.", 72, y + 25);
  const page = line("Dog units", 72, 150, 22, "Bold") + section("Background", 200) + section("Costs", 260);
  const { title, lines } = await read(pdfOf([page]));
  expect([title, lines[0], lines[2]]).toEqual(["Dog units", "I. Background", "II. Costs"]);
});

/** Reads a line whose glyphs stand in this order from left to right. */
function readGlyphs(texts) {
  const glyphs = texts.map((text, index) => ({ text, left: 5 * index, right: 5 * index + 5, y: 300, size: 10 }));
  return pdfContent([pageOf({ width: 595, height: 842, glyphs, rules: [], turned: [] }, 1, false)]).paragraphs[0]!.text;
}
const reversed = (text) => [...text].reverse();

it.each(["()", ")("])("orders figures, symbols and the brackets %s in an Arabic line", ([open, close]) => {
  const glyphs = [
    ...reversed(` في المائة${close} فقط`),
    ..."12.5",
    ...reversed(` ${open}نحو `),
    ..."HM(5)/RES/3",
    ...reversed("يشير إلى القرار "),
  ];
  expect(readGlyphs(glyphs)).toBe("يشير إلى القرار HM(5)/RES/3 (نحو 12.5 في المائة) فقط");
});

it("refuses Arabic whose words or ligatures are reversed", () => {
  const text = "يطلب إلى الأمانة أن تقدم إلى الاجتماع في الدورة المقبلة تقريرا عن الإقليم";
  expect(readGlyphs(reversed(text))).toBe(text);
  expect(() => readGlyphs([...text])).toThrow("TEXT_FILE_WORD_ORDER");
  expect(() => readGlyphs(reversed(text.replace(/ل([اأإ])/g, "$1ل")))).toThrow("TEXT_FILE_WORD_ORDER");
});

it("refuses a font that does not name its letters", () => {
  expect(() => readGlyphs([..."7KH\ufffd0HHWLQJ\ufffd"])).toThrow("TEXT_FILE_UNKNOWN_LETTERS");
});

it("reads Arabic in which Latin names touch the next word", () => {
  const glyphs = [
    ...reversed("في الدورة المقبلة"),
    ..."ITU",
    ...reversed("مع "),
    ..."HM-T",
    ...reversed("يطلب إلى الأمانة أن تقدم تقريرا عن "),
  ];
  expect(readGlyphs(glyphs)).toBe("يطلب إلى الأمانة أن تقدم تقريرا عن HM-Tمع ITUفي الدورة المقبلة");
});

it("keeps a raised letter without a note raised", async () => {
  expect((await read(pdfOf([marked("Adopts the plan^e^ and the list^B^.", 200)]))).text).toBe(
    "Adopts the planᵉ and the listᴮ.",
  );
});

it("sets only a table apart, and reads the text around it", async () => {
  const rows = [0, 1, 2, 3, 4].map(
    (row) =>
      line("and the register of each boat", 72, 230 + 12 * row) +
      line("with a report on the rest", 320, 230 + 12 * row),
  );
  const page = block(["1. Adopts this plan:"]) + rows.join("") + block(["2. Thanks the host."], 320);
  const { lines, noted, apart } = await read(pdfOf([page]));
  expect([lines, noted]).toEqual([["1. Adopts this plan:", "2. Thanks the host."], ["COLUMNS 1"]]);
  expect(apart[0]!.split("\n")).toHaveLength(5);
});

const OPEN = ["1. Urges the bureaus to follow the plan,1 and to", "compare the register of each harbour with the"];
it.each([
  ["below a rule", ruleAt(690) + block(["See the records."], 705), "See the records."],
  ["with a plain mark", block(["1 See the records."], 684), "1 See the records."],
  [
    "after a gap",
    block(["This draft is not for the press.", "Keep it safe."], 700),
    "This draft is not for the press. Keep it safe.",
  ],
])("takes a foot in the type of the body out of a sentence: %s", async (_, foot, words) => {
  expect(await read(pdfOf([block(OPEN, 660) + foot, block(["shared list."], 140)]))).toMatchObject({
    lines: [`${OPEN.join(" ")} shared list.`],
    apart: [`FOOTNOTE ${words}`],
    noted: [`CHECK_FOOTNOTES ${words}`],
  });
});

it("asks to check such a foot after the end of a sentence", async () => {
  const page = block(["1. Urges care."], 660) + ruleAt(690) + block(["See the records."], 705);
  expect(await read(pdfOf([page]))).toMatchObject({ apart: [], noted: ["CHECK_FOOTNOTES See the records."] });
});
