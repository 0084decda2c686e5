import type { AmendmentChange } from "../../../domain/recommendation/amendments/change.rules.js";
import { byPlace, type Edit, editsBetween } from "../../../domain/recommendation/amendments/word-edits.rules.js";

/**
 * Returns those of the edits that an earlier change made too. `result` is the text that they give. The earlier change may
 * be one of another version, so places are compared in the two results.
 */
export function repeatedEdits(edits: readonly Edit[], result: string, earlier: AmendmentChange): Edit[] {
  const [theirs, differences] = [placed(earlier.edits!), placed(editsBetween(earlier.text!, result, 0))];
  const isSamePlace = (then: number, now: number): boolean => {
    const last = differences.findLast(({ edit }) => edit.from <= then);
    if (!last) return then === now;
    const end = last.start + last.edit.text.length;
    return then <= last.edit.to ? last.start <= now && now <= end : now - end === then - last.edit.to;
  };
  const isAlike = (one: Edit, other: Edit): boolean =>
    one.text === other.text && one.to - one.from === other.to - other.from;
  return placed(edits)
    .filter((own) => theirs.some(({ edit, start }) => isAlike(edit, own.edit) && isSamePlace(start, own.start)))
    .map(({ edit }) => edit);
}

/** Says where each edit starts in the text that they give. */
function placed(edits: readonly Edit[]): { edit: Edit; start: number }[] {
  let shift = 0;
  return edits.toSorted(byPlace).map((edit) => {
    const start = edit.from + shift;
    shift += edit.text.length - (edit.to - edit.from);
    return { edit, start };
  });
}
