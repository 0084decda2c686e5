import { setImmediate as nextTurn } from "node:timers/promises";
import { RequestError } from "../platform/graphql/errors.js";
import { NotShareable } from "../platform/graphql/sharing.js";
import { cursorExpired, epochChanged } from "./cursor.js";
import { type EventPosition, follows, type LiveEvent, type TopicHead } from "./live-event.js";
import type { Cohort } from "./cohort.js";
import type { Batch, SubscriberLike } from "./watched-topic.js";
import type { Attributes, CohortSelector, Sink, SubscriptionControl, SubscriptionGrant } from "./subscription.types.js";

/**
 * Events that are rendered together while catching up. Those that the client cannot receive yet are rendered again
 * later.
 */
const STEP_SIZE = 16;

const NO_EVENTS: readonly LiveEvent[] = [];

/** The methods of the hub that a subscriber uses. */
export interface SubscriberHost {
  /** Reads a page of events after the subscriber's position from the database. A filter can leave out some after the first. */
  readPage(subscriber: Subscriber): Promise<LiveEvent[]>;
  /** Moves the subscriber into the cohort for these attributes. `alone`: into a cohort of its own. */
  joinCohort(subscriber: Subscriber, attributes: Attributes, alone: boolean): Cohort;
  /** Applies events that were committed after the permission check and before the subscriber joined. */
  applyMissedAccessChanges(subscriber: Subscriber): void;
  leave(subscriber: Subscriber): void;
  /** Returns the current attributes of the account; null if it is no longer admitted. */
  recheck(subscriber: Subscriber): Promise<Attributes | null>;
  readonly counters: { deliveries: number; lags: number; revocations: number; splits: number };
}

/**
 * One subscription. It stores only its position in the log and has no queue. While it is up to date, its cohort hands
 * it the rendered events. When the client reads too slowly, the subscriber falls behind: it reads the events on its
 * own, from memory or from the database, until it has reached the position of its cohort again.
 */
export class Subscriber implements SubscriberLike {
  /** The `seq` of the last event that was sent, or that the filter has left out. */
  position: number;
  /** The mark of that event. The next event must name it as `prior`. */
  mark: number;
  cohort: Cohort;
  attributes: Attributes;
  /** The next message names this event as `previous`, so that the client sees no gap. */
  private lastSent: EventPosition | null;
  /** Undefined if the sink was closed from the start. */
  private readonly releaseSink: (() => void) | undefined;
  private isUpToDate = false;
  private isCatchingUp = false;
  private ended = false;
  private needsRecheck = false;
  private alone = false;
  /** The `seq` of the event that revokes access. Neither it nor any later event is sent. */
  private revokedAt = Infinity;
  /** The first message if only the newest state matters (`newestOnly`). */
  private initialState: LiveEvent | null = null;
  /** Events that were read from the database and not sent yet. */
  private page: readonly LiveEvent[] = NO_EVENTS;

  constructor(
    readonly grant: SubscriptionGrant,
    readonly selector: CohortSelector,
    private readonly sink: Sink,
    private readonly control: SubscriptionControl,
    private readonly host: SubscriberHost,
  ) {
    const { topic, after, mark, attributes, newestOnly } = grant;
    this.position = after;
    this.mark = mark;
    this.lastSent = newestOnly ? null : { seq: after, mark };
    this.attributes = attributes;
    this.cohort = host.joinCohort(this, attributes, false);
    if (newestOnly) this.initialState = stateAt(topic, after, mark);
    this.releaseSink = sink.whenClosed(() => this.leave());
    host.applyMissedAccessChanges(this);
    this.wake();
  }

  get topicId(): string {
    return this.grant.topic.topicId;
  }

  offer(batch: Batch): void {
    const { events, before } = batch;
    if (!this.isUpToDate || this.position >= events.at(-1)!.seq) return;
    const fits = this.position === before && this.revokedAt === Infinity && this.continues(events[0]!);
    if (!fits || !this.sendAll(batch)) this.fallBehind();
  }

