import { useLayoutEffect } from "react";
import { useFeed } from "../../parts/app-context.js";
import { usePresentation } from "./use-presentation.js";

interface WatchPollsProps {
  readonly id: string;
  readonly onChange: (hasOpenPoll: boolean) => void;
}

/** Shows nothing, and reports whether a presentation has an open poll. */
export function WatchPolls({ id, onChange }: WatchPollsProps): null {
  const { presentation } = usePresentation(id, 0, useFeed());
  const hasOpenPoll = presentation?.polls.some(({ state }) => state === "OPEN") ?? false;
  useLayoutEffect(() => {
    onChange(hasOpenPoll);
    return () => onChange(false);
  }, [hasOpenPoll, onChange]);
  return null;
}
