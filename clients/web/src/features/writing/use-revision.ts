import { WritingReviseTextDocument } from "../../api/generated/writing.js";
import { useAction } from "../../parts/forms/action.js";
import { type Saved, useEdit } from "./use-edit.js";

/** The user's edit of a proposed text. Saving merges it with the versions that colleagues have written meanwhile. */
export function useRevision(recommendationId: string, saved: Saved) {
  const edit = useEdit(recommendationId, saved);
  const action = useAction(WritingReviseTextDocument);
  const save = async () => {
    const input = { recommendationId, expectedVersion: edit.base.version, merge: true, ...edit.input() };
    const outcome = await action.run({ input });
    edit.settle(outcome);
    return outcome;
  };
  return { edit, action, save };
}
