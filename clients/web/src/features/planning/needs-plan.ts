import type { RoundTableKind } from "../../api/generated/types.js";

interface Kinded {
  readonly id: string;
  readonly kind: RoundTableKind;
}

interface Timed {
  readonly startsAt: string | null;
  readonly isCancelled?: boolean;
  readonly roundTable: { readonly id: string } | null;
}

/** Returns the round tables that the secretariat must plan. Beside a plenary, a split gives a region its agenda and time. */
export function needingPlan<RoundTable extends Kinded>(roundTables: readonly RoundTable[]): RoundTable[] {
  const hasPlenary = roundTables.some(({ kind }) => kind === "PLENARY");
  return roundTables.filter(({ kind }) => !hasPlenary || kind === "PLENARY" || kind === "PANEL");
}

/** Returns the first of them that has no sitting with a time. */
export const findUntimed = <RoundTable extends Kinded>(
  roundTables: readonly RoundTable[],
  sittings: readonly Timed[],
): RoundTable | undefined =>
  needingPlan(roundTables).find(
    ({ id }) =>
      !sittings.some(({ startsAt, isCancelled, roundTable }) => roundTable?.id === id && startsAt && !isCancelled),
  );
