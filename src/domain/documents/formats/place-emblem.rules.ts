import type { Picture } from "../document.js";

/** The room for the emblem in points. A wide logo gets more width than a round seal. */
const ROOM = { width: 120, height: 60 };

/** Returns the file of an emblem, and its size on the page in points. */
export function placeEmblem({ dataUrl, width, height }: Picture): { png: Buffer; width: number; height: number } {
  const scale = Math.min(ROOM.width / width, ROOM.height / height);
  const png = Buffer.from(dataUrl.slice(dataUrl.indexOf(",") + 1), "base64");
  return { png, width: width * scale, height: height * scale };
}
