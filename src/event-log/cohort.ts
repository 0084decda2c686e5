import { setImmediate as nextTurn } from "node:timers/promises";
import { giveWay } from "../platform/kernel/give-way.js";
import { TimeSlices } from "../platform/kernel/time-slices.js";
import { encodeCursor } from "./cursor.js";
import type { LiveCounters } from "./counters.js";
import type { EventPosition, LiveEvent } from "./live-event.js";
import type { RenderedEvent, RenderedEventCache } from "./rendered-events.js";
import type { Batch, CohortLike, SubscriberLike, WatchedTopic } from "./watched-topic.js";
import type { Attributes, CohortDefinition, EventFilter } from "./subscription.types.js";

/** Most events that are rendered and written together. */
const MAX_BATCH = 32;
/** Subscribers that get bytes before the event loop continues with other work. */
const SUBSCRIBERS_PER_TURN = 64;
/**
 * More events at once mean that a whole room has acted. All cohorts with such a batch take short turns, because a vote
 * elsewhere waits for the event loop at each of its round trips.
 */
const CROWD = { events: 16, subscribersPerTurn: 8, slices: new TimeSlices() };

/**
 * Learns how long the oldest event of each batch was on this node until a cohort had written it. `expectsNoDelay` is true
 * if the cohort has priority and has asked for no pauses.
 */
export type DeliveryObserver = (milliseconds: number, expectsNoDelay: boolean) => void;

export interface CohortOptions {
  readonly topic: WatchedTopic;
  readonly key: string;
  readonly definition: CohortDefinition;
  readonly attributes: Attributes;
  readonly filter: EventFilter | undefined;
  /** True: each event replaces the previous one, so only the newest is sent. */
  readonly newestOnly: boolean;
  readonly hasPriority: boolean;
  readonly renderedEvents: RenderedEventCache;
  readonly counters: LiveCounters;
  readonly onDelivery: DeliveryObserver | undefined;
}

/**
 * Subscribers of one topic who sent the same document and may see the same data. The cohort renders each event once and
 * offers the bytes to all subscribers that are up to date. The others catch up on their own (subscriber.ts).
 */
export class Cohort implements CohortLike {
  readonly subscribers = new Set<SubscriberLike>();
  /** The `seq` of the newest event that was offered to the subscribers. */
  position: number;
  private isRunning = false;
  /** Runs during the interval of the filter. */
  private pause: NodeJS.Timeout | undefined;

  constructor(readonly options: CohortOptions) {
    this.position = options.topic.head;
  }

  get goesFirst(): boolean {
    return this.options.hasPriority && this.position < this.options.topic.prioritySeq;
  }

  /** Offers new events to the subscribers, unless that is already in progress. */
  wake(): void {
    if (!this.isRunning && this.hasDueEvents()) void this.offerNewEvents();
  }

  /** Filters and renders events. Calls within half a second share the execution of an event. */
  prepare(events: readonly LiveEvent[], before: number): Batch | Promise<Batch> {
    const { filter, attributes } = this.options;
    const selected = filter ? filter.select(events, attributes) : events;
    if (selected instanceof Promise) return selected.then((some) => this.render(events, some, before));
    // In a plenary, hundreds of cohorts leave out each vote.
    if (selected.length === 0) return { before, events, selected, messagesAfter: () => [] };
    return this.render(events, selected, before);
  }

  private async render(events: readonly LiveEvent[], selected: readonly LiveEvent[], before: number): Promise<Batch> {
    const { renderedEvents } = this.options;
    const rendered = await Promise.all(
      selected.map((event) => renderedEvents.get(this, event, () => this.execute(event))),
    );
    // Subscribers that were sent the same event last get the same list, so that they can share its frames.
    const byPrevious = new Map<number | undefined, readonly Buffer[]>();
    const messagesAfter = (first: EventPosition | null): readonly Buffer[] => {
      let messages = byPrevious.get(first?.seq);
      if (messages) return messages;
      messages = selected.map((event, index) => {
        const [{ json, bytes }, previous] = [rendered[index]!, selected[index - 1] ?? first];
        return previous?.seq === event.seq - 1 ? bytes : this.encode(json, event, previous);
      });
      byPrevious.set(first?.seq, messages);
      return messages;
    };
    return { before, events, selected, messagesAfter };
  }

