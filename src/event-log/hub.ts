import { setTimeout as sleep } from "node:timers/promises";
import { Semaphore } from "../platform/kernel/semaphore.js";
import { LiveCounters } from "./counters.js";
import { epochChanged } from "./cursor.js";
import type { Journal } from "./journal.js";
import { type LiveEvent, marksMatch, type TopicHead } from "./live-event.js";
import { RenderedEventCache } from "./rendered-events.js";
import { Subscriber, type SubscriberHost } from "./subscriber.js";
import { Tail } from "./tail.js";
import type { Transport } from "./transport.js";
import { Cohort, type DeliveryObserver } from "./cohort.js";
import { type Pacing, WatchedTopic } from "./watched-topic.js";
import type { Attributes, CohortSelector, Sink, SubscriptionControl, SubscriptionGrant } from "./subscription.types.js";

/** How often a page is read again after an error, with growing pauses of 100, 200, 300 … ms. */
const ATTEMPTS = 8;
const PAUSE_MS = 100;
/** How long a subscriber waits for its turn to read a page. After that its subscription ends with an error. */
const PAGE_TIMEOUT_MS = 30_000;

/** Which account watches which topic. The server checks regularly whether it still may. */
export type RecheckRequest = Pick<SubscriptionGrant, "principalId"> & {
  readonly topicId: string;
  readonly attributes: Attributes;
};

export interface HubOptions extends Pacing {
  /** How often the hub looks for new events without a hint: the longest delay if all hints were lost. */
  readonly pollMilliseconds: number;
  /** How often the permissions of all subscribers are checked, in addition to the checks that events trigger. */
  readonly recheckMilliseconds: number;
  /** Recent events per watched topic that stay in memory for subscribers that are slightly behind. */
  readonly ringSize: number;
  /** Most events that one query reads per topic. */
  readonly pageSize: number;
  /** How many subscribers may read old events from the database at the same time. */
  readonly maxCatchUps: number;
  /** Size of the cache for rendered events, in bytes. */
  readonly maxRenderedBytes: number;
  /** Whether viewers with these attributes get `priorityKinds` first. They must be few. */
  readonly hasPriority?: (attributes: Attributes) => boolean;
  readonly onDelivery?: DeliveryObserver | undefined;
  /** Returns the current attributes for each request, in the same order; null if the account is no longer admitted. */
  readonly recheck: (requests: readonly RecheckRequest[]) => Promise<(Attributes | null)[]>;
  readonly onError: (error: unknown) => void;
}

/**
 * All subscriptions of this node. The hub reads each watched topic once for all its subscribers and groups them into
 * cohorts, which render each event once. A subscriber stores only its position in the log, so a slow client needs no
 * more memory than a fast one.
 */
export class Hub implements SubscriberHost {
  readonly counters = new LiveCounters();
  private readonly topics = new Map<string, WatchedTopic<Cohort>>();
  private readonly subscribers = new Set<Subscriber>();
  private readonly renderedEvents: RenderedEventCache;
  private readonly pageReads: Semaphore;
  private readonly tail: Tail;
  private readonly recheckTimer: NodeJS.Timeout;
  private closed = false;

  constructor(
    private readonly journal: Journal,
    private readonly transport: Transport,
    private readonly options: HubOptions,
  ) {
    this.renderedEvents = new RenderedEventCache(options.maxRenderedBytes);
    this.pageReads = new Semaphore(options.maxCatchUps, PAGE_TIMEOUT_MS);
    this.tail = new Tail(this.topics, journal, {
      ...options,
      onRestored: (topic) => this.endAfterRestore(topic),
      counters: this.counters,
    });
    transport.onHint((topicIds) => this.tail.readTopics(topicIds));
    transport.onEvents((events) => this.tail.receive(events));
    this.recheckTimer = setInterval(() => this.recheckAll(), options.recheckMilliseconds).unref();
  }

  /**
   * Starts a subscription after the event `grant.after`. Throws `EPOCH_CHANGED` if the database was restored meanwhile.
   */
  join(grant: SubscriptionGrant, selector: CohortSelector, sink: Sink, control: SubscriptionControl): Subscriber {
    if (grant.after < grant.topic.head) this.counters.resumes += 1;
    return new Subscriber(grant, selector, sink, control, this);
  }

  /**
   * Reports each event after `head` to the server's own code, whoever may see it, until the returned function is called.
   * Null means that events were missed or the database was restored: read the head again, and observe from there.
   */
  observe(head: TopicHead, onEvent: (event: LiveEvent | null) => void): () => void {
    const known = this.topics.get(head.topicId);
    if (known && head.epoch < known.epoch) {
      onEvent(null);
      return () => undefined;
    }
    const topic = this.watch(head);
    const observer = (event: LiveEvent | null): void => {
      if (!event || event.seq > head.head) onEvent(event);
    };
    topic.observers.add(observer);
    if (topic.head > head.head) for (const event of topic.eventsAfter(head.head, Infinity) ?? [null]) onEvent(event);
    return () => {
      topic.observers.delete(observer);
      this.forgetIfUnused(topic);
    };
  }

  /** Returns the accounts that have a subscription to one of the topics. */
  subscribersOf(topicIds: readonly string[]): Set<string> {
    const found = [...this.subscribers].filter(({ topicId }) => topicIds.includes(topicId));
    return new Set(found.map(({ grant }) => grant.principalId));
  }

  /** Completes all subscriptions. */
  async close(): Promise<void> {
    this.closed = true;
    clearInterval(this.recheckTimer);
    for (const subscriber of [...this.subscribers]) subscriber.complete();
    this.renderedEvents.clear();
    await this.tail.close();
  }

