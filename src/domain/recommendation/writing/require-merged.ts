import { refuse } from "../../../platform/kernel/refusal.js";
import { refuseInput } from "../../refusals.js";
import { MAX_PARAGRAPHS } from "../paragraphs.rules.js";
import { requireWithinLimits } from "../text-input.js";
import { type ConflictResolutionInput, ConcurrentEdit } from "../concurrent-edit.errors.js";
import { mergeEdits, type Wording } from "./merge-edits.rules.js";

/** Returns the wording with both edits. Throws `ConcurrentEdit`, or `InvalidInput` if together they make the text too long. */
export function requireMerged(
  base: Wording,
  saved: Wording & { readonly number: number },
  sent: Wording,
  choices: ReadonlyMap<string, boolean>,
): Wording {
  const { title, paragraphs, conflicts } = mergeEdits(base, saved, sent, choices);
  if (conflicts.length > 0) refuse(new ConcurrentEdit(saved.number, conflicts));
  if (paragraphs.length > 0) requireWithinLimits("text", paragraphs);
  return { title, paragraphs };
}

/** Returns by the key of each conflict whether the saved wording stays. */
export function requireChoices(
  resolutions: readonly ConflictResolutionInput[] | null | undefined,
): Map<string, boolean> {
  if (resolutions && resolutions.length > MAX_PARAGRAPHS + 1)
    refuseInput("VALUE_OUT_OF_RANGE", "resolutions", `Send at most ${MAX_PARAGRAPHS + 1} resolutions.`);
  return new Map(resolutions?.map(({ key, keepsSaved }) => [key, keepsSaved]));
}
