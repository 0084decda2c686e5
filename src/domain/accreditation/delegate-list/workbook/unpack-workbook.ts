import { Unzip, UnzipInflate } from "fflate";
import { WorkbookRefused } from "./workbook-refused.js";

/** A workbook with 5,000 people in 30 columns has about 8 MiB. */
const MOST_UNPACKED_BYTES = 32 * 1024 * 1024;
/** A piece unpacks to at most a thousand times its size, so the limit is noticed after 4 MiB more at the latest. */
const PIECE_BYTES = 4_096;
/** Workbooks before Excel 2007 start like this, and so do later ones with a password. */
const COMPOUND_FILE = Buffer.from("d0cf11e0a1b11ae1", "hex");

/**
 * Returns the XML files of an .xlsx workbook by their paths. It counts the bytes that really come out, because the sizes in a
 * ZIP file can be false. Throws `WorkbookRefused`.
 */
export function unpackWorkbook(bytes: Buffer): Map<string, Buffer> {
  if (bytes.subarray(0, COMPOUND_FILE.length).equals(COMPOUND_FILE)) {
    const isProtected = bytes.includes(Buffer.from("EncryptedPackage", "utf16le"));
    throw new WorkbookRefused({ reason: isProtected ? "WORKBOOK_PROTECTED" : "WORKBOOK_IS_XLS" });
  }
  const files = new Map<string, Buffer>();
  let size = 0;
  const zip = new Unzip((file) => {
    if (!/\.(xml|rels)$|^mimetype$/.test(file.name)) return;
    const pieces: Uint8Array[] = [];
    file.ondata = (error, piece, isLast) => {
      if (error) throw error;
      size += piece.length;
      if (size > MOST_UNPACKED_BYTES)
        throw new WorkbookRefused({
          reason: "WORKBOOK_TOO_LARGE",
          detail: "Unpacked, the workbook has more than 32 MiB.",
        });
      pieces.push(piece);
      if (isLast) files.set(file.name, Buffer.concat(pieces));
    };
    file.start();
  });
  zip.register(UnzipInflate);
  for (let at = 0; at < bytes.length; at += PIECE_BYTES)
    zip.push(bytes.subarray(at, at + PIECE_BYTES), at + PIECE_BYTES >= bytes.length);
  if (files.get("mimetype")?.includes("opendocument.spreadsheet"))
    throw new WorkbookRefused({ reason: "WORKBOOK_IS_ODS" });
  return files;
}
