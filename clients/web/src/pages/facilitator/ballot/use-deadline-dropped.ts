import { useEffect, useState } from "react";
import { useFeed } from "../../../parts/app-context.js";

/**
 * Returns whether the server has dropped the deadline of this ballot, because it passed during an outage. A chair can stop a
 * countdown only before its end. `isOver`: the deadline that the page shows has passed.
 */
export function useIsDeadlineDropped(ballotId: string, isOver: boolean): boolean {
  const feed = useFeed();
  const [droppedId, setDroppedId] = useState<string | null>(null);
  useEffect(
    () =>
      feed.onEvent((event) => {
        if (isOver && event.__typename === "CountdownStoppedEvent" && event.ballot.id === ballotId)
          setDroppedId(ballotId);
      }),
    [feed, ballotId, isOver],
  );
  return droppedId === ballotId;
}
