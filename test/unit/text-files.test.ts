import { describe, expect, it } from "@jest/globals";
import { strToU8, zipSync } from "fflate";
import { docxOf, line, paragraph, pdfOf, run } from "../support/built-files.js";
import fc from "../support/fast-check.js";
import { savedFile } from "../support/text-files.js";
import { read } from "./read-text-file.js";

const TEXTS = JSON.parse(savedFile("texts.json").toString());
const LABELS = [null, null, null, "1.", "(a)", "(i)", "(ii)", "(b)", "2.", "3."];

const SAVED = Object.keys(TEXTS).flatMap((language) => [`resolution-${language}.docx`, `resolution-${language}.pdf`]);
it.each([...SAVED, "other-font-ar.pdf", "justified-ar.pdf"])("reads %s as it was written", async (name) => {
  const written = TEXTS[/(..)\./.exec(name)![1]!];
  const { title, paragraphs, apart, noted } = await read(savedFile(name));
  expect(title).toBe(written.title);
  expect(paragraphs).toMatchObject(
    written.paragraphs.map(([depth, text], index) => ({
      kind: depth === null ? "PREAMBULAR" : "OPERATIVE",
      label: LABELS[index],
      text: text.replace(/\{footnote\}|\{struck\} /, "").replace("{change}", written.inserted),
    })),
  );
  expect(apart.filter((one) => !/^PAGE_HEAD \d$/.test(one))).toEqual([
    `TITLE_BLOCK ${written.session}`,
    `TITLE_BLOCK ${written.title}`,
    `FOOTNOTE 1 ${written.footnote}`,
    `PAGE_HEAD ${written.head}`,
    `STRUCK ${written.deleted}`,
    `STRUCK ${written.struck}`,
  ]);
  expect(noted).toContain(`STRUCK_WORDS ${written.deleted} · ${written.struck}`);
  expect(noted.includes("CHECK_WORDS")).toBe(name.endsWith("ar.pdf"));
});

const encrypted = Buffer.concat([savedFile("word-97.doc").subarray(0, 8), Buffer.from("EncryptedPackage", "utf16le")]);
it.each([
  ["Word 97", savedFile("word-97.doc"), "IS_DOC"],
  ["Word 97 at an odd address", Buffer.concat([Buffer.alloc(1), savedFile("word-97.doc")]).subarray(1), "IS_DOC"],
  ["a PDF with a password", savedFile("password.pdf"), "PROTECTED"],
  ["a Word file with a password", encrypted, "PROTECTED"],
  ["two columns", savedFile("columns.pdf"), "HAS_COLUMNS"],
  ["a scan with a page number", pdfOf([`0 0 595 700 re f ${line("1", 280, 800)}`]), "IS_SCAN"],
  ["a picture in Word", docxOf(paragraph("<w:r><w:drawing><a:blip/></w:drawing></w:r>")), "IS_SCAN"],
  ["no bytes", Buffer.alloc(0), "EMPTY"],
  ["an empty document", docxOf(paragraph(" ")), "EMPTY"],
  ["a cut Word file", savedFile("resolution-en.docx").subarray(0, 5_000), "DAMAGED"],
  ["a cut PDF", savedFile("resolution-en.pdf").subarray(0, -900), "DAMAGED"],
  ["an entity of its own", docxOf(paragraph("&own;")), "DAMAGED"],
  ["OpenDocument", Buffer.from(zipSync({ "content.xml": strToU8("<a/>") })), "OTHER_FORMAT"],
  ["plain text", Buffer.from("Urges bureaus to report."), "OTHER_FORMAT"],
  ["201 pages", pdfOf(new Array(201).fill("")), "TOO_MANY_PAGES"],
])("names the cause for %s", async (_, file, reason) => {
  await expect(read(file)).rejects.toMatchObject({ reason: `TEXT_FILE_${reason}` });
});

