import type { DocumentNode } from "graphql";
import type { AnyVariables, CombinedError, TypedDocumentNode } from "urql";
import { problemOf } from "../../../sdk/error-handling.js";
import type { Loaded, StoreState } from "../../../sdk/store.js";
import type { Api } from "./client.js";
import { RoundTableEventsDocument } from "../api/generated/events.js";
import { StateOfRoundTableDocument } from "../api/generated/session.js";
import type { Locale, RecommendationFilter, RoundTableEventsSubscription } from "../api/generated/types.js";
import { locale } from "../messages/messages.js";
import { type Phase, watchConnection } from "./connection.js";
import type { RoundTableEvent } from "./event-subjects.js";
import { queryServer } from "./repeated-queries.js";
import { ask, errorOf, reloadEndedStores, Store } from "./stores.js";
import { UPDATE_INTERVAL } from "./throttle.js";

export type RoundTableVariables = { id: string; locale: Locale; texts?: RecommendationFilter };

/** The main query of a page. It must select `liveCursor`. */
export type RoundTableDocument = TypedDocumentNode<
  { readonly roundTable: { readonly liveCursor: string } | null },
  RoundTableVariables
>;

/** What a page shows of a ballot besides its turnout and tally. The server works it out for each vote. */
export interface VoteDetails {
  readonly withOutlook?: boolean;
  /** Which delegations have voted, and how. */
  readonly withVoters?: boolean;
}

/** The main query puts the round table into the cache. This is what else it tells. */
interface MainQuery {
  readonly cursor: string;
  /** The variable `texts`. Set only if the round table has too many texts to load them all. */
  readonly texts: RecommendationFilter | undefined;
}

export interface FeedState extends StoreState<MainQuery>, Partial<MainQuery> {
  /** Whether the round table has been loaded. Nothing can be shown before that. */
  readonly isLoaded: boolean;
  readonly phase: Phase;
  /** The monotonic time at which the page was last up to date, in milliseconds. */
  readonly upToDateUntil: number;
  /** Why the last attempt to load the round table has failed. */
  readonly error?: CombinedError | undefined;
}

/** Events that change the round table but do not contain the new values. After them, the page loads it again. */
const EVENTS_THAT_NEED_A_RELOAD = [
  "AgendaChangedEvent",
  "AgendaItemSuspendedEvent",
  "RecommendationMovedEvent",
  "RoundTableOpeningUndoneEvent",
];

/** Frequent events that other stores follow. */
const FILTER = { exceptKinds: ["POSITION_TAKEN", "TRANSLATIONS_CHANGED", "IDEA_SUPPORT_CHANGED"] };

/**
 * All phones in a hall receive an event at the same moment. These are the times, in milliseconds, over which they
 * spread their requests: short for what everybody is looking at, long for the rest.
 */
export const SHORT_SPREAD = 1_000;
export const LONG_SPREAD = 2_000;

/** How often the page of a cancelled round table asks whether it was reopened, in milliseconds. */
const REOPENING_INTERVAL = 5_000;

const PUT_TO_VOTE = ["UNDER_CONSIDERATION", "ADOPTED", "ENDORSED", "NOT_ADOPTED", "FORWARDED"] as const;

/**
 * Which texts the main query loads: all, or fewer and fewer if the server refuses. A database can hold more texts than the quotas
 * allow, and people must still reach the ballots.
 */
const TEXT_FILTERS: readonly (RecommendationFilter | undefined)[] = [
  undefined,
  { state: ["PROPOSED", ...PUT_TO_VOTE] },
  { state: [...PUT_TO_VOTE] },
];

/**
 * Follows one round table while a page is open: loads it, receives all its events and reports whether the page is up
 * to date.
 */
export class RoundTableFeed {
  private state: FeedState;
  private readonly listeners = new Set<() => void>();
  private readonly store: Store<MainQuery, RoundTableEventsSubscription>;
  private readonly stops: (() => void)[];

  constructor(
    private readonly api: Api,
    private readonly document: RoundTableDocument,
    readonly roundTableId: string,
    details: VoteDetails,
    subscribe = api.subscribe,
  ) {
    const variables = { roundTableId, filterBy: FILTER, withOutlook: false, ...details };
    this.store = new Store({
      load: (signal) => this.load(signal),
      // Votes are delayed by the throttle. The page must not be called up to date before they are shown.
      subscription: { subscribe, query: RoundTableEventsDocument, variables, quiet: UPDATE_INTERVAL + 150 },
      needsLoad: ({ roundTableEvents }) => this.needsReload(roundTableEvents),
      spread: SHORT_SPREAD,
    });
    this.state = { ...this.store.getState(), isLoaded: false, phase: "starting", upToDateUntil: 0 };
    const connection = watchConnection(api.sockets, (phase, upToDateUntil) => this.set({ phase, upToDateUntil }));
    const unwatch = this.store.watch((state) => {
      this.set({ ...state, ...state.data, isLoaded: state.loadCount > 0, error: errorOf(state.problem) });
      connection.setState(state.connection);
    });
    const timer = setInterval(() => void this.restartIfReopened(), REOPENING_INTERVAL);
    this.stops = [unwatch, () => connection.stop(), () => clearInterval(timer)];
  }

