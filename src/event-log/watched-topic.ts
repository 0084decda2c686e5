import { changesAccess, type EventPosition, follows, type LiveEvent, type TopicHead } from "./live-event.js";

/** Events that a cohort has rendered together. */
export interface Batch {
  /** The `seq` that they follow. */
  readonly before: number;
  readonly events: readonly LiveEvent[];
  /** Those that pass the cohort's filter. */
  readonly selected: readonly LiveEvent[];
  /** Returns a message for each selected event. `previous`: the last event that the subscriber was sent. */
  readonly messagesAfter: (previous: EventPosition | null) => readonly Buffer[];
}

/** Events that may wait are written together after this time, in milliseconds. A write costs the same for one as for ten. */
const SHARED_WRITE_MS = 90;
/** After a pause of this length, no further event is expected soon, so the first one does not wait. */
const QUIET_MS = 1_000;

/** When the events of a topic are sent. Without these, all are sent at once. */
export interface Pacing {
  /** Kinds of events that come in crowds. They wait a moment, so that several share a write. All others never wait. */
  readonly kindsThatMayWait?: ReadonlySet<string>;
  /** Kinds of events that cohorts with priority get at once, and before other work of the node. */
  readonly priorityKinds?: ReadonlySet<string>;
}

/** The methods of a subscriber that its topic and its cohort call. */
export interface SubscriberLike {
  /** Receives every event that revokes or rechecks the access of any account. */
  applyAccessChange(event: LiveEvent): void;
  /** Sends the events if the subscriber is up to date and they follow its position. */
  offer(batch: Batch): void;
  /** From now on the subscriber reads the events on its own. */
  fallBehind(): void;
}

/** The members of a cohort that its topic uses. */
export interface CohortLike {
  readonly subscribers: ReadonlySet<SubscriberLike>;
  /** Whether it has priority, and an event of `priorityKinds` is still to be sent. */
  readonly goesFirst: boolean;
  wake(): void;
}

/** A topic with subscribers on this node: its head, its recent events and its cohorts. */
export class WatchedTopic<Cohort extends CohortLike = CohortLike> {
  readonly cohorts = new Map<string, Cohort>();
  /** See `Hub.observe`. */
  readonly observers = new Set<(event: LiveEvent | null) => void>();
  readonly epoch: number;
  readonly topicId: string;
  /** The `seq` of the newest event that this node has received. */
  head: number;
  /** The mark of that event. */
  mark: number;
  /** When that event was received, by `performance.now()`. */
  headReceivedAt = performance.now();
  /** True when the newest event is the last one of the topic. */
  ended: boolean;
  /** The `seq` of the newest event that must not wait; 0 if this node has received none. */
  urgentSeq = 0;
  /** The same for the newest event of `priorityKinds`. */
  prioritySeq = 0;
  private readonly recent: LiveEvent[] = [];
  /** When each of them was received. */
  private readonly recentTimes: number[] = [];
  /** The head when the cohorts were last woken. */
  private wokenSeq = 0;
  private wokenAt = -Infinity;
  private wakeTimer: NodeJS.Timeout | undefined;

  constructor(
    head: TopicHead,
    private readonly ringSize: number,
    private readonly pacing: Pacing = {},
  ) {
    this.topicId = head.topicId;
    this.epoch = head.epoch;
    this.head = head.head;
    this.mark = head.mark;
    this.ended = head.ended;
  }

  /**
   * Adds an event and ignores one that is already known. Returns false if the event does not directly follow the newest
   * known event.
   */
  push(event: LiveEvent): boolean {
    if (event.seq <= this.head) return true;
    if (!follows(event, this.head, this.mark)) return false;
    this.head = event.seq;
    this.mark = event.mark;
    this.headReceivedAt = performance.now();
    this.ended ||= event.ends;
    if (!this.pacing.kindsThatMayWait?.has(event.kind)) this.urgentSeq = event.seq;
    if (this.pacing.priorityKinds?.has(event.kind)) this.prioritySeq = event.seq;
    this.recent.push(event);
    this.recentTimes.push(this.headReceivedAt);
    if (this.recent.length > this.ringSize) {
      this.recent.shift();
      this.recentTimes.shift();
    }
    if (changesAccess(event))
      for (const cohort of this.cohorts.values())
        for (const subscriber of cohort.subscribers) subscriber.applyAccessChange(event);
    for (const observer of this.observers) observer(event);
    return true;
  }

  /** Returns at most `limit` events after the given `seq`; null if the first of them is no longer in memory. */
  eventsAfter(seq: number, limit: number): LiveEvent[] | null {
    const start = this.recent.length - (this.head - seq);
    return start >= 0 ? this.recent.slice(start, start + limit) : null;
  }

  /** Returns when a recent event was received, by `performance.now()`. */
  receivedAt(seq: number): number {
    return this.recentTimes.at(seq - this.head - 1) ?? this.recentTimes[0]!;
  }

  newest(): LiveEvent | undefined {
    return this.recent.at(-1);
  }

  /** Lets the cohorts send the new events, at once or together with the next ones. */
  wake(): void {
    if (this.prioritySeq > this.wokenSeq)
      for (const cohort of this.cohorts.values()) if (cohort.goesFirst) cohort.wake();
    const isUrgent = this.urgentSeq > this.wokenSeq;
    if (isUrgent || (!this.wakeTimer && performance.now() - this.wokenAt > QUIET_MS)) this.wakeCohorts();
    else this.wakeTimer ??= setTimeout(() => this.wakeCohorts(), SHARED_WRITE_MS).unref();
  }

  private wakeCohorts(): void {
    clearTimeout(this.wakeTimer);
    this.wakeTimer = undefined;
    this.wokenSeq = this.head;
    this.wokenAt = performance.now();
    for (const cohort of this.cohorts.values()) cohort.wake();
  }
}
