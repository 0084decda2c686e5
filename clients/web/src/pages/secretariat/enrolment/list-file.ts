import { encodingOf, isWorkbook, likelyEncoding } from "./text-encoding.js";
import type { ListFile } from "../parts/types.js";

/** In Base64, this fits into a request together with the answers. */
const MOST_BYTES = 1_500_000;

export interface OpenedList {
  readonly file: ListFile;
  /** The content, if it is a text whose encoding the user must confirm. */
  readonly olderText: Uint8Array | null;
}

/** Returns a file as the server needs it; null if it is too large. */
export async function openList(chosen: Blob): Promise<OpenedList | null> {
  const bytes = new Uint8Array(await chosen.arrayBuffer());
  if (isWorkbook(bytes)) {
    const workbook = bytes.length > MOST_BYTES ? await withoutPictures(bytes).catch(() => bytes) : bytes;
    if (workbook.length > MOST_BYTES) return null;
    const binary = Array.from(workbook, (byte) => String.fromCharCode(byte)).join("");
    return { file: { workbook: btoa(binary) }, olderText: null };
  }
  if (bytes.length > 2 * MOST_BYTES) return null;
  const encoding = encodingOf(bytes);
  const file = new TextDecoder(encoding ?? likelyEncoding(bytes)).decode(bytes);
  return new Blob([file]).size > MOST_BYTES ? null : { file: { file }, olderText: encoding ? null : bytes };
}

/** One emblem or photograph can be larger than 5,000 names. */
async function withoutPictures(workbook: Uint8Array): Promise<Uint8Array> {
  const { unzipSync, zipSync } = await import("fflate");
  let size = 0;
  const files = unzipSync(workbook, {
    filter: ({ name, originalSize }) => {
      if (!/\.(xml|rels)$|^mimetype$/.test(name)) return false;
      size += originalSize;
      if (size > 32 * 1024 * 1024) throw new Error("The server would refuse this workbook.");
      return true;
    },
  });
  return zipSync(files);
}
