import { RequestError } from "../../../platform/graphql/errors.js";

export const MAX_EMBLEM_BYTES = 2 * 1024 * 1024;
export const MAX_EMBLEM_SIDE = 6_000;

/** Why an upload is refused. The key is the `reason` of the error, by which the web app finds its own message. */
const PROBLEMS = {
  EMBLEM_TOO_LARGE: "The file is larger than 2 MiB. Save the picture with fewer pixels; 600 on each side are enough.",
  EMBLEM_TOO_MANY_PIXELS: "The picture is wider or higher than 6,000 pixels. Save it smaller; 600 are enough.",
  EMBLEM_OUT_OF_MEMORY:
    "The picture is too large for the memory of this server. Save it with fewer pixels; 600 on each side are enough.",
  EMBLEM_IS_SVG: "This is an SVG file. Export the emblem as PNG or JPEG.",
  EMBLEM_OTHER_FORMAT:
    "This is not a PNG or JPEG file, whatever its name says. Save the emblem in one of these formats.",
  EMBLEM_IN_FORM: "The file was sent in a form. Send the file itself as the body of the request.",
  EMBLEM_DAMAGED: "The file is incomplete or damaged. Save or download the picture again.",
  EMBLEM_UNSUPPORTED: "This server cannot read pictures, because its optional package sharp is missing.",
} as const;

export type EmblemProblem = keyof typeof PROBLEMS;

export function emblemError(reason: EmblemProblem): RequestError {
  const isLimit = ["EMBLEM_TOO_LARGE", "EMBLEM_TOO_MANY_PIXELS", "EMBLEM_OUT_OF_MEMORY"].includes(reason);
  return new RequestError(isLimit ? "LIMIT_EXCEEDED" : "BAD_REQUEST", PROBLEMS[reason], { reason });
}

/** Returns null if a file starts like PNG or JPEG. The decoder knows more formats, which must never reach it. */
export function signatureProblem(file: Buffer): EmblemProblem | null {
  const start = file.toString("latin1", 0, 4_096);
  if (start.startsWith("\x89PNG\r\n\x1a\n") || start.startsWith("\xff\xd8\xff")) return null;
  if (file.length === 0 || start.startsWith("\x89PNG")) return "EMBLEM_DAMAGED";
  if (/^--.*\r\ncontent-disposition:/i.test(start)) return "EMBLEM_IN_FORM";
  // In UTF-16, each of these letters has a zero byte.
  return /<(!doctype |\w+:)?svg\b/i.test(start.replaceAll("\0", "")) ? "EMBLEM_IS_SVG" : "EMBLEM_OTHER_FORMAT";
}

/** Reads the size in pixels from the header. */
export const sizeOfPng = (png: Buffer): { width: number; height: number } => ({
  width: png.readUInt32BE(16),
  height: png.readUInt32BE(20),
});
