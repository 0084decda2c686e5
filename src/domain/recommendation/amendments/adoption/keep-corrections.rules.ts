import type { Paragraph } from "../../paragraphs.rules.js";
import type { TextHistory } from "./undo-adoption.rules.js";
import { applyEdits, type Edit, editsBetween, separateEditsBetween } from "../word-edits.rules.js";

/** One paragraph, or the title, before and after an editorial correction. */
export interface Correction {
  readonly before: Paragraph;
  readonly after: Paragraph;
}

/**
 * Returns the history as if the corrections had come before the adoption, so that they outlast its undoing. A correction of
 * words that the adoption brought goes with those words. `splitIds`: the paragraphs that the adoption has split.
 */
export function keepCorrections(
  history: TextHistory,
  corrections: readonly Correction[],
  splitIds: ReadonlySet<string>,
): TextHistory {
  const earlierIds = new Set(history.before.map(({ id }) => id));
  let { before, after } = history;
  for (const correction of corrections) {
    const { id } = correction.before;
    const place = after.findIndex((one) => one.id === id);
    const sourceId = after.slice(0, place + 1).findLast((one) => earlierIds.has(one.id))?.id;
    const wholeId = sourceId !== undefined && splitIds.has(sourceId) ? sourceId : id;
    before = before.map((one) => (one.id === wholeId ? corrected(one, correction) : one));
    after = after.map((one) => (one.id === id ? corrected(one, correction) : one));
  }
  return { before, after, now: history.now };
}

/** Makes a correction in another wording of its paragraph, wherever that has the same words. */
function corrected(paragraph: Paragraph, { before, after }: Correction): Paragraph {
  const differences = editsBetween(before.text, paragraph.text, 0);
  const kept = separateEditsBetween(before.text, after.text).filter(
    (edit) => !differences.some((one) => meet(one, edit)),
  );
  const hasSameLevel = paragraph.id === before.id && paragraph.level === before.level;
  return {
    ...paragraph,
    text: applyEdits(before.text, [...differences, ...kept]),
    level: hasSameLevel ? after.level : paragraph.level,
  };
}

/** What is inserted beside other words, such as a full stop, belongs to them. */
function meet(difference: Edit, { from, to }: Edit): boolean {
  return from === to ? difference.from <= from && from <= difference.to : difference.from < to && from < difference.to;
}
