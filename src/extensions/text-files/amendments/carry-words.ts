import { followSplit } from "../../../domain/recommendation/amendments/adoption/follow-split.rules.js";
import { rebaseEdits } from "../../../domain/recommendation/amendments/adoption/rebase-edits.rules.js";
import { applyEdits, editsBetween, isSameEdit } from "../../../domain/recommendation/amendments/word-edits.rules.js";
import { joinText, type Paragraph } from "../../../domain/recommendation/paragraphs.rules.js";
import type { Step } from "./comparison.js";
import { replacement } from "./steps.js";

/** What becomes of a step in the current text. If it has neither of the two, the text already reads so. */
export interface Carried {
  /** Steps in the current text. */
  readonly steps: readonly Step[];
  /** What would undo a change since the download, as a step in the downloaded text. */
  readonly overtaken?: Step;
}

/** Carries new words for the paragraph `old` over to what it is now: one paragraph, or the parts of a split. */
export function carryWords(step: Step, old: Paragraph, parts: readonly Paragraph[]): Carried {
  const present = joinText(parts.map(({ text }) => text));
  if (present === old.text) return { steps: [step] };
  // As alternatives, two insertions at one place contradict: the agreed one may be this one in other words.
  const agreed = { edits: editsBetween(old.text, present, 0), number: null, isAlternative: true };
  const own = editsBetween(old.text, step.text!, 1);
  const contested = own.filter((edit) => {
    const { edits, contradictions } = rebaseEdits(old.text, agreed, [edit]);
    // An open amendment may delete what another one has changed, but the author of the file has not seen those words.
    const coversAgreed = agreed.edits.some((one) => one.text !== "" && edit.from < one.to && one.from < edit.to);
    return (
      !agreed.edits.some((one) => isSameEdit(one, edit)) &&
      (contradictions.length > 0 || (edits.length > 0 && coversAgreed))
    );
  });
  const { edits, contradictions } = rebaseEdits(
    old.text,
    agreed,
    own.filter((edit) => !contested.includes(edit)),
  );
  if (contradictions.length > 0) return { steps: [], overtaken: step };
  const change = {
    ...step,
    id: old.id,
    number: 1,
    place: null,
    parentId: null,
    alternatives: [],
    edits,
    levels: step.levels ?? [],
  };
  const steps = followSplit(change, present, parts).map(({ paragraphId, text, levels }) => ({
    ...step,
    ...replacement(
      parts.find(({ id }) => id === paragraphId)!,
      text!,
      levels ?? null,
    ),
  }));
  if (contested.length === 0) return { steps };
  const overtaken = replacement(old, applyEdits(old.text, contested), step.levels);
  return { steps, overtaken };
}
