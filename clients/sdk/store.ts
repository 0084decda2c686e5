import { endsLoading, type Problem, problemOf } from "./error-handling.js";
import { reasonOf, ResumableSubscription } from "./resumable-subscription.js";
import { Loader } from "./store-loader.js";
import { AFTER_REFUSAL } from "./store-timing.js";
import type { Loaded, StoreOptions, StoreState, TypedLiveQuery } from "./store-types.js";
import { jitter } from "./timers.js";
import type { After, Ended, Live, LiveEvent, LiveState } from "./types.js";

export type * from "./store-types.js";

/** All times are in milliseconds. Events within this one cause one query. */
const GATHER = 300;
/** How long a query or the connection may be missing before the store is behind. */
const PATIENCE = 4_000;
/** After a longer time without listeners, loading costs less than catching up. */
const CONTINUE_WITHIN = 5 * 60_000;
/** The codes of problems that the programmer must correct. */
const MISTAKE = /^(GRAPHQL_|BAD_USER_INPUT|NOT_SENT)/;

/**
 * Keeps data current while somebody listens: loads it, applies events, repeats what fails, and says when it is behind.
 * `subscribe` and `getState` fit `useSyncExternalStore` of React.
 */
export class LiveStore<Data, Event = Data, Query = string> {
  private state: StoreState<Data>;
  private readonly listeners = new Set<() => void>();
  private readonly eventListeners = new Set<(event: Event) => void>();
  private readonly loader: Loader<Loaded<Data> | null | undefined>;
  private live: Live<After> | null = null;
  private isConnected = false;
  /** Where the subscription stood when the last listener left, and when. */
  private left: { readonly cursor: After; readonly at: number } | null = null;
  private leaveParent: (() => void) | undefined;
  private parentLoadCount: number | undefined;
  private readonly waiting: Event[] = [];
  /** The events and changes since the running query was sent. Its result may be older. */
  private overtaking: ((data: Data) => Data)[] = [];
  private updateTimer: ReturnType<typeof setTimeout> | undefined;
  private lateTimer: ReturnType<typeof setTimeout> | undefined;
  private isLate = false;
  /** How often the subscription has failed since its last good message. */
  private refusals = 0;
  private lastWarning: string | undefined;

  /** Without `load`, a generated document gives the type of the data. */
  constructor(options: StoreOptions<Data, Event, Query> & TypedLiveQuery<Data>);
  constructor(options: StoreOptions<Data, Event, Query>);
  constructor(private readonly options: StoreOptions<Data, Event, Query>) {
    const { load, initial, subscription, parent } = options;
    if (!load && !subscription) throw new TypeError("A store needs load or subscription: { subscribe, query }.");
    if (!load && options.apply) throw new TypeError("With apply, a store needs load.");
    if (load && subscription && !/\bafter\b/.test(JSON.stringify(subscription.query)))
      throw new TypeError("With load, the subscription needs $after.");
    this.state = {
      data: initial,
      isCurrent: false,
      isBehind: false,
      problem: null,
      ended: null,
      connection: "connecting",
      loadCount: 0,
    };
    this.loader = new Loader({
      load: async (signal, extend) => {
        this.applyWaiting();
        this.overtaking = [];
        this.set({ ended: null });
        return load?.(signal, extend);
      },
      loaded: (result) => (load ? this.loaded(result) : this.follow(null)),
      failed: (problem) => (endsLoading(problem) ? this.end(reasonOf(problem), problem) : this.set({ problem })),
    });
    if (initial === undefined) this.loader.plan(0);
    this.parentLoadCount = parent?.getState().loadCount;
    parent?.onEvent((event) => this.receive(event));
  }

  readonly getState = (): StoreState<Data> => this.state;

  /** Calls the listener after each change of the state. Returns a function that removes it. The last one stops the store. */
  readonly subscribe = (listener: () => void): (() => void) => {
    const own = (): void => listener();
    if (this.listeners.add(own).size === 1) this.start();
    return () => void (this.listeners.delete(own) && this.listeners.size === 0 && this.stop());
  };

  /** Calls the listener with each event, once and in order. Returns a function that removes it. */
  onEvent(listener: (event: Event) => void): () => void {
    this.eventListeners.add(listener);
    return () => void this.eventListeners.delete(listener);
  }

  /** Adds what the user has done and no event tells. Like an event, it may be applied to data that already has it. */
  readonly change = (change: (data: Data) => Data): void => {
    this.applyWaiting();
    if (this.loader.isRunning) this.overtaking.push(change);
    if (this.state.data !== undefined) this.set({ data: change(this.state.data) });
  };

  /** Loads the data again after a pause, once for all calls until then. */
  invalidate(pause = GATHER + Math.random() * (this.options.spread ?? 0)): void {
    this.loader.plan(pause);
    this.set({});
  }

  /** Loads the data again now, in place of a query that is running. */
  readonly reload = (): void => {
    this.loader.plan(0);
    if (this.listeners.size > 0) this.loader.start();
  };

  private start(): void {
    const { parent, subscription, load } = this.options;
    const parentHasLoaded = (): boolean => {
      const before = this.parentLoadCount;
      this.parentLoadCount = parent?.getState().loadCount;
      return before !== this.parentLoadCount;
    };
    if (load && this.left && performance.now() - this.left.at < CONTINUE_WITHIN) this.follow(this.left.cursor);
    else if (parentHasLoaded() || subscription || this.state.ended) this.loader.plan(0);
    this.leaveParent = parent?.subscribe(() => (parentHasLoaded() ? this.reload() : this.set({})));
    this.loader.start();
    this.set({});
  }

