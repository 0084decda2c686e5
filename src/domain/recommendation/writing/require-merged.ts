import { refuse } from "../../../platform/kernel/refusal.js";
import { refuseInput } from "../../refusals.js";
import { MAX_PARAGRAPHS } from "../paragraphs.rules.js";
import { requireWithinLimits } from "../text-input.js";
import { type ConflictResolutionInput, ConcurrentEdit } from "./concurrent-edit.errors.js";
import { mergeEdits, type Wording } from "./merge-edits.rules.js";

/** Returns the wording with both edits. Throws `ConcurrentEdit`, or `InvalidInput` if together they make the text too long. */
export function requireMerged(
  base: Wording,
  saved: Wording & { readonly number: number },
  sent: Wording,
  resolutions: readonly ConflictResolutionInput[],
): Wording {
  if (resolutions.length > MAX_PARAGRAPHS + 1)
    refuseInput("VALUE_OUT_OF_RANGE", "resolutions", `Send at most ${MAX_PARAGRAPHS + 1} resolutions.`);
  const choices = new Map(resolutions.map(({ key, keepsSaved }) => [key, keepsSaved]));
  const { title, paragraphs, conflicts } = mergeEdits(base, saved, sent, choices);
  if (conflicts.length > 0) refuse(new ConcurrentEdit(saved.number, conflicts));
  if (paragraphs.length > 0) requireWithinLimits("text", paragraphs);
  return { title, paragraphs };
}
