import { useEffect, useState } from "react";
import { tryToStore } from "../../../api/try-to-store.js";

/** How long the results of a poll interrupt a breakout, in milliseconds. */
const RESULTS_DURATION = 120_000;

/** The polls whose results this screen has shown, and the step of the breakout at that time. */
interface Seen {
  readonly ids: string;
  readonly step: string;
}

/**
 * Returns the poll whose results have appeared a moment ago, until the breakout goes on. Results stay shown for good and have
 * no time, so the tab remembers which ones it has seen, also over a reload. `step` is undefined while the breakout loads.
 */
export function useNewResults<Poll extends { readonly id: string }>(
  presentationId: string,
  shown: readonly Poll[] | undefined,
  step: string | undefined,
): Poll | undefined {
  const key = `rotunda.results ${presentationId}`;
  const ids = shown?.map(({ id }) => id).join();
  const [seen, setSeen] = useState(() => JSON.parse(sessionStorage.getItem(key) ?? "null") as Seen | null);
  const isLoaded = ids !== undefined && step !== undefined;
  if (isLoaded && seen?.step !== step) setSeen({ ids, step });
  useEffect(() => {
    tryToStore(sessionStorage, key, JSON.stringify(seen));
    // A reload runs no clean-up. Any other scene does, and what appears meanwhile is not new afterwards.
    return () => sessionStorage.removeItem(key);
  }, [key, seen]);
  useEffect(() => {
    if (!isLoaded) return;
    const timer = setTimeout(() => setSeen({ ids, step }), RESULTS_DURATION);
    return () => clearTimeout(timer);
  }, [isLoaded, ids, step]);
  return isLoaded ? shown?.findLast(({ id }) => seen?.ids.includes(id) === false) : undefined;
}