  private stop(): void {
    this.left = this.live?.cursor ? { cursor: this.live.cursor, at: performance.now() } : null;
    this.leaveParent?.();
    this.loader.stop();
    this.unfollow();
    this.set({ connection: "connecting" });
  }

  private loaded(result: Loaded<Data> | null | undefined): void {
    if (result === null) return this.end("NOT_FOUND", null);
    if (result?.data === undefined) throw new TypeError("load must return { data } or null.");
    const data = this.overtaking.splice(0).reduce<Data>((before, change) => change(before), result.data);
    if (this.options.subscription && !this.live) {
      if (!result.cursor) throw new TypeError("With a subscription, load must return { data, cursor }.");
      this.follow(result.cursor);
    }
    this.set({ data, problem: null, loadCount: this.state.loadCount + 1 });
  }

  private follow(after: After | null): void {
    this.unfollow();
    // The server cannot continue from the cursor. The next result of `load` starts a new subscription.
    const load = (): Promise<null> => {
      this.unfollow();
      this.reload();
      return Promise.resolve(null);
    };
    const live: Live<After> = new ResumableSubscription<Event, Query, After>({
      ...this.options.subscription!,
      ...(after && { after, load }),
      onEvent: (message) => this.noteMessage(message),
      onState: (state) => void (live === this.live && this.noteConnection(state)),
    });
    this.live = live;
    void live.ended.then(({ reason, problem }) => {
      if (live !== this.live) return;
      if (reason === "REFUSED" || reason === "FAILED") this.startAgainLater(problem);
      else this.end(reason, problem);
    });
  }

  private unfollow(): void {
    const { live } = this;
    this.live = null;
    this.isConnected = false;
    live?.stop();
  }

  private noteConnection(connection: LiveState): void {
    const isOpen = connection === "live" || connection === "catching up";
    // Without `load`, the data is old until the first message of each connection.
    this.isConnected = isOpen && (this.isConnected || this.options.load !== undefined);
    this.set({ connection });
  }

  private noteMessage({ data, errors }: LiveEvent<Event>): void {
    if (errors.length === 0) this.refusals = 0;
    if (!this.options.load) {
      if (!data || errors.length > 0) return this.startAgainLater(problemOf(errors));
      this.isConnected = this.live?.state !== "connecting";
      return this.set({ data: data as unknown as Data, problem: null });
    }
    // The server could not read all that the event has changed.
    if (!data || errors.length > 0) this.invalidate();
    if (data) this.receive(data);
  }

  private receive(event: Event): void {
    const { needsLoad, apply } = this.options;
    if (needsLoad?.(event, this.state.data)) this.invalidate();
    if (apply) this.waiting.push(event);
    for (const listener of this.eventListeners) listener(event);
    if (!this.updateTimer) this.update();
  }

  /** Shows the first event at once, and those that follow it closely together. */
  private update(): void {
    const { interval } = this.options;
    this.updateTimer = interval && this.waiting.length > 0 ? setTimeout(() => this.update(), interval) : undefined;
    this.applyWaiting();
  }

  private applyWaiting(): void {
    const events = this.waiting.splice(0);
    const apply = (data: Data): Data => {
      const next = this.options.apply!(data, events);
      if (next === undefined) throw new TypeError("apply must return the data.");
      return next;
    };
    try {
      if (events.length > 0) this.change(apply);
    } catch (error) {
      this.startAgainLater(problemOf(error));
    }
  }

  private startAgainLater(problem: Problem | null): void {
    this.unfollow();
    this.refusals += 1;
    this.loader.plan((problem?.retryAfter ?? 0) + jitter(AFTER_REFUSAL, this.refusals));
    this.set({ problem, connection: "connecting" });
  }

  private end(ended: Ended["reason"], problem: Problem | null): void {
    this.unfollow();
    this.set({ ended, problem, connection: "ended" });
  }

  /** Works out `isCurrent` and `isBehind`, and tells the listeners if anything has changed. */
  private set(part: Partial<StoreState<Data>>): void {
    if (part.problem) this.warn(part.problem);
    const before = this.state;
    const next = { ...before, ...part };
    const { subscription, parent } = this.options;
    const isFollowing = this.listeners.size > 0 && !next.ended;
    const hasEvents = subscription ? this.isConnected : /live|catching/.test(parent?.getState().connection ?? "live");
    this.noteWaiting(isFollowing && (this.loader.isRunning || !hasEvents));
    next.isCurrent = isFollowing && hasEvents && !this.loader.isDue;
    next.isBehind = isFollowing && (this.isLate || next.problem !== null);
    if (Object.entries(next).every(([key, value]) => before[key as keyof typeof before] === value)) return;
    this.state = next;
    for (const listener of [...this.listeners]) listener();
  }

  /** The store keeps trying, so a program that reads only `data` would never learn of its mistake. */
  private warn({ code, message }: Problem): void {
    if (!MISTAKE.test(code) || message === this.lastWarning) return;
    this.lastWarning = message;
    console.warn(`rotunda-sdk: A store's request was refused: ${message}`);
  }

  private noteWaiting(isWaiting: boolean): void {
    if (isWaiting)
      this.lateTimer ??= setTimeout(() => {
        this.isLate = true;
        this.set({});
      }, PATIENCE);
    else {
      clearTimeout(this.lateTimer);
      this.lateTimer = undefined;
      this.isLate = false;
    }
  }
}
