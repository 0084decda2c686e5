import { useEffect, useState } from "react";
import { useFeed } from "../../../parts/app-context.js";

/** Returns whether the server has dropped the deadline of this ballot, because it passed during an outage. */
export function useIsDeadlineDropped(ballotId: string): boolean {
  const feed = useFeed();
  const [droppedId, setDroppedId] = useState<string | null>(null);
  useEffect(
    () =>
      feed.onEvent((event) => {
        if (event.__typename === "CountdownStoppedEvent" && event.isAfterOutage) setDroppedId(event.ballot.id);
      }),
    [feed],
  );
  return droppedId === ballotId;
}
