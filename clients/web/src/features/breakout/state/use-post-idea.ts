import { useState } from "react";
import { BreakoutPostIdeaDocument } from "../../../api/generated/breakout.js";
import type { PostIdeaInput } from "../../../api/generated/types.js";
import { useAction } from "../../../parts/forms/action.js";
import type { Breakout } from "./breakout-state.js";

/**
 * Posts ideas. The user can miss that the chair shows the names while the form is open, so the first attempt after that is
 * refused with the reason.
 */
export function usePostIdea({ id: breakoutId, hidesNames }: Breakout) {
  const { run, isBusy, problem } = useAction(BreakoutPostIdeaDocument);
  const [namesHidden, setNamesHidden] = useState(hidesNames);
  if (hidesNames && !namesHidden) setNamesHidden(true);
  /** Returns the id of the idea; null if it was not posted. */
  const send = async (input: Omit<PostIdeaInput, "breakoutId" | "namesHidden">): Promise<string | null> => {
    const outcome = await run({ input: { ...input, breakoutId, namesHidden } });
    if (outcome?.kind === "refused" && outcome.reason === "NAMES_SETTING_CHANGED") setNamesHidden(false);
    return outcome?.kind === "done" ? outcome.success.idea.id : null;
  };
  return { send, isBusy, problem };
}
