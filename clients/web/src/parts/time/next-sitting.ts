/** The values of a sitting that say when it takes place. */
export interface PlannedSitting {
  readonly startsAt: string | null;
  readonly endsAt: string | null;
  readonly isCancelled: boolean;
  readonly isMine: boolean;
  readonly roundTable?: { readonly id: string; readonly state?: string } | null;
}

/** How long a sitting without a planned end is shown as the present one, in milliseconds. */
const USUAL_LENGTH = 2 * 3_600_000;

/** Returns whether a sitting is over, is taking place or comes later, as planned. `now` is the time of the server. */
export function phaseOf({ startsAt, endsAt }: PlannedSitting, now: number): "over" | "now" | "later" {
  if (startsAt === null || Date.parse(startsAt) > now) return "later";
  const end = endsAt === null ? Date.parse(startsAt) + USUAL_LENGTH : Date.parse(endsAt);
  return end > now ? "now" : "over";
}

/**
 * Returns the sitting where the user has to be: the last one that has begun, or else the next one. `sittings` must be in the
 * order of time.
 */
export function findNextSitting<Sitting extends PlannedSitting>(
  sittings: readonly Sitting[],
  now: number,
): Sitting | undefined {
  const own = sittings.filter(
    ({ isMine, isCancelled, startsAt, roundTable }) =>
      isMine && !isCancelled && startsAt !== null && roundTable?.state !== "CLOSED",
  );
  const isIn = (phase: string) => (sitting: Sitting) => phaseOf(sitting, now) === phase;
  return own.findLast(isIn("now")) ?? own.find(isIn("later"));
}
