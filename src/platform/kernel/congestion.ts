/** Above this share of busy time, each step of a request usually has to wait for the event loop. */
const BUSY_SHARE = 0.5;
/** Arrivals within this time count as one, because a shorter sample shows only their own work. */
const MIN_SAMPLE_MS = 10;
/** A request is slow if it takes this many times as long as the fastest. */
const SLOW_FACTOR = 2;
/** The fastest duration grows with each sample, in case the database has moved further away. */
const AGEING = 1.01;
/** Delayed requests must outnumber the others by so many. A short burst, such as a room that signs in, is over before that. */
const DELAYED_LEAD = 5;
const FIRST_PERIOD_MS = 1_000;
const LONGEST_PERIOD_MS = 8_000;
/** A finding so soon after a period has the same cause. */
const RETURN_MS = 2_000;
/** For how long after an arrival more are expected. */
const EXPECTED_MS = 250;

/**
 * Tells whether urgent requests, such as votes, are delayed by the load of this node: they are slow, and its event loop is
 * busy. Either alone is no sign. A request can be slow because of a lock, and a busy node can still be quick.
 *
 * Slowing other work hides the load, so a finding holds for a period. It doubles while the load returns.
 */
export class Congestion {
  private sample: { readonly at: number; readonly idle: number } | null = null;
  /** Unknown until a request has run without load. Until then all count as slow. */
  private fastest: number | null = null;
  private lead = 0;
  private period = FIRST_PERIOD_MS;
  private periodEndsAt = -Infinity;

  /** `idleTime` returns the milliseconds for which the event loop has been idle so far. */
  constructor(private readonly idleTime: () => number = () => performance.eventLoopUtilization().idle) {}

  get isDelaying(): boolean {
    return this.sample !== null && performance.now() < Math.min(this.periodEndsAt, this.sample.at + EXPECTED_MS);
  }

  /** Measures a request that has just begun. One that fails says nothing, because it may have done little. */
  async watch<T>(request: Promise<T>): Promise<T> {
    const [at, idle, previous] = [performance.now(), this.idleTime(), this.sample];
    if (previous && at - previous.at < MIN_SAMPLE_MS) return request;
    this.sample = { at, idle };
    const result = await request;
    if (previous) this.judge(at, 1 - (idle - previous.idle) / (at - previous.at) > BUSY_SHARE);
    return result;
  }

  private judge(startedAt: number, wasBusy: boolean): void {
    const now = performance.now();
    const duration = now - startedAt;
    const wasProtected = startedAt < this.periodEndsAt;
    if (wasProtected || !wasBusy) this.fastest = Math.min(duration, (this.fastest ?? duration) * AGEING);
    if (wasProtected) return;
    const isDelayed = wasBusy && duration > SLOW_FACTOR * (this.fastest ?? 0);
    this.lead = Math.max(0, this.lead + (isDelayed ? 1 : -1));
    if (this.lead < DELAYED_LEAD) return;
    const hasReturned = now - this.periodEndsAt < RETURN_MS;
    this.period = hasReturned ? Math.min(2 * this.period, LONGEST_PERIOD_MS) : FIRST_PERIOD_MS;
    this.periodEndsAt = now + this.period;
    this.lead = 0;
  }
}
