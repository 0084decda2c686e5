import { useEffect, useState } from "react";

/** How long the result of a straw poll stays on the screens after its close, in milliseconds. */
export const RESULT_DURATION = 20_000;

/** Returns the id of the straw poll to show: the open one, or the one that has just closed. */
export function useStrawPollId(roundTable: {
  readonly openStrawPoll: { readonly id: string } | null;
}): string | undefined {
  const openId = roundTable.openStrawPoll?.id;
  const [lastId, setLastId] = useState(openId);
  useEffect(() => {
    const timer = setTimeout(() => setLastId(openId), openId ? 0 : RESULT_DURATION);
    return () => clearTimeout(timer);
  }, [openId]);
  return openId ?? lastId;
}
