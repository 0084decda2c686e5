const HOUR = 3_600;
/** The first pauses are short, because most failures are. Together they last three days. */
const PAUSE_SECONDS = [5, 30, 120, 600, HOUR / 2, 2 * HOUR, 5 * HOUR, 10 * HOUR, 14 * HOUR, 20 * HOUR, 24 * HOUR];
/** How long the metrics show a failed attempt. It outlasts the longest pause, so a failure that is repeated stays visible. */
export const FAILURE_SHOWN_SECONDS = 48 * HOUR;

/** Returns the seconds to wait after the failed attempt number `attempt` (from 1); null if it was the last one. */
export function pauseAfter(attempt: number): number | null {
  return PAUSE_SECONDS[attempt - 1] ?? null;
}