  applyAccessChange(event: LiveEvent): void {
    const { principalId, topic } = this.grant;
    if (event.seq <= topic.head) return; // the permission check has included this event
    if (event.revokes.includes(principalId)) {
      this.revokedAt = Math.min(this.revokedAt, event.seq);
      // Events show the current state of their objects. A subscriber that is behind would see changes after its
      // revocation.
      if (!this.isUpToDate || this.grant.newestOnly) this.revoke();
    } else if (event.rechecks.includes(principalId)) this.recheckSoon();
  }

  /** Checks the permissions again before anything else is sent. */
  recheckSoon(): void {
    this.needsRecheck = true;
    this.fallBehind();
  }

  wake(): void {
    if (this.isCatchingUp || this.ended) return;
    this.isCatchingUp = true;
    void this.catchUp();
  }

  fail(error: Error): void {
    if (!this.leave()) return;
    this.control.fail(error);
  }

  complete(): void {
    if (this.leave()) this.control.complete();
  }

  /** Leaves the hub without a message to the client. Returns false if it had already left. */
  leave(): boolean {
    if (this.ended) return false;
    this.ended = true;
    this.isUpToDate = false;
    this.page = NO_EVENTS;
    this.releaseSink?.();
    this.host.leave(this);
    return true;
  }

  private revoke(): void {
    this.host.counters.revocations += 1;
    this.fail(admissionEnded());
  }

  fallBehind(): void {
    this.isUpToDate = false;
    this.wake();
  }

  /** Sends events until the subscriber is up to date. Never rejects: every error ends the subscription. */
  private async catchUp(): Promise<void> {
    try {
      while (!this.ended) {
        if (this.needsRecheck) await this.recheckNow();
        else if (!this.sink.isReady()) await this.waitForClient();
        else if (this.position >= this.revokedAt - 1) this.revoke();
        else if (this.initialState) await this.send([this.initialState]);
        else if (this.position < this.cohort.position) {
          await this.send(await this.nextEvents());
          // Lets the event loop do other work between the steps.
          await nextTurn();
        } else if (this.hasReachedEnd()) this.complete();
        else {
          // There must be no `await` since the comparison of positions. The cohort offers the next event.
          this.isUpToDate = true;
          return;
        }
      }
    } catch (error) {
      this.fail(error as Error);
    } finally {
      this.isCatchingUp = false;
    }
  }

  /** Renders the events and sends as many as the client can receive now. */
  private async send(events: readonly LiveEvent[]): Promise<void> {
    let batch;
    try {
      batch = await this.cohort.prepare(events, this.position);
    } catch (error) {
      if (!(error instanceof NotShareable) || this.alone) throw error;
      return this.leaveSharedCohort();
    }
    if (this.ended || this.needsRecheck) return;
    if (events.at(-1)!.seq < this.revokedAt && this.sendAll(batch)) return;
    // The events are sent one by one, as far as possible.
    const messages = batch.messagesAfter(this.lastSent);
    for (const event of events) {
      if (this.ended) return;
      if (event.seq >= this.revokedAt) return this.revoke();
      const message = messages[batch.selected.indexOf(event)];
      if (message && !this.sink.write([message])) return;
      this.moveTo(event, message ? [event] : NO_EVENTS);
    }
  }

  /** Returns false if it has sent nothing, because the client cannot receive that much or must not. */
  private sendAll({ events, selected, messagesAfter }: Batch): boolean {
    if (continuesAfterEnd(events)) return false;
    if (selected.length > 0 && !this.sink.write(messagesAfter(this.lastSent))) return false;
    this.moveTo(events.at(-1)!, selected);
    return true;
  }

