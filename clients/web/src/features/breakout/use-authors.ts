import { useMemo, useState } from "react";
import { BreakoutFormerSeatsDocument } from "../../api/generated/breakout.js";
import { locale } from "../../messages/messages.js";
import { useFeed } from "../../parts/app-context.js";
import { nameOf } from "../../parts/names.js";
import { useQuery } from "../../parts/use-query.js";
import type { Breakout, Idea } from "./breakout-state.js";
import type { Seat } from "./participant.js";

/** Returns a function that gives the name of the delegation of an idea, if the viewer may know it. Its seat may have ended. */
export function useAuthors(
  seats: readonly Seat[],
  ideas: Breakout["ideas"] | undefined,
): (idea: Idea) => string | undefined {
  const { roundTableId: id } = useFeed();
  const areSeated = useMemo(() => {
    const seated = new Set(seats.map(({ delegation }) => delegation.id));
    return [...(ideas?.values() ?? [])].every(({ delegation }) => !delegation || seated.has(delegation.id));
  }, [seats, ideas]);
  const [{ data }] = useQuery({
    query: BreakoutFormerSeatsDocument,
    variables: { id, locale: locale() },
    pause: areSeated,
  });
  // A name stays when its seat ends, so that it does not vanish while the former seats load.
  const [names] = useState(() => new Map<string, string>());
  return useMemo(() => {
    const all = [...(data?.roundTable?.attendanceRecord.seats ?? []), ...seats];
    for (const { delegation } of all) names.set(delegation.id, nameOf(delegation));
    return ({ delegation }) => names.get(delegation?.id ?? "");
  }, [seats, data, names]);
}
