/** The sittings of one day. */
export interface Day<Sitting> {
  /** The date at the conference, such as 2019-04-09; null for the sittings whose time is not known yet. */
  readonly date: string | null;
  readonly sittings: readonly Sitting[];
}

/** Groups sittings by day, in the order of time. Those without a time come last. `dateOf` returns the date at the conference. */
export function groupByDay<Sitting extends { readonly startsAt: string | null }>(
  sittings: readonly Sitting[],
  dateOf: (at: string) => string,
): Day<Sitting>[] {
  const days = new Map<string | null, Sitting[]>();
  for (const sitting of sittings.toSorted(compareStart)) {
    const date = sitting.startsAt === null ? null : dateOf(sitting.startsAt);
    days.set(date, [...(days.get(date) ?? []), sitting]);
  }
  return [...days].map(([date, ofDay]) => ({ date, sittings: ofDay }));
}

function compareStart(a: { readonly startsAt: string | null }, b: { readonly startsAt: string | null }): number {
  const [first, second] = [a, b].map(({ startsAt }) => (startsAt === null ? Infinity : Date.parse(startsAt)));
  return first === second ? 0 : first! - second!;
}
