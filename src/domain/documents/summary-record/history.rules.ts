/** The stored names of the events that change the state of a round table. */
const STATE_CHANGES = [
  "ROUND_TABLE_OPENED",
  "ROUND_TABLE_SUSPENDED",
  "ROUND_TABLE_RESUMED",
  "ROUND_TABLE_CLOSED",
  "ROUND_TABLE_CANCELLED",
  "ROUND_TABLE_REOPENED",
] as const;

export const KINDS = [
  ...STATE_CHANGES,
  "ROUND_TABLE_OPENING_UNDONE",
  "SPLIT_CHANGED",
  "BREAKOUT_OPENED",
  "BREAKOUT_CLOSED",
] as const;

export interface PastEvent {
  readonly roundTableId: string;
  readonly kind: (typeof KINDS)[number];
  readonly at: Date;
  /** The item of a breakout, or the plenary's item of a split; otherwise null. */
  readonly agendaItemId: string | null;
  /** Null except for SPLIT_CHANGED. */
  readonly isSplit: boolean | null;
}

export interface StateChange {
  readonly kind: (typeof STATE_CHANGES)[number];
  readonly at: Date;
}

export interface Period {
  readonly from: Date;
  /** Null while it lasts. */
  readonly until: Date | null;
}

/** An opening that was undone never took place, and neither did what followed it. */
export function stateChangesIn(history: readonly PastEvent[]): StateChange[] {
  const undone = history.findLastIndex(({ kind }) => kind === "ROUND_TABLE_OPENING_UNDONE");
  return history
    .slice(undone + 1)
    .filter((event): event is PastEvent & StateChange => STATE_CHANGES.some((kind) => kind === event.kind));
}

/** Returns when the plenary was split for one of its items. */
export function splitsIn(history: readonly PastEvent[], itemId: string): Period[] {
  const events = history.filter(({ kind, agendaItemId }) => kind === "SPLIT_CHANGED" && agendaItemId === itemId);
  return periodsOf(events, ({ isSplit }) => isSplit === true);
}

/**
 * Whether a region met in a split. Its state does not tell, because it can collect ideas without the quorum to open. But a
 * split opens the breakout of each region that takes part, and the return closes it.
 */
export function metIn(split: Period, history: readonly PastEvent[], copyId: string): boolean {
  const isCancelled = history.some(
    ({ kind, at }) => kind === "ROUND_TABLE_CANCELLED" && overlap(split, { from: at, until: at }),
  );
  const events = history.filter(({ agendaItemId }) => agendaItemId === copyId);
  const asked = periodsOf(events, ({ kind }) => kind === "BREAKOUT_OPENED");
  return !isCancelled && asked.some((period) => overlap(split, period));
}

/** An event that repeats the state, such as another time limit of a split, begins no period. */
function periodsOf(events: readonly PastEvent[], isOn: (event: PastEvent) => boolean): Period[] {
  const periods: { from: Date; until: Date | null }[] = [];
  for (const event of events) {
    const running = periods.at(-1)?.until === null ? periods.at(-1) : undefined;
    if (isOn(event) && !running) periods.push({ from: event.at, until: null });
    if (!isOn(event) && running) running.until = event.at;
  }
  return periods;
}

const overlap = (a: Period, b: Period): boolean => (!a.until || b.from < a.until) && (!b.until || a.from < b.until);
