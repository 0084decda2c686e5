import type { ConferenceTimes } from "../../messages/formats.js";
import { useTimes } from "../../parts/app-context.js";
import { useNow } from "../../parts/use-now.js";
import type { RoundTable } from "./viewer.js";

/** When a round table meets. `at` is null if only the first day of the conference is known. */
export interface ComingDay {
  readonly date: string;
  readonly at: string | null;
}

export function useComingDay(roundTable: RoundTable): ComingDay | null {
  const times = useTimes();
  return comingDay(roundTable, times, useNow());
}

/** Returns the day on which a round table that is not open begins or resumes, if that is after today. Nobody is there yet. */
export function comingDay(
  { state, splitItem, resumesAt, sittings, conference }: RoundTable,
  times: Pick<ConferenceTimes, "date">,
  now: number,
): ComingDay | null {
  if ((state !== "SCHEDULED" && state !== "SUSPENDED") || splitItem) return null;
  // The first sitting decides, and not the next one: a round table that opens late must not wait for tomorrow's.
  const at = resumesAt ?? sittings.find(({ isCancelled, startsAt }) => startsAt && !isCancelled)?.startsAt ?? null;
  const date = at ? times.date(at) : conference.startsOn;
  return date > times.date(now) ? { date, at } : null;
}
