import { useEffect, useState } from "react";
import { useApp, useFeed } from "../../parts/app-context.js";
import { RESULT_WHILE_DRAFTING } from "../../parts/text/focus.js";
import { useWatchedBallot } from "./ballot-query.js";

/** Returns whether a result is new and the chair has not gone on, and a function that ends it. */
export function useFreshResult(ballotId: string | undefined): readonly [boolean, () => void] {
  const { clock } = useApp();
  const feed = useFeed();
  const declaredAt = useWatchedBallot(ballotId)?.declaredAt;
  const [leftId, leave] = useState<string>();
  const remaining = ballotId && declaredAt ? Date.parse(declaredAt) + RESULT_WHILE_DRAFTING - clock.now() : 0;
  const isShown = remaining > 0 && leftId !== ballotId;
  useEffect(() => {
    if (!isShown) return;
    const timer = setTimeout(() => leave(ballotId), remaining);
    return () => clearTimeout(timer);
  }, [isShown, remaining, ballotId]);
  useEffect(
    () => feed.onEvent(({ __typename }) => __typename.startsWith("Paragraph") && leave(ballotId)),
    [feed, ballotId],
  );
  return [isShown, () => leave(ballotId)];
}
