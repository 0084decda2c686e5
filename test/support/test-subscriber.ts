import { randomUUID } from "node:crypto";
import type { Hub, HubOptions } from "../../src/event-log/hub.js";
import type { LiveEvent } from "../../src/event-log/live-event.js";
import type { Attributes, EventFilter, Sink } from "../../src/event-log/subscription.types.js";

/** Small limits for a hub, so that tests reach them soon. */
export const HUB_OPTIONS: HubOptions = {
  pollMilliseconds: 200,
  recheckMilliseconds: 60_000,
  ringSize: 16,
  pageSize: 10,
  maxCatchUps: 2,
  maxRenderedBytes: 1_000_000,
  recheck: async (subscriptions) => subscriptions.map(({ attributes }) => attributes),
  onError: (error) => console.error(error),
};

export interface TestSubscriberOptions {
  readonly topicId: string;
  readonly principalId?: string;
  readonly after?: number;
  readonly head?: number;
  /** The marks of the last event and of the event after which to start. */
  readonly marks?: { readonly head?: number; readonly after?: number };
  readonly epoch?: number;
  readonly ended?: boolean;
  /** When the position of the head was read, by performance.now(). By default long ago. */
  readonly readAt?: number;
  readonly newestOnly?: boolean;
  readonly attributes?: Attributes;
  readonly filter?: EventFilter;
  /** Called for each execution. Returns the payload as JSON. */
  readonly render?: (event: LiveEvent, alone: boolean, isUrgent: boolean) => Promise<string>;
}

/** A subscriber without a WebSocket. It records what the hub writes, and can stop reading. */
export class TestSubscriber implements Sink {
  readonly seqs: number[] = [];
  readonly payloads: any[] = [];
  /** Number of successful writes, each with one or more events. */
  writes = 0;
  /** Resolves with null if the subscription completed, else with the error. */
  readonly ended: Promise<Error | null>;
  readonly leave: () => void;
  private isOpen = true;
  private limit = Infinity;
  private gone: () => void = () => undefined;
  private ready: (() => void)[] = [];

  constructor(hub: Hub, options: TestSubscriberOptions) {
    const {
      topicId,
      principalId = randomUUID(),
      after = 0,
      head = 0,
      epoch = 1,
      newestOnly: newestOnly = false,
      marks = {},
    } = options;
    const render = options.render ?? (async (event: LiveEvent) => JSON.stringify({ data: { seq: event.seq } }));
    let end: (error: Error | null) => void = () => undefined;
    this.ended = new Promise((resolve) => (end = resolve));
    const subscriber = hub.join(
      {
        topic: {
          topicId,
          epoch,
          head,
          mark: marks.head ?? 0,
          low: 1,
          ended: options.ended ?? false,
          readAt: options.readAt ?? 0,
        },
        after,
        mark: marks.after ?? 0,
        principalId,
        attributes: options.attributes ?? {},
        newestOnly,
        filter: options.filter,
      },
      {
        cohortFor: (attributes, alone) => ({
          key: JSON.stringify([attributes, alone && principalId]),
          render: (event, isUrgent) => render(event, alone, isUrgent),
        }),
      },
      this,
      { complete: () => end(null), fail: (error) => end(error) },
    );
    this.leave = () => subscriber.leave();
  }

  isReady(): boolean {
    return this.isOpen;
  }

  write(payloads: readonly Buffer[]): boolean {
    if (!this.isOpen) return false;
    this.writes += 1;
    for (const bytes of payloads) {
      if (this.seqs.length + 1 >= this.limit) this.isOpen = false;
      const payload = JSON.parse(bytes.toString().slice(0, -1)) as { data: { seq: number } };
      this.payloads.push(payload);
      this.seqs.push(payload.data.seq);
    }
    return true;
  }

  whenReady(callback: () => void): void {
    this.ready.push(callback);
  }

  whenClosed(callback: () => void): () => void {
    this.gone = callback;
    return () => void (this.gone = () => undefined);
  }

  pause(): void {
    this.isOpen = false;
  }

  /** Stops reading after this number of events in total. */
  pauseAfter(count: number): void {
    this.limit = count;
  }

  resume(): void {
    this.isOpen = true;
    this.limit = Infinity;
    for (const callback of this.ready.splice(0)) callback();
  }

  /** Simulates a closed WebSocket. */
  disconnect(): void {
    this.gone();
  }

  async until(count: number, milliseconds = 10_000): Promise<void> {
    const deadline = Date.now() + milliseconds;
    while (this.seqs.length < count) {
      if (Date.now() > deadline) throw new Error(`only ${this.seqs.length} of ${count} came`);
      await new Promise((resolve) => setTimeout(resolve, 5));
    }
  }
}