  private async offerNewEvents(): Promise<void> {
    this.isRunning = true;
    const { topic, newestOnly } = this.options;
    try {
      while (this.subscribers.size > 0 && this.hasDueEvents()) {
        const newest = newestOnly ? topic.newest() : undefined;
        const events = newest ? [newest] : topic.eventsAfter(this.position, MAX_BATCH);
        if (events?.at(-1)?.seq === topic.head) this.startPause();
        if (events) await this.offer(events);
        else this.skipTo(topic.head); // the events are no longer in memory
      }
    } finally {
      this.isRunning = false;
    }
  }

  private hasDueEvents(): boolean {
    const { head, urgentSeq } = this.options.topic;
    return this.position < (this.pause ? urgentSeq : head);
  }

  private startPause(): void {
    const milliseconds = this.options.filter?.intervalMs;
    if (milliseconds === undefined) return;
    clearTimeout(this.pause);
    this.pause = setTimeout(() => {
      this.pause = undefined;
      this.wake();
    }, milliseconds).unref();
  }

  /** Continues after an event that could not be offered. Each subscriber then reads the events on its own. */
  private skipTo(seq: number): void {
    this.position = seq;
    for (const subscriber of this.subscribers) subscriber.fallBehind();
  }

  private async offer(events: readonly LiveEvent[]): Promise<void> {
    const { seq } = events.at(-1)!;
    const { topic, filter, hasPriority, onDelivery } = this.options;
    const isCrowd = events.length > CROWD.events && !this.goesFirst;
    if (isCrowd) await CROWD.slices.waitForTurn();
    let batch: Batch;
    try {
      batch = await this.prepare(events, this.position);
    } catch {
      // Each subscriber renders the events again on its own. It then ends with the error or gets a cohort of its own.
      return this.skipTo(seq);
    }
    if (!hasPriority && batch.selected.length > 0) await giveWay();
    this.position = seq;
    let count = 0;
    for (const subscriber of this.subscribers) {
      subscriber.offer(batch);
      count += 1;
      if (isCrowd && count % CROWD.subscribersPerTurn === 0) await CROWD.slices.waitForTurn();
      else if (count % SUBSCRIBERS_PER_TURN === 0) await nextTurn();
    }
    const [oldest] = batch.selected;
    const expectsNoDelay = hasPriority && filter?.intervalMs === undefined;
    if (oldest) onDelivery?.(performance.now() - topic.receivedAt(oldest.seq), expectsNoDelay);
  }

  private async execute(event: LiveEvent): Promise<RenderedEvent> {
    const { counters } = this.options;
    counters.executions += 1;
    const json = await this.options.definition.render(event, this.goesFirst);
    counters.encodings += 1;
    // The JSON alone is needed only where subscribers may need different `previous` cursors.
    return {
      json: this.options.newestOnly || this.options.filter ? json : "",
      bytes: this.encode(json, event, { seq: event.seq - 1, mark: event.prior }),
    };
  }

  /**
   * Turns `{"data":…}` into `{"data":…,"extensions":{"live":{…}}}` plus the brace that closes the WebSocket message.
   */
  private encode(json: string, event: LiveEvent, previous: EventPosition | null): Buffer {
    const { topicId, epoch } = event;
    const live = {
      cursor: encodeCursor(event),
      previous: previous && encodeCursor({ topicId, epoch, ...previous }),
    };
    return Buffer.from(`${json.slice(0, -1)},"extensions":${JSON.stringify({ live })}}}`);
  }
}