describe("the title block", () => {
  // "*" stands for bold type.
  const fileOf = (lines) =>
    docxOf(lines.map((one) => paragraph(one[0] === "*" ? run(one.slice(1), "<w:b/>") : one)).join(""));
  it.each([
    [[], ["Urges bureaus to report"], null],
    [["*Boats"], ["Stolen boats are a danger.", "The Meeting,", "Urges bureaus to report."], "Boats"],
    [
      ["*Boats,", "*engines", "*5/3. Recognizing harbours"],
      ["The Meeting", "Approves the plan."],
      "Recognizing harbours",
    ],
    [["*5/3. Boats;", "*Engines"], ["The Meeting,", "Approves the plan."], "Boats; Engines"],
    [["Kenya, Zambia,", "Togo: draft", "*Boats"], ["The Meeting,", "Approves the plan."], "Boats"],
    [["*RESOLUTION No. 4", "Subject: Stolen boats."], ["NOTING the survey,", "APPROVES the plan."], "Stolen boats."],
    [["*Boats"], ["*I. Harbours", "1. Approves the plan."], "Boats"],
  ])("is %j before %j", async (block, body, title) => {
    const text = await read(fileOf([...block, ...body]));
    expect(text).toMatchObject({ title, text: body.join("\n\n").replace("*", "") });
    expect(text.apart).toEqual(block.map((one) => `TITLE_BLOCK ${one.replace("*", "")}`));
  });

  it("has a counterpart in the date of adoption, also before an annex", async () => {
    const { lines, apart } = await read(
      fileOf(["1. Approves the plan.", "4th plenary meeting", "5 May 2026", "Annex", "Plan"]),
    );
    expect(lines).toEqual(["1. Approves the plan.", "Annex Plan"]);
    expect(apart).toEqual(["CLOSING 4th plenary meeting", "CLOSING 5 May 2026"]);
  });
});

describe("every visible word is in a paragraph or set apart, once", () => {
  // Each "@" becomes a word of its own.
  const sentence = fc
    .tuple(
      fc.constantFrom("", "1. ", "(a) ", "II. ", "Urges ", "The ", "Subject: ", "Annex ", "1 ", "Adopted ", "- "),
      fc.constantFrom("@", "@ @", "@ @ @ @ @ @ @"),
      fc.constantFrom("", ",", ";", ".", ":"),
    )
    .map((parts) => parts.join(""));
  const expectAllWords = async (build) => {
    const words: string[] = [];
    const next = () => words[words.push(`zq${String(words.length).replace(/\d/g, (one) => "abcdefghij"[+one]!)}x`) - 1];
    const { lines, apart } = await read(build((text) => text.replaceAll("@", next)));
    expect(
      [...lines, ...apart]
        .join(" ")
        .match(/zq[a-j]+x/g)!
        .sort(),
    ).toEqual(words.sort());
  };

  it("in Word files", async () => {
    const shapes = [
      (text) => paragraph(text),
      (text) => paragraph(run(text, "<w:b/>"), '<w:pStyle w:val="Heading1"/>'),
      (text) => paragraph(text, '<w:pStyle w:val="Title"/>'),
      (text) => paragraph(text, "<w:rPr><w:del/></w:rPr>"),
      (text) => paragraph(`${run(text)}<w:r><w:br/></w:r><w:ins>${run(text)}</w:ins>${run("@", "<w:strike/>")}`),
      (text) => `<w:sdt><w:sdtContent>${paragraph(`<w:hyperlink>${run(text)}</w:hyperlink>`)}</w:sdtContent></w:sdt>`,
      (text) =>
        `<w:tbl><w:tr><w:tc>${paragraph(text)}</w:tc><w:tc>${paragraph(text)}${paragraph("@")}</w:tc></w:tr></w:tbl>`,
      (text) => paragraph(`<w:r><w:pict><w:txbxContent>${paragraph(text)}</w:txbxContent></w:pict></w:r>`),
    ];
    const block = fc.tuple(fc.constantFrom(...shapes), sentence).map(([shape, text]) => shape(text));
    await fc.assert(
      fc.asyncProperty(fc.array(block, { minLength: 1 }), (blocks) =>
        expectAllWords((fill) => docxOf(fill(blocks.join("")), { footer: fill(paragraph("@")) })),
      ),
    );
  });

  it("in PDFs", async () => {
    const row = fc.record({
      text: sentence,
      x: fc.constantFrom(72, 96),
      size: fc.constantFrom(8, 10, 10, 12),
      step: fc.constantFrom(13, 13, 19, 40),
      ornament: fc.constantFrom("", "", "", "mark", "strike"),
    });
    const draw = (rows, y, direction, fill) =>
      rows.map(({ text, x, size, step, ornament }) => {
        y += direction * step;
        const added = { "": "", mark: line("1", x - 5, y - 4, 6), strike: `60 ${845 - y} 500 0.5 re f\n` }[ornament];
        return added + line(fill(text), x, y, size);
      });
    const rows = fc.array(row, { maxLength: 8 });
    await fc.assert(
      fc.asyncProperty(fc.array(fc.tuple(rows, rows), { minLength: 1, maxLength: 3 }), (pages) =>
        expectAllWords((fill) =>
          pdfOf(
            pages.map(([top, foot]) =>
              [...draw(top, 20, 1, fill), line(fill("@."), 72, 400, 12), ...draw(foot, 830, -1, fill)].join(""),
            ),
          ),
        ),
      ),
      { numRuns: 50 },
    );
  });
});
