import type { MergeDifferenceFieldsFragment, MergeOriginFragment, PieceOperation } from "../../api/generated/types.js";
import { t } from "../../messages/messages.js";
import { regionNames } from "./regions-of.js";

export type MergeDifference = NonNullable<MergeDifferenceFieldsFragment["mergeDifference"]>;

interface Piece {
  readonly op: PieceOperation;
  readonly text: string;
}

/** Returns "Merged from Africa and Americas"; null unless the text was merged from texts of regions. */
export const mergedFrom = ({ isFromMerge, originRegions }: MergeOriginFragment): string | null =>
  isFromMerge && originRegions.length > 0 ? t("text.mergedFrom", { regions: regionNames(originRegions) }) : null;

/** Returns the regions whose wording a merge has made an amendment of the chair; null for any other amendment. */
export const proposingRegions = ({ mergeDifference }: Partial<MergeDifferenceFieldsFragment>): string | null =>
  (mergeDifference && regionNames(mergeDifference.proposedRegions)) || null;

/** Up to this many words between two changes are quoted with them. */
const SHORT_GAP = 3;
/** "Per cent" is one unit, in all four languages. */
const NEXT_WORD = /^\s*(?:(?:per|pour|por|في)\s+)?\S*/u;

/** Returns what tells the two wordings of a changed paragraph apart, such as "48 hours" and "72 hours". */
export function wordingsOf(pieces: readonly Piece[]): { readonly kept: string; readonly proposed: string } {
  const changes = [{ before: "", kept: "", proposed: "", after: "" }];
  for (const [index, { op, text }] of pieces.entries()) {
    const last = changes.at(-1)!;
    if (op === "DELETE") last.kept += text;
    else if (op === "INSERT") last.proposed += text;
    else if (index > 0 && index < pieces.length - 1 && text.trim().split(/\s+/).length <= SHORT_GAP) {
      last.kept += text;
      last.proposed += text;
    } else {
      last.after = NEXT_WORD.exec(text)![0];
      changes.push({ before: /\S*\s*$/.exec(text.slice(-40))![0], kept: "", proposed: "", after: "" });
    }
  }
  const side = (name: "kept" | "proposed"): string => {
    const phrases = changes
      .filter(({ kept, proposed }) => kept + proposed !== "")
      .map(({ before, after, ...change }) => {
        // A figure means little without its unit, and words that one side lacks nothing without their place.
        const isOneSided = change.kept.trim() === "" || change.proposed.trim() === "";
        const hasFigure = /\p{N}\s*$/u.test(change.kept) || /\p{N}\s*$/u.test(change.proposed);
        const isUnit = /\p{N}\s*$/u.test(before);
        const phrase = (isOneSided || isUnit ? before : "") + change[name] + (isOneSided || hasFigure ? after : "");
        return phrase.trim().replace(/(.)[.,;:،؛]$/u, "$1");
      });
    return phrases.join(" … ");
  };
  return { kept: side("kept"), proposed: side("proposed") };
}
