import { useEffect, useState } from "react";
import { followState } from "../../../../sdk/live.js";
import { overUrql } from "../../../../sdk/urql.js";
import { OpenPollsDocument } from "../../api/generated/presentations.js";
import type { OpenPollsSubscription } from "../../api/generated/types.js";
import { useApp } from "../../parts/app-context.js";
import type { Poll, Presentation } from "./use-presentation.js";

/**
 * Returns a function that tells how many have answered a poll. It subscribes only while a poll is open. Those who run the
 * polls have the number from `usePolls`, and no connection to spare without WebSockets, so it returns null for them.
 */
export function useAnswerCounts(presentation: Presentation | undefined): (poll: Poll) => number | null {
  const { urql, sockets } = useApp().api;
  const [open, setOpen] = useState<OpenPollsSubscription["openPolls"]>([]);
  const isListener = presentation?.mayRun === false;
  const id = isListener && presentation.polls.some(({ state }) => state === "OPEN") ? presentation.id : null;
  useEffect(() => {
    if (id === null) return;
    const live = followState<OpenPollsSubscription, typeof OpenPollsDocument>({
      subscribe: overUrql(urql, sockets),
      query: OpenPollsDocument,
      variables: { id },
      // A poll that has closed keeps its number until its event arrives.
      onEvent: ({ data }) =>
        data &&
        setOpen((known) => [
          ...data.openPolls,
          ...known.filter((one) => data.openPolls.every(({ id }) => id !== one.id)),
        ]),
    });
    return () => live.stop();
  }, [urql, sockets, id]);
  return (poll) =>
    isListener ? Math.max(poll.answerCount ?? 0, open.find((one) => one.id === poll.id)?.answerCount ?? 0) : null;
}
