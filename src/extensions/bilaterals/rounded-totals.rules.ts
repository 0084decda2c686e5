/** The smallest difference that the secretariat can see. */
const STEP = 5;

/**
 * The secretariat decides when delegations are free. If it left time for only two of them, an exact number would tell whether
 * they meet. So it sees rounded numbers, which one meeting more or less does not change in such a case.
 */
export interface RoundedTotals {
  readonly arranged: number;
  readonly requested: number;
}

/** Returns the totals of an arrangement as the secretariat sees them. Both are 0 if there are fewer than 10 requests. */
export function roundTotals({ arranged, requested }: RoundedTotals): RoundedTotals {
  if (requested < 2 * STEP) return { arranged: 0, requested: 0 };
  const all = roundUp(requested);
  if (requested - arranged < STEP) return { arranged: all, requested: all };
  return { arranged: Math.floor(arranged / STEP) * STEP, requested: all };
}

/**
 * Returns whether the same slots were open to all delegations. Then it does not depend on who meets whom whether all
 * meetings fit, only on the pattern of the requests, and the secretariat may know it. `busy` has the slots of each delegation.
 */
export function areEquallyFree(
  delegationIds: readonly string[],
  busy: Readonly<Record<string, readonly string[]>>,
): boolean {
  return new Set(delegationIds.map((id) => (busy[id] ?? []).toSorted().join())).size <= 1;
}

/** Returns how many tables of a slot the secretariat sees in use: the number of meetings, rounded up. It is never 0. */
export const roundTablesInUse = (meetings: number, tables: number): number =>
  Math.min(tables, Math.max(STEP, roundUp(meetings)));

const roundUp = (count: number): number => Math.ceil(count / STEP) * STEP;
