import type { LiveEvent, TopicHead } from "./live-event.js";

/**
 * Everything about a viewer that decides what an event shows, for example the role. Subscribers with equal attributes
 * receive identical messages. Computed by the server; never contains an id or a token.
 */
export type Attributes = Readonly<Record<string, string>>;

/** The result of a successful permission check for a subscription. */
export interface SubscriptionGrant {
  /** The head of the topic, read in the same statement as the permission. */
  readonly topic: TopicHead;
  /** The subscription starts after the event with this `seq`, which is never larger than that of the head. */
  readonly after: number;
  /** The mark of that event. */
  readonly mark: number;
  /** The account that subscribes. An event that revokes its access ends the subscription. */
  readonly principalId: string;
  readonly attributes: Attributes;
  /** True: start with the current state, and send only the newest event if the client is behind. */
  readonly newestOnly: boolean;
  /** Without it, the subscription sends all events. */
  readonly filter?: EventFilter | undefined;
}

/** Decides which events of a topic a subscription sends. */
export interface EventFilter {
  /** Subscribers share a cohort only if their filters have the same key. */
  readonly key: string;
  /** Returns the events to send, in order. It must not reveal more than the events show to viewers with these attributes. */
  select(events: readonly LiveEvent[], attributes: Attributes): readonly LiveEvent[] | Promise<readonly LiveEvent[]>;
  /**
   * An SQL condition on `live_event e` that holds at least for those events, so that a subscriber that is behind does not load
   * the others. `$1` is the topic, and the values begin with `$5`.
   */
  readonly condition: { readonly sql: string; readonly values: readonly unknown[] };
  /** Events that may wait are collected until this time has passed since the last ones, so that `select` gets them together. */
  readonly intervalMs?: number;
}

/** One subscription to several topics. It goes on while at least one of them does. */
export interface GroupGrant {
  readonly grants: readonly SubscriptionGrant[];
  /** Calls `join` for each topic to which the viewer is admitted later. */
  watch(join: (grant: SubscriptionGrant) => void): AdmissionWatch;
}

export interface AdmissionWatch {
  /** After the event `seq`, the viewer has lost access to a topic, or it has ended. A later event may admit the viewer again. */
  left(topicId: string, seq: number): void;
  stop(): void;
}

/** The return value of a subscription's resolver. It carries the grant to `subscribeToEvents` and is never iterated. */
export class LiveSource implements AsyncIterable<never> {
  constructor(readonly grant: SubscriptionGrant | GroupGrant) {}

  [Symbol.asyncIterator](): AsyncIterator<never> {
    throw new Error("A LiveSource cannot be iterated. Pass it to Hub.join");
  }
}

/**
 * The return value of a resolver whose subscription does not read the event log, because nothing may be stored about its changes.
 * `start` returns a function that stops it.
 */
export class PolledSource implements AsyncIterable<never> {
  constructor(readonly start: (channel: Channel) => () => void) {}

  [Symbol.asyncIterator](): AsyncIterator<never> {
    throw new Error("A PolledSource cannot be iterated.");
  }
}

/** The way from a `PolledSource` to its client. */
export interface Channel {
  isReady(): boolean;
  /**
   * Executes the client's document on a value and sends the result. Returns false if the client cannot receive it now. Never
   * rejects: an error ends the subscription. `cursor` names a whole state, so that the SDK can follow it.
   */
  send(root: object, cursor?: string): Promise<boolean>;
  readonly position?: SinkPosition | undefined;
}

/** Describes a cohort: subscribers that share one execution of a document per event. */
export interface CohortDefinition {
  readonly key: string;
  /**
   * Returns the GraphQL result for an event as JSON. Throws `NotShareable` if the result depends on the viewer, and
   * `RequestError` if the subscription must end. `isUrgent`: its reads go before others.
   */
  render(event: LiveEvent, isUrgent: boolean): Promise<string>;
}

/** Returns the cohort for the attributes of a subscriber. `alone`: a cohort that no other account shares. */
export interface CohortSelector {
  cohortFor(attributes: Attributes, alone: boolean): CohortDefinition;
}

/** Writes the messages of one subscription to its WebSocket or stream. It has no queue. */
export interface Sink {
  /** Returns whether the client can receive more now. If not, wait for `whenReady`. */
  isReady(): boolean;
  /**
   * Writes all messages, or none if they are more than the client can receive now; then returns false. While the sink
   * is ready, one message always fits. Each buffer has the payload as JSON and the brace that closes the message.
   */
  write(payloads: readonly Buffer[]): boolean;
  /** Calls back once, when the client can receive more. */
  whenReady(callback: () => void): void;
  /** Calls back once, when the connection is closed. Returns a function that cancels this, because a socket outlives many subscriptions. */
  whenClosed(callback: () => void): () => void;
  readonly position?: SinkPosition;
}

/** Lets a client move a subscription to another connection, even if its document has no cursor. */
export interface SinkPosition {
  /** How far it has come on the previous connection; empty if it is new. Client input. */
  readonly cursors: readonly string[];
  /** Tells the client where the subscription stands, if its messages do not. */
  report(cursors: readonly string[]): void;
}

/** Ends the subscription in the protocol of its transport. */
export interface SubscriptionControl {
  complete(): void;
  fail(error: Error): void;
}
