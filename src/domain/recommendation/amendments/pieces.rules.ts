import { joinText, type Paragraph } from "../paragraphs.rules.js";
import { withDescendants } from "../structure.rules.js";
import type { DiffPiece } from "../word-diff.rules.js";
import { AmendmentKind } from "./amendment.enums.js";
import type { AmendmentChange } from "./change.rules.js";
import { piecesOf } from "./word-edits.rules.js";
import { ERASED } from "../../erased.rules.js";

/**
 * Returns the text `before` with what a change deletes and inserts. A paragraph that is deleted or moved is shown with its
 * sub-paragraphs.
 */
export function piecesOfChange(
  { kind, paragraphId, text, edits }: Pick<AmendmentChange, "kind" | "paragraphId" | "text" | "edits">,
  before: string | null,
  paragraphs: readonly Paragraph[],
): DiffPiece[] {
  const own: DiffPiece[] = text === null ? [] : [{ op: "INSERT", text }];
  // An erasure leaves no edits, so nobody knows any more which words the change deleted.
  if (before === null || (text === ERASED && !edits)) return own;
  if (text !== null) return edits ? piecesOf(before, edits) : [{ op: "DELETE", text: before }, ...own];
  const whole = joinText(withDescendants(paragraphs, paragraphId!).map((one) => one.text));
  return [{ op: kind === AmendmentKind.MOVE ? "EQUAL" : "DELETE", text: whole }];
}

/** Puts a blank line between the pieces of several changes. */
export function joinPieces(changes: readonly (readonly DiffPiece[])[]): DiffPiece[] {
  return changes.flatMap((pieces, index) =>
    index === 0 ? pieces : [{ op: "EQUAL" as const, text: "\n\n" }, ...pieces],
  );
}