  /** For `useSyncExternalStore`. */
  readonly getState = (): FeedState => this.state;
  readonly subscribe = (listener: () => void): (() => void) => {
    this.listeners.add(listener);
    return () => this.listeners.delete(listener);
  };

  /** Calls the listener with each event, once and in order. Returns a function that removes it. */
  onEvent(listener: (event: RoundTableEvent) => void): () => void {
    return this.store.onEvent(({ roundTableEvents }) => listener(roundTableEvents));
  }

  /** Loads the round table now, also after the subscription has ended: the viewer may be admitted again. */
  restart(): void {
    this.store.reload();
    reloadEndedStores();
  }

  /** Loads the round table and all queries of the page again after these events. */
  reloadAfter(changedBy: (event: RoundTableEvent) => boolean): void {
    this.onEvent((event) => changedBy(event) && this.store.invalidate());
  }

  /** Loads a part of the main query again after the events that change it, until the feed stops. */
  queryAfter<Variables extends AnyVariables>(
    changedBy: (event: RoundTableEvent) => boolean,
    query: TypedDocumentNode<unknown, Variables>,
    variables: Variables,
  ): void {
    const store = new Store<unknown>({
      initial: null,
      load: async (signal) => ({ data: await ask(this.api.urql, query, variables, signal) }),
      spread: LONG_SPREAD,
    });
    this.onEvent((event) => changedBy(event) && store.invalidate());
    this.stops.push(store.watch());
  }

  /**
   * Keeps the cache up to date from a second subscription to this round table, from the cursor of the main query. Call it
   * again when `loadCount` changes. Returns a function that stops it.
   */
  followAlso(query: DocumentNode): () => void {
    const store: Store<null, unknown> = new Store({
      subscription: { subscribe: this.api.subscribe, query, variables: { roundTableId: this.roundTableId } },
      load: () => {
        const { loadCount, problem, connection } = store.getState();
        const wasRefused = problem !== null && connection !== "reloading";
        if (loadCount === 0 || wasRefused) return Promise.resolve({ data: null, cursor: this.state.cursor! });
        this.store.invalidate();
        throw new Error("Events were missed, so all queries must be repeated.");
      },
    });
    return store.watch();
  }

  stop(): void {
    for (const stop of this.stops) stop();
  }

  /** A cancellation completes the subscription, so no event tells of the reopening. */
  private async restartIfReopened(): Promise<void> {
    if (this.state.ended !== "COMPLETED" || document.hidden) return;
    const { data } = await queryServer(this.api.urql, StateOfRoundTableDocument, { id: this.roundTableId });
    if (data?.roundTable && data.roundTable.state !== "CANCELLED") this.restart();
  }

  /** Events do not update a filtered list of texts. */
  private needsReload({ __typename }: RoundTableEvent): boolean {
    const mayChangeTexts = __typename === "BallotOpenedEvent" || __typename.startsWith("Recommendation");
    return EVENTS_THAT_NEED_A_RELOAD.includes(__typename) || (this.state.texts !== undefined && mayChangeTexts);
  }

  /** Begins with the filter that has worked last, because a query that is too large costs the server the most. */
  private async load(signal: AbortSignal, texts = this.state.texts): Promise<Loaded<MainQuery> | null> {
    const variables = { id: this.roundTableId, locale: locale(), ...(texts && { texts }) };
    try {
      const cursor = (await ask(this.api.urql, this.document, variables, signal)).roundTable?.liveCursor;
      return cursor ? { data: { cursor, texts }, cursor } : null;
    } catch (error) {
      const fewer = TEXT_FILTERS[TEXT_FILTERS.indexOf(texts) + 1];
      if (fewer && problemOf(error).code === "LIMIT_EXCEEDED") return this.load(signal, fewer);
      throw error;
    }
  }

  private set(part: Partial<FeedState>): void {
    this.state = { ...this.state, ...part };
    for (const listener of this.listeners) listener();
  }
}
