import { Client, type CombinedError, fetchExchange, stringifyDocument } from "urql";
import { overGraphqlWs } from "../../../../sdk/graphql-ws.js";
import { type Live, resume } from "../../../../sdk/live.js";
import type { Api } from "../../live/client.js";
import {
  BreakoutDocument,
  BreakoutEventsDocument,
  BreakoutIdeasDocument,
  BreakoutOurPrioritiesDocument,
} from "../../api/generated/breakout.js";
import type { BreakoutEventsSubscription } from "../../api/generated/types.js";
import { API, type Session } from "../../api/session.js";
import { RETRY_AFTER_REFUSAL } from "../../live/round-table-feed.js";
import { AnswerTracker } from "./answer-tracker.js";
import { type Breakout, type BreakoutEvent, breakoutOf, type Change, withEvents } from "./breakout-state.js";

/** Minimum time between two updates of the page, in milliseconds. */
const UPDATE_INTERVAL = 100;
/** A screen that returns within this time continues from its last event instead of loading all ideas again. */
const CONTINUE_WITHIN = 5 * 60_000;

export interface BreakoutState {
  readonly breakout?: Breakout | undefined;
  /** Why the last attempt to load has failed. */
  readonly error?: CombinedError | undefined;
}

export interface Subject {
  readonly id: string;
  readonly agendaItemId: string;
  readonly roundTableId: string;
  /** The delegation of the viewer. */
  readonly delegationId: string | null;
}

/**
 * Loads a breakout once and applies its events, as long as somebody listens. Thousands of ideas would slow down the cache, so
 * neither passes through it. Responses to mutations add only what is the user's own, so they cannot overwrite an event.
 */
export class BreakoutFeed {
  readonly answer = new AnswerTracker({
    breakout: () => this.state.breakout,
    change: (change) => this.change(change),
    load: async () => {
      const { data, error } = await this.client
        .query(BreakoutOurPrioritiesDocument, { id: this.subject.id })
        .toPromise();
      return !error && data?.node && "ranking" in data.node ? data.node.ranking : null;
    },
  });
  private state: BreakoutState = {};
  private readonly listeners = new Set<() => void>();
  private readonly client: Client;
  private readonly waiting: BreakoutEvent[] = [];
  /** What the user has done since loading began. The response may be older. */
  private ownChanges: Change[] = [];
  private live: Live | undefined;
  private stoppedAt = -Infinity;
  private updateTimer: ReturnType<typeof setTimeout> | undefined;
  private retryTimer: ReturnType<typeof setTimeout> | undefined;

  constructor(
    private readonly api: Api,
    session: Session,
    private readonly subject: Subject,
  ) {
    this.client = new Client({ url: API, preferGetMethod: false, fetch: session.fetch, exchanges: [fetchExchange] });
  }

  /** For `useSyncExternalStore`. */
  readonly getState = (): BreakoutState => this.state;
  readonly subscribe = (listener: () => void): (() => void) => {
    if (this.listeners.size === 0) this.follow(performance.now() - this.stoppedAt < CONTINUE_WITHIN);
    this.listeners.add(listener);
    document.addEventListener("visibilitychange", this.noteVisibility);
    return () => {
      this.listeners.delete(listener);
      if (this.listeners.size > 0) return;
      document.removeEventListener("visibilitychange", this.noteVisibility);
      this.stop();
    };
  };

  /** Notes what the user has done and no event tells. */
  readonly change = (change: Change): void => {
    this.ownChanges.push(change);
    this.applyWaiting();
    if (this.state.breakout) this.set({ breakout: change(this.state.breakout) });
  };

  readonly reload = (): void => {
    this.stop();
    this.follow(false);
  };

  private readonly noteVisibility = (): void => {
    if (document.visibilityState === "visible" && this.subject.delegationId) this.answer.noteReturn();
  };

  private stop(): void {
    clearTimeout(this.retryTimer);
    this.live?.stop();
    this.stoppedAt = performance.now();
    this.applyWaiting();
  }

  private follow(mayContinue: boolean): void {
    const { roundTableId, agendaItemId, delegationId } = this.subject;
    const live: Live = resume<BreakoutEventsSubscription>({
      subscribe: overGraphqlWs(this.api.sockets),
      query: stringifyDocument(BreakoutEventsDocument),
      variables: { roundTableId, agendaItemId },
      after: mayContinue ? (this.live?.cursor ?? null) : null,
      load: () => this.load(() => live.state !== "ended"),
      onEvent: ({ data }) => {
        const event = data?.roundTableEvents;
        if (event) this.waiting.push(event);
        if (event?.__typename === "RankingAnsweredEvent" && event.answeredBy?.id === delegationId)
          this.answer.noteEvent(event.ranking.id);
        if (!this.updateTimer) this.update();
      },
    });
    this.live = live;
    void live.ended.then(({ reason }) => {
      if (reason === "REFUSED") this.retryTimer = setTimeout(this.reload, RETRY_AFTER_REFUSAL);
    });
  }

  /** Later pages are newer than the cursor. That does no harm, because events can be applied twice. */
  private async load(isWanted: () => boolean): Promise<string | null> {
    const { id } = this.subject;
    this.ownChanges = [];
    this.answer.reset();
    const loaded = this.nodeOf(await this.client.query(BreakoutDocument, { id }).toPromise());
    if (!loaded || !("topics" in loaded)) return null;
    let page = loaded.ideas;
    const edges = [...page.edges];
    while (page.pageInfo.hasNextPage && isWanted()) {
      const after = page.pageInfo.endCursor;
      const more = this.nodeOf(await this.client.query(BreakoutIdeasDocument, { id, after }).toPromise());
      if (!more || !("ideas" in more)) return null;
      page = more.ideas;
      edges.push(...page.edges);
    }
    if (!isWanted()) return null;
    const ideas = edges.map(({ node }) => node);
    this.waiting.length = 0;
    this.answer.reset();
    this.set({ breakout: this.ownChanges.reduce((breakout, change) => change(breakout), breakoutOf(loaded, ideas)) });
    return loaded.agendaItem.roundTable.liveCursor;
  }

  private nodeOf<Node>(result: { data?: { node: Node } | undefined; error?: CombinedError | undefined }): Node {
    const { data, error } = result;
    if (data && !error) return data.node;
    this.set({ ...this.state, error });
    throw error ?? new Error("The breakout could not be loaded.");
  }

  /** Shows the first event at once, and those that follow it closely together. */
  private update(): void {
    this.updateTimer = this.waiting.length > 0 ? setTimeout(() => this.update(), UPDATE_INTERVAL) : undefined;
    this.applyWaiting();
  }

  private applyWaiting(): void {
    const [events, { breakout }] = [this.waiting.splice(0), this.state];
    const reader = { delegationId: this.subject.delegationId, now: performance.now() };
    if (breakout && events.length > 0) this.set({ breakout: withEvents(breakout, events, reader) });
  }

  private set(state: BreakoutState): void {
    this.state = state;
    for (const listener of this.listeners) listener();
  }
}
