import type { AmendmentChange } from "./change.rules.js";
import { rebaseEdits } from "./adoption/rebase-edits.rules.js";
import type { Edit } from "./word-edits.rules.js";

/**
 * Whether the chair can rule that two amendments to `text` are alternatives, because both insert words at one place.
 * `other` is pending, or part of the text if `isOtherInText` is set.
 */
export function mayBeAlternatives(
  text: string,
  other: AmendmentChange,
  isOtherInText: boolean,
  pending: AmendmentChange,
): boolean {
  return isOtherInText ? contestInsertions(text, other, pending) !== null : insertAtOnePlace(text, other, pending);
}

/** Whether two pending amendments to `text` insert words at one place, so that the chair can rule them alternatives. */
function insertAtOnePlace(text: string, one: AmendmentChange, other: AmendmentChange): boolean {
  if (!one.edits || !other.edits || !haveSameTarget(one, other)) return false;
  const { edits, number } = one;
  const [both, either] = [false, true].map((isAlternative) =>
    rebaseEdits(text, { edits, number, isAlternative }, other.edits!),
  );
  return either!.contradictions.length > both!.contradictions.length;
}

/**
 * Returns the edits of a pending amendment if an adopted one that inserted words at the same place is an alternative to
 * it: the words would replace the adopted ones, so they are contested. Returns null if there is no such place.
 */
export function contestInsertions(text: string, adopted: AmendmentChange, pending: AmendmentChange): Edit[] | null {
  if (!pending.edits || !haveSameTarget(adopted, pending)) return null;
  const insertions = (adopted.edits ?? []).filter(({ from, to }) => from === to).map((edit) => edit.text);
  const edits = pending.edits.map((edit) => {
    if (edit.from !== edit.to) return edit;
    const before = insertions.find((words) => text.slice(0, edit.from).endsWith(words));
    const after = insertions.find((words) => text.startsWith(words, edit.from));
    const words = before ?? after;
    if (words === undefined) return edit;
    const from = before === undefined ? edit.from : edit.from - words.length;
    const contested = { by: adopted.number, original: "", adopted: words.trim() };
    return { ...edit, from, to: from + words.length, contested };
  });
  return edits.some((edit, index) => edit !== pending.edits![index]) ? edits : null;
}

function haveSameTarget(one: AmendmentChange, other: AmendmentChange): boolean {
  return one.parentId === other.parentId && one.paragraphId === other.paragraphId;
}
