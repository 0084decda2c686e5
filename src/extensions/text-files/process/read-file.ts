import type { FileContent } from "../file-content.js";
import { MAX_FILE_CHARACTERS, MAX_FILE_PARAGRAPHS } from "../file-limits.js";
import { FileRefused } from "../file-refused.js";

/** Files before Office 2007 start like this, and so do later ones with a password. */
const COMPOUND_FILE = "\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1";

/** Reads a Word or PDF file, and loads only the library for its format. Throws `FileRefused`. */
export async function readFile(bytes: Buffer): Promise<FileContent> {
  const read =
    formatOf(bytes) === "PDF"
      ? (await import("../pdf/read-pdf.js")).readPdf
      : (await import("../docx/read-docx.js")).readDocx;
  let content: FileContent;
  try {
    content = await read(bytes);
  } catch (error) {
    throw error instanceof FileRefused ? error : new FileRefused("TEXT_FILE_DAMAGED");
  }
  const parts = [...content.paragraphs, ...content.setApart];
  const characters = parts.reduce(
    (sum, one) => sum + one.text.length + ("number" in one ? one.number.label.length : 0),
    0,
  );
  if (parts.length > MAX_FILE_PARAGRAPHS || characters > MAX_FILE_CHARACTERS)
    throw new FileRefused("TEXT_FILE_TOO_MUCH_TEXT");
  if (parts.every((part) => "kind" in part && part.kind === "PAGE_HEAD")) {
    const hasPictures = content.notes.some(({ kind }) => kind === "PICTURES");
    throw new FileRefused(hasPictures ? "TEXT_FILE_IS_SCAN" : "TEXT_FILE_EMPTY");
  }
  return content;
}

/** The first bytes decide, because the name and the media type of a file are often wrong. */
function formatOf(bytes: Buffer): FileContent["format"] {
  const start = bytes.toString("latin1", 0, 1_024);
  // A stream's name may begin at an odd address, so this searches for bytes and not for UTF-16 text.
  const has = (stream: string): boolean => bytes.includes(Buffer.from(stream, "utf16le"));
  if (start === "") throw new FileRefused("TEXT_FILE_EMPTY");
  if (start.startsWith("PK\x03\x04")) return "DOCX";
  if (start.startsWith(COMPOUND_FILE)) {
    if (has("EncryptedPackage")) throw new FileRefused("TEXT_FILE_PROTECTED");
    const isOther = !has("WordDocument") && (has("Workbook") || has("PowerPoint") || has("__substg"));
    throw new FileRefused(isOther ? "TEXT_FILE_OTHER_FORMAT" : "TEXT_FILE_IS_DOC");
  }
  if (/^--.*\r\ncontent-disposition:/i.test(start))
    throw new FileRefused("TEXT_FILE_OTHER_FORMAT", "It came in a form: send the file itself as the request's body.");
  if (start.includes("%PDF-")) return "PDF";
  const isPicture = ["\x89PNG", "\xff\xd8\xff", "II*\0", "MM\0*"].some((one) => start.startsWith(one));
  throw new FileRefused(isPicture ? "TEXT_FILE_IS_SCAN" : "TEXT_FILE_OTHER_FORMAT");
}
