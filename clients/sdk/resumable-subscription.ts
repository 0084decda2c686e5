import { endsLoading, type Problem, problemOf, recoveryFor } from "./error-handling.js";
import { EventQueue } from "./event-queue.js";
import { lacksAfter, MISSING_AFTER } from "./missing-after.js";
import { CancellableDelay, IdleDetector, jitter } from "./timers.js";
import type {
  After,
  Ended,
  EndReason,
  FollowStateOptions,
  Live,
  LiveEvent,
  LiveState,
  LoadReason,
  ResumeOptions,
} from "./types.js";

export type SubscriptionOptions<Data, Query, Cursor extends After = string> = FollowStateOptions<Data, Query> &
  Partial<ResumeOptions<Data, Query, Cursor>>;

/** Delays between attempts, in milliseconds. */
const BACKOFF = { from: 500, to: 10_000 };
/** The delay after close code 4429, in milliseconds. */
const LONG_BACKOFF = { from: 20_000, to: 40_000 };
/** The state changes from "live" to "catching up" after this many milliseconds of work without a pause. */
const PATIENCE = 1_000;

/**
 * Subscribes again whenever a subscription ends, from the last event that was handled. Without `load` it follows a
 * subscription that sends states.
 */
export class ResumableSubscription<Data, Query, Cursor extends After = string> implements Live<Cursor> {
  state: LiveState = "connecting";
  cursor: Cursor | null;
  readonly ended: Promise<Ended<Cursor>>;
  private why: Problem | null = null;
  private wasStateReported = false;
  private result: Pick<Ended, "reason" | "problem"> | null = null;
  private queue: EventQueue | null = null;
  private isHandling = false;
  private canResume = true;
  private failures = 0;
  private tokenRenewals = 0;
  private readonly delay = new CancellableDelay();
  private readonly idle: IdleDetector;

  constructor(private readonly options: SubscriptionOptions<Data, Query, Cursor>) {
    this.cursor = options.after ?? null;
    this.idle = new IdleDetector(options.quiet ?? 100, PATIENCE, (isIdle) => {
      if (isIdle) this.resetFailures();
      this.setState(isIdle ? "live" : "catching up", null);
    });
    this.ended = this.run();
  }

  stop(): void {
    this.finish("STOPPED", null);
  }

  private async run(): Promise<Ended<Cursor>> {
    await Promise.resolve();
    try {
      this.canResume = !this.options.load || !lacksAfter(this.options.query);
      if (!this.canResume) console.warn(`rotunda-sdk: ${MISSING_AFTER.message}`);
      if (this.cursor === null && !this.hasEnded()) await this.load("START", null);
      while (!this.hasEnded()) {
        const problem = await this.subscribeOnce();
        if (!this.hasEnded()) await this.recover(problem);
      }
    } catch (error) {
      this.finish("FAILED", problemOf(error));
    }
    const { reason, problem } = this.result ?? { reason: "STOPPED" as const, problem: null };
    return { reason, problem, cursor: this.cursor };
  }

  /** Passes the events of one subscription to the app. Returns why it ended, after all its events are handled. */
  private async subscribeOnce(): Promise<Problem | null> {
    const queue = this.open();
    try {
      for (let next = await queue.take(); next; next = await queue.take()) {
        this.isHandling = true;
        await this.options.onEvent(next.event as LiveEvent<Data>);
        this.isHandling = false;
        this.cursor = next.after as Cursor;
        this.resetFailures();
        if (queue.isOpen) this.idle.update(queue.hasEvents);
      }
    } finally {
      this.isHandling = false;
      queue.end(null);
    }
    return queue.problem;
  }