  joinCohort(subscriber: Subscriber, attributes: Attributes, alone: boolean): Cohort {
    const { topic: head, newestOnly, filter } = subscriber.grant;
    const topic = this.watch(head);
    if (subscriber.cohort) this.leaveCohort(subscriber);
    this.subscribers.add(subscriber);
    this.counters.subscribers = this.subscribers.size;
    const definition = subscriber.selector.cohortFor(attributes, alone);
    const key = filter ? `${definition.key}\0${filter.key}` : definition.key;
    let cohort = topic.cohorts.get(key);
    if (!cohort) {
      cohort = new Cohort({
        topic,
        key,
        definition,
        attributes,
        filter,
        newestOnly,
        hasPriority: this.options.hasPriority?.(attributes) ?? false,
        renderedEvents: this.renderedEvents,
        counters: this.counters,
        onDelivery: this.options.onDelivery,
      });
      topic.cohorts.set(key, cohort);
    }
    cohort.subscribers.add(subscriber);
    return cohort;
  }

  /** Applies events that were committed after the permission check and before the subscriber joined. */
  applyMissedAccessChanges(subscriber: Subscriber): void {
    const { topic } = subscriber.cohort.options;
    const { head } = subscriber.grant.topic;
    const missed = topic.eventsAfter(head, topic.head - head);
    if (missed) for (const event of missed) subscriber.applyAccessChange(event);
    else if (topic.head > head) subscriber.recheckSoon();
  }

  leave(subscriber: Subscriber): void {
    this.subscribers.delete(subscriber);
    this.counters.subscribers = this.subscribers.size;
    this.leaveCohort(subscriber);
    this.forgetIfUnused(subscriber.cohort.options.topic);
  }

  /** Reads a page of events that are no longer in memory. Retries after database errors. */
  async readPage(subscriber: Subscriber): Promise<LiveEvent[]> {
    const { topicId, position: after, grant, cohort } = subscriber;
    const { pageSize } = this.options;
    const read = async (): Promise<LiveEvent[]> => {
      if (!this.subscribers.has(subscriber)) return []; // it has left while it waited for its turn
      if (!grant.filter) return this.journal.eventsAfter(new Map([[topicId, after]]), pageSize);
      return this.journal.eventsWhere(
        grant.filter.condition,
        { topicId, after, until: cohort.options.topic.head },
        pageSize,
      );
    };
    for (let attempt = 1; ; attempt += 1) {
      try {
        this.counters.pages += 1;
        return await this.pageReads.run(read);
      } catch (error) {
        if (attempt === ATTEMPTS || this.closed) throw error;
        this.options.onError(error);
        await sleep(PAUSE_MS * attempt);
      }
    }
  }

  async recheck(subscriber: Subscriber): Promise<Attributes | null> {
    const [attributes] = await this.options.recheck([recheckRequest(subscriber)]);
    return attributes ?? null;
  }

  /** Returns the watched topic, or starts to watch it. */
  private watch(head: TopicHead): WatchedTopic<Cohort> {
    const known = this.topics.get(head.topicId);
    const isRestored = known && isRolledBack(known, head);
    if (known?.epoch === head.epoch && !isRestored) return known;
    // The permission check ran before the epoch was raised.
    if (known && head.epoch < known.epoch) throw epochChanged();
    if (known) this.endAfterRestore(known);
    const topic = new WatchedTopic<Cohort>(head, this.options.ringSize, this.options);
    this.topics.set(head.topicId, topic);
    this.counters.topics = this.topics.size;
    this.transport.follow(head);
    // Events may have been committed since the head was read.
    this.tail.readTopics([head.topicId]);
    return topic;
  }

  private forgetIfUnused(topic: WatchedTopic): void {
    if (this.topics.get(topic.topicId) !== topic || topic.cohorts.size > 0 || topic.observers.size > 0) return;
    this.topics.delete(topic.topicId);
    this.counters.topics = this.topics.size;
    this.transport.unfollow(topic.topicId);
  }

  private leaveCohort(subscriber: Subscriber): void {
    const { cohort } = subscriber;
    cohort.subscribers.delete(subscriber);
    const { key } = cohort.options;
    const topic = cohort.options.topic as WatchedTopic<Cohort>;
    if (cohort.subscribers.size === 0 && topic.cohorts.get(key) === cohort) topic.cohorts.delete(key);
  }

  /** Ends all subscriptions of a topic with `EPOCH_CHANGED`, because the database was restored. */
  private endAfterRestore(topic: WatchedTopic): void {
    for (const subscriber of [...this.subscribers].filter((one) => one.cohort.options.topic === topic))
      subscriber.fail(epochChanged());
    for (const observer of topic.observers) observer(null);
    topic.observers.clear();
    this.forgetIfUnused(topic);
  }

  private recheckAll(): void {
    const all = [...this.subscribers];
    if (all.length === 0) return;
    this.options.recheck(all.map(recheckRequest)).then(
      (results) => {
        for (const [index, subscriber] of all.entries())
          if (JSON.stringify(results[index]) !== JSON.stringify(subscriber.attributes)) subscriber.recheckSoon();
      },
      (error: unknown) => this.options.onError(error),
    );
  }
}

/**
 * Returns whether the database has lost events that this node has already sent: the newest event is another one, or it
 * is older although it was read later.
 */
function isRolledBack(known: WatchedTopic, head: TopicHead): boolean {
  if (known.head === head.head) return !marksMatch(known.mark, head.mark);
  return head.head < known.head && known.headReceivedAt < head.readAt;
}

function recheckRequest({ topicId, grant, attributes }: Subscriber): RecheckRequest {
  return { topicId, principalId: grant.principalId, attributes };
}
