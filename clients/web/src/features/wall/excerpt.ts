import type { Change } from "../region-step/region-step.js";

type Pieces = Change["pieces"];

/** How many unchanged characters stay on each side of a change. */
const CONTEXT = 40;

/** Shortens the unchanged words of an amendment, so that a card shows what changes also in a long paragraph. */
export function excerptOf(pieces: Pieces): Pieces {
  return pieces.map((piece, index) => {
    const { op, text } = piece;
    if (op !== "EQUAL" || pieces.length === 1) return piece;
    const start = index > 0 ? text.slice(0, CONTEXT).replace(/\S*$/, "") : "";
    const end = index < pieces.length - 1 ? text.slice(-CONTEXT).replace(/^\S*/, "") : "";
    return text.length > 2 * CONTEXT ? { ...piece, text: `${start}…${end}` } : piece;
  });
}
