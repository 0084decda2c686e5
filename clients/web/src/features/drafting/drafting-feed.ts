import { Client, type CombinedError, fetchExchange, stringifyDocument } from "urql";
import { overGraphqlWs } from "../../../../sdk/graphql-ws.js";
import { type Live, resume } from "../../../../sdk/live.js";
import type { Api } from "../../live/client.js";
import { DraftingEventsDocument, DraftingTextDocument } from "../../api/generated/drafting.js";
import type { DraftingEventsSubscription, Locale } from "../../api/generated/types.js";
import { API, type Session } from "../../api/session.js";
import { RETRY_AFTER_REFUSAL } from "../../live/round-table-feed.js";
import {
  type Drafting,
  type DraftingEvent,
  draftingOf,
  type Position,
  withEvent,
  withPosition,
} from "./drafting-state.js";

/** Minimum time between two updates of the page, and between an event and the query that it causes, in milliseconds. */
const UPDATE_INTERVAL = 100;
const RETRY_AFTER_FAILURE = 3_000;

export interface DraftingState {
  readonly drafting?: Drafting | undefined;
  /** Why the last attempt to load has failed. */
  readonly error?: CombinedError | undefined;
}

export interface Subject {
  readonly id: string;
  readonly roundTableId: string;
  readonly locale: Locale;
  /** The time over which pages spread their queries after an event, in milliseconds. 0 for the staff and the hall. */
  readonly spread: number;
}

/**
 * Follows a text while a screen shows it. Positions, marks and the focus are applied from their events. Brackets depend on the
 * language, so the text is loaded again when its amendments change.
 */
export class DraftingFeed {
  private state: DraftingState = {};
  /** Can be newer than `state`, which changes at most ten times a second. */
  private drafting: Drafting | undefined;
  private readonly client: Client;
  private listener: (() => void) | undefined;
  private live: Live | undefined;
  /** Queries run one after the other, so that an old response never replaces a newer one. */
  private lastQuery: Promise<unknown> = Promise.resolve();
  /** The events since the running query was sent. Its response may be older. */
  private newerEvents: DraftingEvent[] | undefined;
  /** How many positions of each delegation have arrived. */
  private readonly eventCounts = new Map<string, number>();
  private updateTimer: ReturnType<typeof setTimeout> | undefined;
  private loadTimer: ReturnType<typeof setTimeout> | undefined;
  private retryTimer: ReturnType<typeof setTimeout> | undefined;

  constructor(
    private readonly api: Api,
    session: Session,
    private readonly subject: Subject,
  ) {
    this.client = new Client({ url: API, preferGetMethod: false, fetch: session.fetch, exchanges: [fetchExchange] });
  }

  /** For the `useSyncExternalStore` of one component. */
  readonly getState = (): DraftingState => this.state;
  readonly subscribe = (listener: () => void): (() => void) => {
    this.listener = listener;
    this.follow();
    return () => {
      this.listener = undefined;
      clearTimeout(this.retryTimer);
      this.live?.stop();
    };
  };

  /** Loads the text now. It resolves when the page has the response, or the error. */
  readonly refresh = async (): Promise<void> => {
    await this.load().catch(() => this.loadAfter(RETRY_AFTER_FAILURE));
  };

  /**
   * Call it before sending a position, and the returned function when the server has confirmed it. The position is then shown
   * even if the connection for events is lost. If an event about the delegation came meanwhile, the events decide.
   */
  expect(position: Position): () => void {
    const seen = this.eventCounts.get(position.delegationId);
    return () => {
      if (!this.drafting || this.eventCounts.get(position.delegationId) !== seen) return;
      this.drafting = withPosition(this.drafting, position);
      this.publish(this.state.error);
    };
  }

  private follow(): void {
    const { id, roundTableId } = this.subject;
    this.live = resume<DraftingEventsSubscription>({
      subscribe: overGraphqlWs(this.api.sockets),
      query: stringifyDocument(DraftingEventsDocument),
      variables: { id, roundTableId },
      load: () => this.load(),
      onEvent: ({ data }) => void (data && this.apply(data.roundTableEvents)),
    });
    void this.live.ended.then(({ reason }) => {
      if (reason === "REFUSED") this.retryTimer = setTimeout(() => this.follow(), RETRY_AFTER_REFUSAL);
    });
  }

  private apply(event: DraftingEvent): void {
    this.newerEvents?.push(event);
    const before = this.drafting!;
    const after = withEvent(before, event);
    if (!after) return this.loadAfter(UPDATE_INTERVAL + Math.random() * this.subject.spread);
    this.drafting = after;
    if (event.__typename === "PositionTakenEvent") {
      this.eventCounts.set(event.delegation.id, (this.eventCounts.get(event.delegation.id) ?? 0) + 1);
      if (this.subject.spread === 0 && losesLastOpponent(before, after)) this.loadAfter(UPDATE_INTERVAL);
    }
    this.updateTimer ??= setTimeout(() => this.publish(this.state.error), UPDATE_INTERVAL);
  }

  private loadAfter(delay: number): void {
    this.loadTimer ??= setTimeout(() => {
      this.loadTimer = undefined;
      if (this.listener) void this.refresh();
    }, delay);
  }

  private load(): Promise<string | null> {
    const cursor = this.lastQuery.then(() => this.query());
    this.lastQuery = cursor.catch(() => undefined);
    return cursor;
  }

  private async query(): Promise<string | null> {
    const { id, roundTableId, locale } = this.subject;
    // This query also covers the events for which one is planned.
    clearTimeout(this.loadTimer);
    this.loadTimer = undefined;
    const newerEvents: DraftingEvent[] = (this.newerEvents = []);
    const { data, error } = await this.client.query(DraftingTextDocument, { id, roundTableId, locale }).toPromise();
    this.newerEvents = undefined;
    if (!data || error) {
      this.publish(error);
      throw error ?? new Error("The text could not be loaded.");
    }
    if (!data.roundTable || !data.recommendation) return null;
    const { focus, liveCursor } = data.roundTable;
    const loaded = draftingOf(data.recommendation, focus?.recommendationId === id ? focus.paragraphId : null);
    this.drafting = newerEvents.reduce((drafting, event) => withEvent(drafting, event) ?? drafting, loaded);
    if (this.subject.spread === 0 && losesLastOpponent(loaded, this.drafting)) this.loadAfter(UPDATE_INTERVAL);
    this.publish(undefined);
    return liveCursor;
  }

  private publish(error: CombinedError | undefined): void {
    clearTimeout(this.updateTimer);
    this.updateTimer = undefined;
    this.state = { drafting: this.drafting, error };
    this.listener?.();
  }
}

/** Only the server knows whether such an amendment can be agreed now. */
const losesLastOpponent = (before: Drafting, after: Drafting): boolean =>
  after.amendments.some(
    ({ canBeAgreed, opponentIds }, index) =>
      !canBeAgreed && opponentIds.length === 0 && before.amendments[index]!.opponentIds.length > 0,
  );
