/** Above this share of busy time, each step of a request usually has to wait for the event loop. */
const BUSY_SHARE = 0.5;
/** Arrivals within this time count as one, because a shorter sample shows only their own work. */
const MIN_SAMPLE_MS = 10;
/** So many arrivals in a row must find the node busy. A short burst, such as a room that signs in, is over before that. */
const BUSY_ARRIVALS = 5;
const FIRST_PERIOD_MS = 1_000;
const LONGEST_PERIOD_MS = 8_000;
/** For how long after an arrival more are expected. */
const EXPECTED_MS = 250;

/**
 * Tells whether urgent requests, such as votes, are delayed by the load of this node. It looks at the event loop between their
 * arrivals, and not at how long they take, which also depends on locks and on the distance to the database.
 *
 * Slowing other work hides the load, so a finding holds for a period without samples. It doubles while the load returns.
 */
export class Congestion {
  private sample: { readonly at: number; readonly idle: number } | null = null;
  private busyArrivals = 0;
  private period = FIRST_PERIOD_MS;
  private periodEndsAt = -Infinity;
  private lastArrivalAt = -Infinity;

  /** `idleTime` returns the milliseconds for which the event loop has been idle so far. */
  constructor(private readonly idleTime: () => number = () => performance.eventLoopUtilization().idle) {}

  get isDelaying(): boolean {
    return performance.now() < Math.min(this.periodEndsAt, this.lastArrivalAt + EXPECTED_MS);
  }

  noteArrival(): void {
    const [at, previous] = [performance.now(), this.sample];
    this.lastArrivalAt = at;
    if (at < this.periodEndsAt || (previous && at - previous.at < MIN_SAMPLE_MS)) return;
    this.sample = { at, idle: this.idleTime() };
    if (!previous) return;
    const isBusy = 1 - (this.sample.idle - previous.idle) / (at - previous.at) > BUSY_SHARE;
    this.busyArrivals = isBusy ? this.busyArrivals + 1 : 0;
    if (!isBusy) this.period = FIRST_PERIOD_MS;
    if (this.busyArrivals < BUSY_ARRIVALS) return;
    this.periodEndsAt = at + this.period;
    this.period = Math.min(2 * this.period, LONGEST_PERIOD_MS);
    this.busyArrivals = 0;
    this.sample = null;
  }
}
