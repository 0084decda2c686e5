import { isObject, problem, type Problem, problemOf } from "./error-handling.js";
import type { After, LiveEvent, Message, Sink } from "./types.js";

/** Repeated events are recognised among this many recent ones. An older repetition counts as a gap, which is also safe. */
const RECENT_EVENTS = 256;

export interface EventQueueOptions {
  /** The cursor at which the subscription starts; null if it is unknown, as for `followState`. */
  readonly after: After | null;
  /** Each message contains the whole state: only the newest one is kept, and gaps are allowed. */
  readonly states: boolean;
  /** How many events may wait. */
  readonly limit: number;
  readonly opened: () => void;
  readonly accepted: (after: After) => void;
  /** Called once, before `take` returns null. */
  readonly ended: (problem: Problem | null) => void;
}

export interface QueuedEvent {
  readonly event: LiveEvent<unknown>;
  /** Where to resume once this event is handled. */
  readonly after: After;
}

/**
 * Receives the messages of one subscription and keeps them in order until they are handled. It drops repeated events and ends
 * at the first gap. After the end it accepts no more messages, but `take` still returns the events that are waiting.
 */
export class EventQueue implements Sink {
  /** Why it ended. Null while it is open, and if the server completed the subscription. */
  problem: Problem | null = null;
  isOpen = true;
  private last: After | null;
  private isFirst = true;
  private readonly waiting: QueuedEvent[] = [];
  private readonly recent = new Set<string>();
  private wake: (() => void) | null = null;

  constructor(private readonly options: EventQueueOptions) {
    this.last = options.after;
    for (const cursor of [options.after ?? []].flat()) this.recent.add(cursor);
  }

  /** Waits for the next event. Returns null when the queue is empty and has ended. */
  async take(): Promise<QueuedEvent | null> {
    while (this.waiting.length === 0 && this.isOpen) await new Promise<void>((resolve) => (this.wake = resolve));
    return this.waiting.shift() ?? null;
  }

  get hasEvents(): boolean {
    return this.waiting.length > 0;
  }

  next(message: Message): boolean {
    if (!this.isOpen) return false;
    const position = positionOf(message);
    const errors = message.errors ?? [];
    if (!position) {
      if (errors.length > 0) this.end(problemOf(errors));
      else
        this.end(
          problem(
            "NO_CURSOR",
            "A message has no extensions.live. Is the document a query, or does a proxy or an exchange remove it?",
            message,
          ),
        );
      return false;
    }
    if (!this.options.states && !this.isNext(position)) return false;
    this.accept({ data: message.data ?? null, errors, cursor: position.cursor }, position);
    return true;
  }

  error(error: unknown): void {
    this.end(problemOf(error));
  }

  lost(event: unknown): void {
    const { code, ...rest } = problemOf(event);
    this.end({ ...rest, code: code === "ERROR" ? "CLOSE_1006" : code });
  }

  complete(): void {
    this.end(null);
  }

  opened(): void {
    if (this.isOpen) this.options.opened();
  }

  end(why: Problem | null): void {
    if (!this.isOpen) return;
    this.isOpen = false;
    this.problem = why;
    this.options.ended(why);
    this.wake?.();
  }

  /** Drops the waiting events. */
  clear(): void {
    this.waiting.length = 0;
  }

  /** Whether this event directly follows the last one. Ends the subscription at a gap and when too many events are waiting. */
  private isNext({ cursor, previous }: Position): boolean {
    if (this.recent.has(cursor)) return false;
    const { last } = this;
    // A first message may have no `previous`. In a later message this means that the transport started again.
    const follows = previous === null ? this.isFirst : previous === last || last === null;
    // Cursors are opaque, so in a list a gap looks like a new round table. Loading again is right for both.
    if (isList(last) && !last.some((one) => one === previous))
      this.end(problem("ROUND_TABLE_JOINED", "An event came from a round table that was not loaded."));
    else if (!isList(last) && !follows) this.end(problem("GAP", "An event did not follow the one before it."));
    else if (this.waiting.length >= this.options.limit)
      this.end(problem("BEHIND", "Too many events are waiting to be handled."));
    return this.isOpen;
  }

  private accept(event: LiveEvent<unknown>, { cursor, previous }: Position): void {
    this.isFirst = false;
    const after = isList(this.last) ? this.last.map((one) => (one === previous ? cursor : one)) : cursor;
    this.last = after;
    this.recent.add(cursor);
    for (const oldest of this.recent) {
      if (this.recent.size <= RECENT_EVENTS) break;
      this.recent.delete(oldest);
    }
    if (this.options.states) this.clear();
    this.waiting.push({ event, after });
    this.options.accepted(after);
    this.wake?.();
  }
}

function isList(after: After | null): after is readonly string[] {
  return Array.isArray(after);
}

interface Position {
  readonly cursor: string;
  /** The cursor of the event before this one; null if the server did not send it. */
  readonly previous: string | null;
}

function positionOf({ extensions }: Message): Position | null {
  const live = isObject(extensions) ? extensions["live"] : null;
  if (!isObject(live) || typeof live["cursor"] !== "string") return null;
  return { cursor: live["cursor"], previous: typeof live["previous"] === "string" ? live["previous"] : null };
}