  private open(): EventQueue {
    const { subscribe, query, operationName, variables, load, maxPending } = this.options;
    const sent: Record<string, unknown> = load ? { ...variables, after: this.cursor } : { ...variables };
    let unsubscribe: (() => void) | null = null;
    let isConnected = false;
    const onActivity = (isBusy: boolean): void => {
      if (!isConnected) this.setState("catching up", null);
      isConnected = true;
      this.idle.update(isBusy || this.isHandling);
    };
    const queue: EventQueue = new EventQueue({
      after: load ? this.cursor : null,
      states: !load,
      limit: Math.max(1, maxPending ?? 1_000),
      opened: () => onActivity(queue.hasEvents),
      accepted: (after) => {
        if (load) sent["after"] = after;
        onActivity(true);
      },
      ended: (problem) => {
        this.idle.reset();
        unsubscribe?.();
        if (problem) this.setState(isConnectionFine(problem) ? "catching up" : "connecting", problem);
      },
    });
    this.queue = queue;
    unsubscribe = subscribe({ query, ...(operationName ? { operationName } : {}), variables: sent }, queue);
    if (!queue.isOpen) unsubscribe();
    else if (!isConnected) this.setState("connecting", this.why);
    return queue;
  }

  /** Decides what happens after the end of a subscription, and waits until it is time to subscribe again. */
  private async recover(problem: Problem | null): Promise<void> {
    if (!problem) return this.finish("COMPLETED", null);
    const recovery = recoveryFor(problem);
    if (recovery === "end") return this.finish(reasonOf(problem), problem);
    if (recovery === "renew token" && (this.tokenRenewals += 1) > 1) return this.finish("UNAUTHENTICATED", problem);
    if (recovery === "reload" && !this.options.load) return this.finish("REFUSED", problem);
    this.failures += 1;
    if (recovery === "retry much later") await this.delay.wait(jitter(LONG_BACKOFF, 1));
    else if (recovery === "retry later" || this.failures > 1) await this.backOff(problem);
    if (recovery === "reload") await this.reload(problem);
    // `load` may depend on the token that only the next connection renews.
    else if (!this.canResume && recovery !== "renew token") await this.reload(MISSING_AFTER);
  }

  private async reload(problem: Problem): Promise<void> {
    // All clients get this error at the same moment. A random delay spreads their requests.
    await this.delay.wait(Math.random() * (this.options.backoff ?? BACKOFF).from);
    await this.load(problem.code as LoadReason, problem);
  }

  private async load(why: LoadReason, cause: Problem | null): Promise<void> {
    const { load, onReload } = this.options;
    if (!load) return;
    for (let problem = cause; !this.hasEnded();) {
      this.setState("reloading", problem);
      try {
        const cursor = await load(why);
        if (this.hasEnded()) return;
        if (cursor === null) return this.finish("NOT_FOUND", problem);
        this.cursor = cursor;
        break;
      } catch (error) {
        problem = problemOf(error);
        if (endsLoading(problem)) return this.finish(reasonOf(problem), problem);
        this.failures += 1;
        this.setState("reloading", problem);
        await this.backOff(problem);
      }
    }
    if (why !== "START" && !this.hasEnded()) onReload?.(why);
  }

  private backOff({ retryAfter }: Problem): Promise<void> {
    return this.delay.wait(retryAfter + jitter(this.options.backoff ?? BACKOFF, this.failures));
  }

  private resetFailures(): void {
    this.failures = 0;
    this.tokenRenewals = 0;
  }

  private finish(reason: EndReason, problem: Problem | null): void {
    if (this.result) return;
    this.result = { reason, problem };
    this.queue?.clear();
    this.queue?.end(null);
    this.idle.reset();
    this.delay.cancel();
    this.setState("ended", problem);
  }

  private setState(state: LiveState, why: Problem | null): void {
    if (this.result && state !== "ended") return;
    if (this.wasStateReported && state === this.state && why?.code === this.why?.code) return;
    this.wasStateReported = true;
    this.state = state;
    this.why = why;
    try {
      this.options.onState?.(state, why);
    } catch (error) {
      this.finish("FAILED", problemOf(error));
    }
  }

  /** A method, because TypeScript would assume that the field does not change during an `await`. */
  private hasEnded(): boolean {
    return this.result !== null;
  }
}

export function reasonOf({ code }: Problem): EndReason {
  if (code === "SIGNED_OUT") return "UNAUTHENTICATED";
  return code === "REVOKED" || code === "NOT_FOUND" || code === "UNAUTHENTICATED" ? code : "REFUSED";
}

/** Whether this code ended the subscription itself, while the connection works. */
function isConnectionFine({ code }: Problem): boolean {
  return code === "GAP" || code === "BEHIND" || code === "ROUND_TABLE_JOINED";
}
