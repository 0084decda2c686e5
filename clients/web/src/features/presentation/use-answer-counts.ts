import { useState } from "react";
import { OpenPollsDocument } from "../../api/generated/presentations.js";
import { useStateOf } from "../../parts/use-store.js";
import type { Poll, Presentation } from "./use-presentation.js";

/**
 * Returns a function that tells how many have answered a poll. It subscribes only while a poll is open. Those who run the
 * polls have the number from `usePolls`, so it returns null for them.
 */
export function useAnswerCounts(presentation: Presentation | undefined): (poll: Poll) => number | null {
  const isListener = presentation?.mayRun === false;
  const id = isListener && presentation.polls.some(({ state }) => state === "OPEN") ? presentation.id : null;
  // A poll that has closed keeps its number until its event arrives.
  const [counts] = useState(() => new Map<string, number | null>());
  for (const poll of useStateOf(OpenPollsDocument, id)?.openPolls ?? []) counts.set(poll.id, poll.answerCount);
  return (poll) => (isListener ? Math.max(poll.answerCount ?? 0, counts.get(poll.id) ?? 0) : null);
}
