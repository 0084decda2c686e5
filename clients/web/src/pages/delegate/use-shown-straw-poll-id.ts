import { useEffect, useState } from "react";
import { useFeed } from "../../parts/app-context.js";
import { RESULT_DURATION, useStrawPollId } from "../../parts/requests/use-straw-poll-id.js";

/** Like `useStrawPollId`, but a closed straw poll comes back for a moment when the chair corrects or discards it. */
export function useShownStrawPollId(roundTable: Parameters<typeof useStrawPollId>[0]): string | undefined {
  const feed = useFeed();
  const latestId = useStrawPollId(roundTable);
  const [changedId, setChangedId] = useState<string>();
  useEffect(
    () =>
      feed.onEvent((event) => {
        const type = event.__typename;
        if (type === "StrawPollCorrectedEvent" || type === "StrawPollDiscardedEvent") setChangedId(event.strawPollId);
        if (type === "StrawPollOpenedEvent") setChangedId(undefined);
      }),
    [feed],
  );
  useEffect(() => {
    const timer = setTimeout(() => setChangedId(undefined), RESULT_DURATION);
    return () => clearTimeout(timer);
  }, [changedId]);
  return roundTable.openStrawPoll?.id ?? changedId ?? latestId;
}
