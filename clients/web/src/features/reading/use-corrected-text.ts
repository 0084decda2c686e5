import { useMemo } from "react";
import { type DraftField, useDraft } from "../../parts/forms/use-draft.js";
import { type Correction, correctionsIn, draftOf, followEdit } from "./corrections.js";

/** The draft of a text together with the author's corrections to its reading. */
export interface CorrectedText extends DraftField {
  readonly corrections: readonly Correction[];
  /** `text` is needed if it has just been written. */
  readonly correct: (corrections: readonly Correction[], text?: string) => void;
}

export function useCorrectedText(field: DraftField): CorrectedText {
  const stored = useDraft(`corrections of ${field.name}`);
  const file = useDraft(`file of ${field.name}`);
  const corrections = useMemo(() => correctionsIn(stored.text, field.text), [stored.text, field.text]);
  return {
    ...field,
    key: field.key + stored.key.slice(-12),
    corrections,
    correct: (next, text = field.text) => stored.write(draftOf(next, text)),
    write: (next) => {
      field.write(next);
      if (stored.text !== "") stored.write(draftOf(followEdit(corrections, field.text, next), next));
    },
    remove: () => [field, stored, file].forEach((one) => one.remove()),
  };
}
