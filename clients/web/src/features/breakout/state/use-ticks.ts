import { useEffect } from "react";
import { useDraft } from "../../../parts/forms/use-draft.js";
import { type Breakout, followMerges, isSameChoice } from "./breakout-state.js";
import { ticksDraft } from "./draft-names.js";

/**
 * The ticked topics: those of the draft, or else those of the answer, or else those of an earlier ranking. A tick follows its
 * topic through merges. The draft belongs to the breakout, so that it outlasts a ranking that was closed too early.
 */
export function useTicks(breakout: Breakout, rankingId: string) {
  const answer = breakout.answer?.rankingId === rankingId ? breakout.answer : null;
  const filledIn = answer ?? breakout.earlier;
  const present = filledIn?.topicIds ?? [];
  const draft = useDraft(ticksDraft(breakout.id), present.join(" "));
  const ticked = followMerges(breakout, draft.text.split(" ").filter(Boolean));
  const chosen = ticked.filter((id) => breakout.topics.some((topic) => topic.id === id));
  useEffect(() => {
    if (draft.key === "") return;
    // A draft that says the same as the answer would hide a later answer of a colleague.
    if (isSameChoice(ticked, present)) draft.remove();
    // Only events tell of merges, so after a reload the draft could not follow them.
    else if (ticked.join(" ") !== draft.text) draft.write(ticked.join(" "));
  });
  const lost = draft.key === "" ? [] : ticked.filter((id) => !chosen.includes(id));
  const isDeleted = draft.key === "" ? filledIn?.hasLostTopic : lost.some((id) => breakout.removed.has(id));
  const gone = lost.length > 0 ? ("breakout.rank.topicGone" as const) : null;
  return {
    answer,
    draft,
    chosen,
    isSent: chosen.length > 0 && isSameChoice(chosen, answer?.topicIds ?? []),
    isEarlier: !answer && chosen.length > 0 && draft.key === "",
    loss: isDeleted ? ("breakout.rank.topicDeleted" as const) : gone,
  };
}
