import { utf8Of } from "../../../../../../common/utf8.js";
import type { ListFile } from "../parts/types.js";

/** In Base64, this fits into a request together with the answers. */
const MOST_BYTES = 1_500_000;

/** Returns a file as the server needs it, or the key of the message that says why it cannot be sent. */
export async function openList(chosen: Blob): Promise<ListFile | "list.tooLarge" | "list.notUtf8"> {
  const bytes = new Uint8Array(await chosen.arrayBuffer());
  if (isWorkbook(bytes)) {
    const workbook = bytes.length > MOST_BYTES ? await withoutPictures(bytes).catch(() => bytes) : bytes;
    if (workbook.length > MOST_BYTES) return "list.tooLarge";
    return { workbook: btoa(Array.from(workbook, (byte) => String.fromCharCode(byte)).join("")) };
  }
  if (bytes.length > MOST_BYTES) return "list.tooLarge";
  const file = utf8Of(bytes);
  return file === null ? "list.notUtf8" : { file };
}

/** Returns whether the file is a workbook (.xlsx, .xls or .ods) and not a text. The server tells them apart. */
function isWorkbook(bytes: Uint8Array): boolean {
  const start = [...bytes.subarray(0, 4)].map((byte) => byte.toString(16)).join();
  return start === "50,4b,3,4" || start === "d0,cf,11,e0";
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
