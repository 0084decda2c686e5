import type { PieceOperation } from "../../api/generated/types.js";

interface Piece {
  readonly op: PieceOperation;
  readonly text: string;
}

/** How many words stay beside a change. */
const KEPT = 8;

/** Shortens what has not changed, because the whole paragraph stands on the same page. */
export function aroundChanges(pieces: readonly Piece[]): Piece[] {
  return pieces.map((piece, index) => {
    const words = piece.text.split(" ");
    if (piece.op !== "EQUAL" || pieces.length === 1 || words.length <= 2 * KEPT) return piece;
    const start = index === 0 ? [] : words.slice(0, KEPT);
    const end = index === pieces.length - 1 ? [] : words.slice(-KEPT);
    return { ...piece, text: [...start, "…", ...end].join(" ") };
  });
}
