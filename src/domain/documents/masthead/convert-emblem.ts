import { type EmblemProblem, MAX_EMBLEM_SIDE } from "./emblem-problems.js";

/** More than 300 pixels for each inch of the masthead. */
const STORED_SIDE = 600;

/**
 * Decodes a whole picture and writes it again as a small, upright PNG file in sRGB, without its metadata. So whatever was
 * uploaded, PDF and DOCX get a file that they can show.
 */
export async function convertEmblem(file: Buffer): Promise<{ content: Uint8Array } | { problem: EmblemProblem }> {
  const library = await import("sharp").catch(() => null);
  if (!library) return { problem: "EMBLEM_UNSUPPORTED" };
  try {
    // Reading the size decodes no pixels. Many usable files cause warnings, for example about their colour profile.
    const picture = library.default(file, { autoOrient: true, failOn: "error", limitInputPixels: false });
    const { width, height } = await picture.metadata();
    if (Math.max(width, height) > MAX_EMBLEM_SIDE) return { problem: "EMBLEM_TOO_MANY_PIXELS" };
    const small = picture.resize(STORED_SIDE, STORED_SIDE, { fit: "inside", withoutEnlargement: true });
    return { content: await small.toColourspace("srgb").png({ compressionLevel: 9 }).toBuffer() };
  } catch (error) {
    // The errors of the decoders have no codes.
    return { problem: /(out of|insufficient) memory/i.test(String(error)) ? "EMBLEM_OUT_OF_MEMORY" : "EMBLEM_DAMAGED" };
  }
}
