import type { Json } from "../platform/kernel/json.js";

/**
 * One event as the log stores it. The log consists of topics: one for each round table, ballot and conference.
 *
 * The way of an event to a browser: a mutation publishes it in its transaction (transactions.ts), which stores it. After the
 * commit a `Transport` (transport.ts) sends the event, or a hint, to all nodes. On each node, `Tail` (tail.ts) puts it
 * into the `WatchedTopic`. Each `Cohort` (cohort.ts) executes the GraphQL document once and sends the same bytes to all
 * its subscribers (subscriber.ts). `Hub` (hub.ts) connects these parts, and `subscribe.ts` is where subscriptions
 * start.
 */
export interface LiveEvent {
  readonly topicId: string;
  /** The position in the topic: 1, 2, 3 … without gaps, in the order of commits. */
  readonly seq: number;
  /**
   * A random number that identifies the event: after a restore of the database, another event can get the same `seq`.
   */
  readonly mark: number;
  /** The mark of the previous event; 0 for the first event. If it does not match, the database was restored. */
  readonly prior: number;
  /** Grows when the database was restored or moved. Cursors of another epoch are rejected. */
  readonly epoch: number;
  readonly at: Date;
  /**
   * The account that acted; null if the server did, and for topics with a parent. Clients may see the person only where
   * the type of the event allows it.
   */
  readonly by: string | null;
  readonly kind: string;
  readonly payload: { readonly [key: string]: Json | undefined };
  /** Accounts that lose access with this event. They receive neither this event nor any later one. */
  readonly revokes: readonly string[];
  /** Accounts whose permissions may have changed. They are checked again before the next event is sent. */
  readonly rechecks: readonly string[];
  /** True for the last event of a topic. Subscriptions complete after it. */
  readonly ends: boolean;
}

export type EventPosition = Pick<LiveEvent, "seq" | "mark">;

/** The newest state of a topic. */
export interface TopicHead {
  readonly topicId: string;
  readonly epoch: number;
  /** The `seq` of the newest event; 0 while there is none. */
  readonly head: number;
  /** The mark of that event. */
  readonly mark: number;
  /** The `seq` of the oldest event that is still stored. */
  readonly low: number;
  /** True when the last event of the topic was published. */
  readonly ended: boolean;
  /**
   * `performance.now()` just before the query. Everything that was committed earlier is included, unless the head was
   * read in a snapshot.
   */
  readonly readAt: number;
}

/** Returns whether an event directly follows the event with the given `seq` and mark. */
export function follows(event: LiveEvent, seq: number, mark: number): boolean {
  return event.seq === seq + 1 && (event.mark === UNMARKED || marksMatch(event.prior, mark));
}

export function changesAccess({ revokes, rechecks }: LiveEvent): boolean {
  return revokes.length > 0 || rechecks.length > 0;
}

/** The mark before the first event, and of events from versions without marks. It matches every mark. */
const UNMARKED = 0;

/** Returns whether two marks can belong to the same event. */
export function marksMatch(one: number, other: number): boolean {
  return one === other || one === UNMARKED || other === UNMARKED;
}