  private moveTo({ seq, mark, ends }: LiveEvent, sent: readonly LiveEvent[]): void {
    this.host.counters.deliveries += sent.length;
    this.lastSent = sent.at(-1) ?? this.lastSent;
    this.initialState = null;
    this.position = seq;
    this.mark = mark;
    if (ends || this.hasReachedEnd()) this.complete();
  }

  /** Returns the next few events, from memory or from the database. */
  private async nextEvents(): Promise<readonly LiveEvent[]> {
    const { topic } = this.cohort.options;
    const newest = this.grant.newestOnly ? topic.newest() : undefined;
    if (newest) return [newest];
    const recent = topic.eventsAfter(this.position, STEP_SIZE);
    if (recent) return this.requireNext(recent);
    this.page = this.page.filter((event) => event.seq > this.position);
    if (this.page.length === 0) {
      const page = this.requireNext(await this.host.readPage(this));
      // The database may be ahead of this node, which then has not applied the revocations in the newest events yet.
      this.page = page.filter((event) => event.seq <= topic.head);
    }
    return this.page.slice(0, STEP_SIZE);
  }

  /**
   * Returns the events if they directly follow the last one that was sent. Otherwise throws an error that makes the
   * client reload.
   */
  private requireNext(events: readonly LiveEvent[]): readonly LiveEvent[] {
    const [next] = events;
    // The newest events are never deleted. If there is none, the database was restored.
    if (!next || next.epoch !== this.grant.topic.epoch) throw epochChanged();
    if (next.seq !== this.position + 1) throw cursorExpired();
    if (!this.continues(next)) throw epochChanged();
    return events;
  }

  private continues(next: LiveEvent): boolean {
    return this.grant.newestOnly || follows(next, this.position, this.mark);
  }

  /**
   * Returns whether the last event of the topic was sent. The permission check may have seen a newer head than this
   * node.
   */
  private hasReachedEnd(): boolean {
    const { topic } = this.cohort.options;
    const { topic: checked } = this.grant;
    return (topic.ended && this.position >= topic.head) || (checked.ended && this.position >= checked.head);
  }

  /** Waits until the client can receive more. Frees the page after 250 ms, so that slow clients use no memory. */
  private async waitForClient(): Promise<void> {
    this.host.counters.lags += 1;
    const freeing = setTimeout(() => (this.page = NO_EVENTS), 250).unref();
    await new Promise<void>((resolve) => this.sink.whenReady(resolve));
    clearTimeout(freeing);
  }

  private async recheckNow(): Promise<void> {
    this.needsRecheck = false; // before the read, which may miss a change that is announced meanwhile
    const attributes = await this.host.recheck(this);
    if (this.ended) return;
    if (!attributes) return this.revoke();
    if (sameAttributes(attributes, this.attributes)) return;
    this.attributes = attributes;
    this.cohort = this.host.joinCohort(this, attributes, this.alone);
  }

  private leaveSharedCohort(): void {
    this.alone = true;
    this.host.counters.splits += 1;
    this.cohort = this.host.joinCohort(this, this.attributes, true);
  }
}

export function admissionEnded(): RequestError {
  return new RequestError("REVOKED", "Your admission has ended. You receive no further events.");
}

/** Whether there are events after the end of the topic. They must not be sent. */
function continuesAfterEnd(events: readonly LiveEvent[]): boolean {
  return events.length > 1 && events.slice(0, -1).some((event) => event.ends);
}

function sameAttributes(one: Attributes, other: Attributes): boolean {
  const names = Object.keys(one);
  return names.length === Object.keys(other).length && names.every((name) => one[name] === other[name]);
}

/** The first message of a `newestOnly` subscription: the current state, even if nothing has happened yet. */
function stateAt({ topicId, epoch }: TopicHead, seq: number, mark: number): LiveEvent {
  const empty = { by: null, kind: "STATE", payload: {}, revokes: [], rechecks: [], ends: false };
  return { topicId, epoch, seq, mark, prior: 0, at: new Date(), ...empty };
}
