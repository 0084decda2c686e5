import type { DocumentNode } from "graphql";
import type { CombinedError, TypedDocumentNode } from "urql";
import { type EndReason, type Live, resume } from "../../../sdk/live.js";
import { overUrql } from "../../../sdk/urql.js";
import type { Api } from "./client.js";
import { RoundTableEventsDocument } from "../api/generated/events.js";
import type { Locale, RecommendationFilter, RoundTableEventsSubscription } from "../api/generated/types.js";
import { locale } from "../messages/messages.js";
import { type Connection, type Phase, watchConnection } from "./connection.js";
import type { RoundTableEvent } from "./event-subjects.js";
import { responseOf } from "./late-responses.js";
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

export interface FeedState {
  /** Whether the round table has been loaded. Nothing can be shown before that. */
  readonly isLoaded: boolean;
  readonly phase: Phase;
  /** The monotonic time at which the page was last up to date, in milliseconds. */
  readonly upToDateUntil: number;
  /** Why the subscription has ended; null while it is active. */
  readonly ended: EndReason | null;
  /** How often the round table has been loaded. When this changes, other queries must be repeated. */
  readonly loadCount: number;
  /** The variable `texts` of the main query. Set only if the round table has too many texts to load them all. */
  readonly texts?: RecommendationFilter | undefined;
  /** Why the last attempt to load the round table has failed. */
  readonly error?: CombinedError | undefined;
}

/** Events that change the round table but do not contain the new values. After them, the page loads it again. */
const EVENTS_THAT_NEED_A_RELOAD = ["AgendaChangedEvent", "AgendaItemSuspendedEvent", "RoundTableOpeningUndoneEvent"];

/** When a further subscription of a page is refused, for example by a node that is not upgraded yet, in milliseconds. */
export const RETRY_AFTER_REFUSAL = 10_000;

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
  private state: FeedState = { isLoaded: false, phase: "starting", upToDateUntil: 0, ended: null, loadCount: 0 };
  private readonly stateListeners = new Set<() => void>();
  private readonly eventListeners = new Set<(event: RoundTableEvent) => void>();
  private readonly connection: Connection;
  private live: Live;
  /** The cursor of the last main query. */
  private loadedAt: string | null = null;
  private reloadTimer: ReturnType<typeof setTimeout> | undefined;

  constructor(
    private readonly api: Api,
    private readonly document: RoundTableDocument,
    readonly roundTableId: string,
    private readonly details: VoteDetails,
    private readonly transport = overUrql(api.urql, api.sockets),
  ) {
    this.connection = watchConnection(api.sockets, (phase, upToDateUntil) => this.set({ phase, upToDateUntil }));
    this.live = this.follow();
  }

  /** For `useSyncExternalStore`. */
  readonly getState = (): FeedState => this.state;
  readonly subscribe = (listener: () => void): (() => void) => {
    this.stateListeners.add(listener);
    return () => this.stateListeners.delete(listener);
  };

  /** Calls the listener with each event, once and in order. Returns a function that removes it. */
  onEvent(listener: (event: RoundTableEvent) => void): () => void {
    this.eventListeners.add(listener);
    return () => this.eventListeners.delete(listener);
  }

  /**
   * Follows the round table again after the subscription has ended, for example because the viewer may be admitted
   * again.
   */
  restart(): void {
    clearTimeout(this.reloadTimer);
    this.reloadTimer = undefined;
    this.live.stop();
    this.set({ ended: null });
    this.live = this.follow();
  }

  /**
   * Keeps the cache up to date from a second subscription to this round table, from where the feed has started. Call it again
   * when `loadCount` changes. Returns a function that stops it.
   */
  followAlso(query: DocumentNode): () => void {
    const { urql, sockets } = this.api;
    const live = resume({
      subscribe: overUrql(urql, sockets),
      query,
      variables: { roundTableId: this.roundTableId },
      load: (why) => {
        // After any other reason, events were missed, so all queries must be repeated.
        if (why !== "START") this.restart();
        return Promise.resolve(why === "START" ? this.loadedAt : null);
      },
      onEvent: () => undefined,
    });
    void live.ended.then(({ reason }) => {
      if (reason === "REFUSED") this.reloadTimer ??= setTimeout(() => this.restart(), RETRY_AFTER_REFUSAL);
    });
    return () => live.stop();
  }

  stop(): void {
    clearTimeout(this.reloadTimer);
    this.connection.stop();
    this.live.stop();
    this.stateListeners.clear();
    this.eventListeners.clear();
  }

  private follow(): Live {
    const live = resume<RoundTableEventsSubscription, typeof RoundTableEventsDocument>({
      subscribe: this.transport,
      query: RoundTableEventsDocument,
      variables: { roundTableId: this.roundTableId, withOutlook: false, ...this.details },
      load: () => this.load(),
      onEvent: ({ data }) => {
        if (!data) return;
        for (const listener of this.eventListeners) listener(data.roundTableEvents);
        // Spread over one second, so that the devices in a hall do not all load the round table at once.
        if (this.needsReload(data.roundTableEvents))
          this.reloadTimer ??= setTimeout(() => this.restart(), Math.random() * 1_000);
      },
      onState: (state) => this.connection.setState(state),
      // Votes are delayed by the throttle. The page must not be called up to date before they are shown.
      quiet: UPDATE_INTERVAL + 150,
    });
    void live.ended.then(({ reason }) => {
      if (live === this.live && reason !== "STOPPED") this.set({ ended: reason });
    });
    return live;
  }

  /** Events do not update a filtered list of texts. */
  private needsReload({ __typename }: RoundTableEvent): boolean {
    const mayChangeTexts = __typename === "BallotOpenedEvent" || __typename.startsWith("Recommendation");
    return EVENTS_THAT_NEED_A_RELOAD.includes(__typename) || (this.state.texts !== undefined && mayChangeTexts);
  }

  /** Begins with the filter that has worked last, because a query that is too large costs the server the most. */
  private async load(attempt = TEXT_FILTERS.indexOf(this.state.texts)): Promise<string | null> {
    const texts = TEXT_FILTERS[attempt];
    const variables = { id: this.roundTableId, locale: locale(), ...(texts && { texts }) };
    const result = await this.api.urql.query(this.document, variables, { requestPolicy: "network-only" }).toPromise();
    const { data, error } = result;
    const isTooLarge = error?.graphQLErrors.some(({ extensions }) => extensions["code"] === "LIMIT_EXCEEDED");
    if (isTooLarge && attempt + 1 < TEXT_FILTERS.length) return this.load(attempt + 1);
    if (!data || (error && !data.roundTable)) {
      this.set({ error });
      throw error ?? new Error("The round table could not be loaded.");
    }
    this.loadedAt = responseOf(result).roundTable?.liveCursor ?? null;
    if (data.roundTable) this.set({ isLoaded: true, loadCount: this.state.loadCount + 1, texts, error: undefined });
    return this.loadedAt;
  }

  private set(part: Partial<FeedState>): void {
    this.state = { ...this.state, ...part };
    for (const listener of this.stateListeners) listener();
  }
}
