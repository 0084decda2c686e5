import type { Problem } from "./error-handling.js";

/**
 * - `connecting`: there is no connection. The SDK reconnects automatically.
 * - `catching up`: connected. Events that were missed are arriving, or your app has not handled all events yet.
 * - `live`: connected, and all events that arrived are handled.
 * - `reloading`: `load` is running, or waits for its next attempt.
 * - `ended`: the subscription has ended and will not start again. `Live.ended` contains the reason.
 */
export type LiveState = "connecting" | "catching up" | "live" | "reloading" | "ended";

/**
 * - `REVOKED`: the person is no longer admitted.
 * - `NOT_FOUND`: the subject does not exist, or not for this person.
 * - `UNAUTHENTICATED`: the person must sign in again.
 * - `COMPLETED`: the server completed the subscription, for example because the round table was cancelled, or the
 *   graphql-ws client was disposed.
 * - `REFUSED`: the request is wrong, and a retry would fail too. `problem` says what to correct.
 * - `FAILED`: a callback of your app threw. `problem.cause` is the error.
 * - `STOPPED`: `stop()` was called.
 */
export type EndReason = "REVOKED" | "NOT_FOUND" | "UNAUTHENTICATED" | "COMPLETED" | "REFUSED" | "FAILED" | "STOPPED";

/** Where a subscription stands: one cursor, or for `conferenceEvents` a list with one for each round table. */
export type After = string | readonly string[];

export interface Ended<Cursor extends After = string> {
  readonly reason: EndReason;
  /** The cursor of the last handled event. If you resume from here after `FAILED`, the event that failed comes again. */
  readonly cursor: Cursor | null;
  readonly problem: Problem | null;
}

/** A running subscription. */
export interface Live<Cursor extends After = string> {
  readonly state: LiveState;
  /** The cursor of the last handled event. If you store data from events, store this cursor with it. */
  readonly cursor: Cursor | null;
  /** Resolves when the subscription has ended and no callback is running. Never rejects. */
  readonly ended: Promise<Ended<Cursor>>;
  /** Ends the subscription. `onEvent` is not called again, but a call that is running may finish. */
  stop(): void;
}

export interface LiveEvent<Data> {
  /**
   * The selected fields. Fields that failed are null, and `errors` says why. Do not change a result of a live query:
   * the next one shares its unchanged parts.
   */
  readonly data: Data | null;
  /** Errors of single fields; almost always empty. The event itself is valid. */
  readonly errors: readonly GraphQLErrorLike[];
  /** The position of this event. Do not parse it: its format may change. */
  readonly cursor: string;
}

/** How a code generator attaches types to a document. The property does not exist at run time. */
export interface TypedDocument<Data, Variables> {
  readonly __apiType?: ((variables: Variables) => Data) | undefined;
}

export interface FollowStateOptions<Data, Query> {
  /** The transport: `overGraphqlWs(…)`, `overApollo(…)`, `overUrql(…)` or your own function. */
  readonly subscribe: Subscribe<Query>;
  /**
   * The subscription document: a string for graphql-ws, a parsed document for Apollo Client and urql, and either for
   * `session.subscribe`. A generated document gives the type of the events.
   */
  readonly query: Query | (Query & TypedDocument<Data, never>);
  /** Required only if the document contains several operations. */
  readonly operationName?: string;
  /** All variables except `after`. */
  readonly variables?: Readonly<Record<string, unknown>>;
  /**
   * Handles one event. If it returns a promise, the next event waits for it. If it throws or rejects, the subscription ends
   * with `FAILED`, and `ended.cursor` is the position before this event.
   */
  readonly onEvent: (event: LiveEvent<Data>) => unknown;
  /** Called when the state or the reason for it changes. `why` is null if there is no problem. Must not throw. */
  readonly onState?: (state: LiveState, why: Problem | null) => void;
  /**
   * The delay before the next attempt, in milliseconds: random, between `from` and a limit that doubles with each failure up
   * to `to`. Default: 500 and 10,000.
   */
  readonly backoff?: { readonly from: number; readonly to: number };
  /** The state changes from "catching up" to "live" after this many milliseconds without an event. Default: 100. */
  readonly quiet?: number;
}

export interface ResumeOptions<Data, Query, Cursor extends After = string> extends FollowStateOptions<Data, Query> {
  /** The cursor to start from: the `liveCursor` of the state that your app already shows. Without it, `load` is called first. */
  readonly after?: Cursor | null;
  /**
   * Loads and shows the current state with a query that selects `liveCursor`. Returns that cursor, or null if the state does
   * not exist for this person. If it throws, it is called again after a delay, except for errors with the code
   * UNAUTHENTICATED, NOT_FOUND or FORBIDDEN. `onEvent` is not called while `load` is running.
   */
  readonly load: (why: LoadReason) => Promise<Cursor | null>;
  /** Called after each successful `load` except the first. The events since the last handled one are not delivered. */
  readonly onReload?: (why: LoadReason) => void;
  /**
   * How many events may wait while `onEvent` is busy. If more arrive, the subscription is closed and opened again after all
   * waiting events are handled. This limits the memory, and no event is lost. Default: 1,000.
   */
  readonly maxPending?: number;
}

/**
 * Why `load` is called. `ROUND_TABLE_JOINED`: `conferenceEvents` sent an event of a round table that has no cursor in the
 * list. The others, except `START`, mean that the server can no longer continue from the app's cursor.
 */
export type LoadReason = "START" | "CURSOR_EXPIRED" | "CURSOR_AHEAD" | "EPOCH_CHANGED" | "ROUND_TABLE_JOINED";

/**
 * Subscribes once and returns a function that unsubscribes. `(payload, sink) => client.subscribe(payload, sink)` of graphql-ws
 * is enough to get every event exactly once. A transport that also calls `opened` and `lost` keeps `Live.state` correct while
 * no events arrive.
 */
export type Subscribe<Query> = (payload: Payload<Query>, sink: Sink) => () => void;

export interface Payload<Query> {
  readonly query: Query;
  readonly operationName?: string;
  /** `after` is updated with each event, so a transport that sends this object again continues from the last event. */
  readonly variables: Record<string, unknown>;
}

/** Receives the messages of a transport. Calls after `error`, `complete` or `lost` are ignored. */
export interface Sink {
  /** Pass each message unchanged. Returns false for a message that is not a new event: do not write it to a cache. */
  next(message: Message): boolean;
  /** Accepts a list of GraphQL errors, a close event or an `Error`. */
  error(error: unknown): void;
  complete(): void;
  /** The connection is open, and the subscription is being sent to the server. */
  opened(): void;
  /** The connection was lost. The SDK subscribes again at once, so the transport must wait before it reconnects. */
  lost(event: unknown): void;
}

export interface Message {
  readonly data?: unknown;
  readonly errors?: readonly GraphQLErrorLike[] | undefined;
  readonly extensions?: unknown;
}

export interface GraphQLErrorLike {
  readonly message: string;
  readonly extensions?: Readonly<Record<string, unknown>> | undefined;
}
