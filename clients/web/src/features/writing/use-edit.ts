import { useMemo, useState } from "react";
import type { ConflictFieldsFragment } from "../../api/generated/types.js";
import type { Outcome } from "../../parts/forms/action.js";
import { useDraft } from "../../parts/forms/use-draft.js";
import { type CorrectedText, useCorrectedText } from "../reading/use-corrected-text.js";

/** A text as the server has it. */
export interface Saved {
  readonly version: number;
  readonly title: string;
  readonly text: string;
}

export type Conflict = ConflictFieldsFragment["conflicts"][number];
export type Edit = ReturnType<typeof useEdit>;

export const inputOf = ({ text, corrections }: CorrectedText) => ({ text, corrections: [...corrections] });

/**
 * The user's edit of a text on which colleagues may work, too. The fields follow what is saved until the user types. From then on
 * they keep the version on which the edit is based, so that the server can merge it.
 */
export function useEdit(id: string, saved: Saved) {
  const stored = useDraft(`base of ${id}`);
  const isChanged = useIsEdited(id);
  const storedBase = useMemo(() => (stored.text ? (JSON.parse(stored.text) as Saved) : null), [stored.text]);
  // Without a stored base, nobody knows what the edit would undo. The server refuses version 0, and the user is asked.
  const base = !isChanged ? saved : (storedBase ?? { ...saved, version: 0 });
  const title = useDraft(`title ${id}`, base.title);
  const text = useCorrectedText(useDraft(`text ${id}`, base.text));
  const { settle, ...conflicts } = useConflicts();
  const rebase = (): void =>
    stored.write(JSON.stringify({ version: saved.version, title: saved.title, text: saved.text }));
  const afterRebase =
    <Values extends unknown[]>(change: (...values: Values) => void) =>
    (...values: Values): void => {
      if (!isChanged) rebase();
      change(...values);
    };
  const clear = (): void => [title, text].forEach((field) => field.remove());
  return {
    ...conflicts,
    base,
    saved,
    isChanged,
    rebase,
    clear,
    title: { ...title, write: afterRebase(title.write) },
    text: { ...text, write: afterRebase(text.write), correct: afterRebase(text.correct) },
    input: () => ({
      title: title.text.trim(),
      ...inputOf(text),
      resolutions: [...conflicts.choices].map(([key, keepsSaved]) => ({ key, keepsSaved })),
    }),
    /** Must be called with the outcome of saving. */
    settle: (outcome: Outcome<unknown> | null): void => {
      settle(outcome);
      if (outcome?.kind === "done") clear();
    },
  };
}

/** Returns whether the user has typed something that is not saved. */
export function useIsEdited(id: string): boolean {
  return [useDraft(`title ${id}`), useCorrectedText(useDraft(`text ${id}`))].some(({ key }) => key !== "");
}

function useConflicts() {
  const [refusal, setRefusal] = useState<{ readonly reason: string; readonly details?: object } | null>(null);
  /** Whether the saved wording stays, by the key of its conflict. */
  const [choices, setChoices] = useState<ReadonlyMap<string, boolean>>(new Map());
  return {
    conflicts: (refusal?.details as Partial<ConflictFieldsFragment> | undefined)?.conflicts ?? [],
    /** Whether the server no longer knows the version on which the edit is based. */
    isTooOld: refusal?.reason === "STALE_VERSION",
    choices,
    choose: (key: string, keepsSaved: boolean) => setChoices(new Map(choices).set(key, keepsSaved)),
    settle: (outcome: Outcome<unknown> | null): void => {
      if (outcome?.kind === "refused") setRefusal(outcome);
      if (outcome?.kind !== "done") return;
      setRefusal(null);
      setChoices(new Map());
    },
  };
}
