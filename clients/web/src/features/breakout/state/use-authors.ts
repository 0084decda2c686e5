import { useCallback } from "react";
import { useDelegationNames } from "../../../parts/round-table/use-delegation-names.js";
import type { Breakout, Idea } from "./breakout-state.js";
import type { Seat } from "./participant.js";

/** Returns a function that gives the name of the delegation of an idea, if the viewer may know it. Its seat may have ended. */
export function useAuthors(
  seats: readonly Seat[],
  ideas: Breakout["ideas"] | undefined,
): (idea: Idea) => string | undefined {
  const ids = [...(ideas?.values() ?? [])].map(({ delegation }) => delegation?.id);
  const names = useDelegationNames(seats, ids);
  return useCallback(({ delegation }) => names.get(delegation?.id ?? ""), [names]);
}
