/**
 * Lets LibreOffice save the invented texts of texts.json as the Word and PDF files of this folder. The files are
 * committed, so only who changes them needs `soffice`, and the fonts Liberation, DejaVu and Noto.
 */
import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import * as docx from "docx";

const texts = JSON.parse(readFileSync(join(import.meta.dirname, "texts.json"), "utf8"));
const work = mkdtempSync(join(tmpdir(), "text-files-"));
const PASSWORD = {
  EncryptFile: { type: "boolean", value: "true" },
  DocumentOpenPassword: { type: "string", value: "harbour" },
};

for (const language of Object.keys(texts)) await save(`resolution-${language}`, resolution(language), "docx", "pdf");
await save("columns", resolution("en", { columns: 2 }), "pdf");
await save("other-font-ar", resolution("ar", { arabicFont: "Noto Sans Arabic" }), "pdf");
await save("justified-ar", resolution("ar", { isJustified: true }), "pdf");
await save("password", resolution("en"), `pdf:writer_pdf_Export:${JSON.stringify(PASSWORD)}`);
await save("word-97", resolution("en"), "doc");
rmSync(work, { recursive: true });

async function save(name, document, ...formats) {
  const source = join(work, `${name}.docx`);
  writeFileSync(source, await docx.Packer.toBuffer(document));
  const options = [`-env:UserInstallation=file://${work}/profile`, "--headless", "--outdir", import.meta.dirname];
  for (const format of formats)
    execFileSync("soffice", [...options.slice(0, 2), "--convert-to", format, ...options.slice(2), source]);
}

/** The pages are small, so that a footnote and a page head interrupt the text. */
function resolution(language, { columns = 1, arabicFont = "DejaVu Sans", isJustified = language === "fr" } = {}) {
  const text = texts[language];
  const isArabic = language === "ar";
  const run = (words, options, Run = docx.TextRun) => new Run({ text: words, rightToLeft: isArabic, ...options });
  const paragraph = (children, options) =>
    new docx.Paragraph({ children, bidirectional: isArabic, spacing: { after: 120 }, ...options });
  const change = { id: 1, author: "Delegation", date: "2026-05-04T09:00:00Z" };
  const special = {
    footnote: [new docx.FootnoteReferenceRun(1)],
    struck: [run(text.struck, { strike: true })],
    change: [run(text.deleted, change, docx.DeletedTextRun), run(text.inserted, change, docx.InsertedTextRun)],
  };
  const levels = ["decimal", isArabic ? "arabicAbjad" : "lowerLetter", isArabic ? "decimal" : "lowerRoman"].map(
    (format, level) => ({
      level,
      format,
      text: (isArabic ? ["%1 -", "(%2)", "’%3‘"] : ["%1.", "(%2)", "(%3)"])[level],
      style: { paragraph: { indent: { left: 480 * (level + 1), hanging: 480 } } },
    }),
  );
  const body = text.paragraphs.map(([level, words]) =>
    paragraph(
      words.split(/[{}]/).flatMap((part) => special[part] ?? run(part)),
      {
        ...(level !== null && { numbering: { reference: "list", level } }),
        ...(isJustified && { alignment: "both" }),
      },
    ),
  );
  const pageNumber = new docx.TextRun({ children: [docx.PageNumber.CURRENT] });
  return new docx.Document({
    styles: { default: { document: { run: { font: isArabic ? arabicFont : "Liberation Serif", size: 24 } } } },
    numbering: { config: [{ reference: "list", levels }] },
    footnotes: { 1: { children: [paragraph([run(` ${text.footnote}`, { size: 20 })])] } },
    sections: [
      {
        properties: { page: { size: { width: 9_000, height: 9_500 } }, column: { count: columns, space: 500 } },
        headers: { default: new docx.Header({ children: [paragraph([run(text.head)])] }) },
        footers: { default: new docx.Footer({ children: [paragraph([pageNumber], { alignment: "center" })] }) },
        children: [paragraph([run(text.session)]), paragraph([run(text.title, { bold: true, size: 28 })]), ...body],
      },
    ],
  });
}
