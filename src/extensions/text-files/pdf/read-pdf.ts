import type { FileContent, SetApart } from "../file-content.js";
import { fileNote } from "../file-notes.rules.js";
import { FileRefused } from "../file-refused.js";
import { type Page, pageOf } from "./page-lines.rules.js";
import { pdfContent } from "./pdf-content.js";
import { readPages } from "./read-pages.js";

/** Reads a PDF. Throws `FileRefused`, or any error if it is damaged. */
export async function readPdf(bytes: Buffer): Promise<FileContent> {
  // PDF.js reads what it can of a file that was cut off, and says nothing about the rest.
  if (!bytes.includes("%%EOF", Math.max(0, bytes.lastIndexOf("endobj")))) throw new FileRefused("TEXT_FILE_DAMAGED");
  const pages: Page[] = [];
  const beside: SetApart[] = [];
  let hasRecognisedWords = false;
  for await (const { drawing, comments } of readPages(bytes)) {
    const visible = drawing.glyphs.filter(({ isInvisible }) => !isInvisible);
    const isScan = visible.length < drawing.glyphs.length / 2;
    hasRecognisedWords ||= isScan;
    pages.push(
      pageOf(
        isScan ? drawing : { ...drawing, glyphs: visible },
        pages.length + 1,
        pages.at(-1)?.isRightToLeft ?? false,
      ),
    );
    for (const text of drawing.turned) beside.push({ kind: "TEXT_BOX", text: text.trim() });
    for (const text of comments) beside.push({ kind: "COMMENT", text });
  }
  const { paragraphs, setApart, notes } = pdfContent(pages);
  const once = new Map([...setApart, ...beside].map((one) => [`${one.kind} ${one.text}`, one]));
  const isDoubtful = hasRecognisedWords || pages.some(({ isRightToLeft }) => isRightToLeft);
  return {
    format: "PDF",
    paragraphs,
    setApart: [...once.values()].filter(({ text }) => text !== ""),
    notes: isDoubtful ? [...notes, fileNote("CHECK_WORDS")] : notes,
    properties: new Map(),
  };
}
