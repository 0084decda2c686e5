import type { LiveCounters } from "./counters.js";
import type { Journal } from "./journal.js";
import { type LiveEvent, marksMatch } from "./live-event.js";
import type { WatchedTopic } from "./watched-topic.js";

export interface TailOptions {
  readonly pollMilliseconds: number;
  readonly pageSize: number;
  readonly counters: LiveCounters;
  /** Called when the events of a topic no longer match those in memory, because the database was restored. */
  readonly onRestored: (topic: WatchedTopic) => void;
  readonly onError: (error: unknown) => void;
}

/**
 * Brings new events into the watched topics of this node. It takes copies of events from the transport if they directly
 * follow the last known event. After a hint, or if an event is missing, it reads the database. A regular poll finds
 * events for which every hint was lost. Only one read runs at a time; it covers all topics that were requested
 * meanwhile.
 */
export class Tail {
  private readonly timer: NodeJS.Timeout;
  /** Ids of topics that must be read. */
  private readonly pending = new Set<string>();
  private reading: Promise<void> | null = null;
  private polling: Promise<void> | null = null;
  private closed = false;

  constructor(
    private readonly topics: ReadonlyMap<string, WatchedTopic>,
    private readonly journal: Journal,
    private readonly options: TailOptions,
  ) {
    this.timer = setInterval(() => this.startPoll(), options.pollMilliseconds).unref();
  }

  /** Adds copies of events from the transport. If an event before them is missing, reads the database instead. */
  receive(events: readonly LiveEvent[]): void {
    const changed = new Set<WatchedTopic>();
    const missing = new Set<string>();
    for (const event of events) {
      const topic = this.topics.get(event.topicId);
      if (!topic || event.seq <= topic.head || event.epoch !== topic.epoch) continue;
      if (!topic.push(event)) missing.add(event.topicId);
      else {
        changed.add(topic);
        this.options.counters.copies += 1;
      }
    }
    for (const topic of changed) topic.wake();
    if (missing.size > 0) this.readTopics([...missing]);
  }

  /** Reads the new events of these topics from the database. Ignores topics that are not watched. */
  readTopics(topicIds: readonly string[]): void {
    for (const id of topicIds) if (this.topics.has(id)) this.pending.add(id);
    if (this.reading || this.closed || this.pending.size === 0) return;
    this.reading = this.readPending()
      .catch((error: unknown) => this.options.onError(error)) // the next poll tries again
      .then(() => {
        this.reading = null;
        this.readTopics([]);
      });
  }

  async close(): Promise<void> {
    this.closed = true;
    clearInterval(this.timer);
    await Promise.all([this.reading, this.polling]);
  }

  private async readPending(): Promise<void> {
    const requested = new Map<string, WatchedTopic>();
    for (const id of this.pending) {
      const topic = this.topics.get(id);
      if (topic) requested.set(id, topic);
    }
    this.pending.clear();
    if (requested.size === 0) return;
    this.options.counters.tails += 1;
    const heads = new Map([...requested].map(([id, topic]) => [id, topic.head]));
    const counts = new Map<WatchedTopic, number>();
    for (const event of await this.journal.newEventsAfter(heads, this.options.pageSize)) {
      const topic = requested.get(event.topicId);
      if (!topic || this.topics.get(event.topicId) !== topic) continue; // no longer watched
      if (event.epoch !== topic.epoch || !topic.push(event)) {
        // The log has no gaps. An event that does not follow the last one proves that the database was restored.
        this.options.onRestored(topic);
        requested.delete(event.topicId);
        continue;
      }
      counts.set(topic, (counts.get(topic) ?? 0) + 1);
    }
    for (const [topic, count] of counts) {
      topic.wake();
      if (count === this.options.pageSize) this.pending.add(topic.topicId);
    }
  }

  private startPoll(): void {
    if (this.polling || this.closed || this.topics.size === 0) return;
    this.polling = this.poll()
      .catch((error: unknown) => this.options.onError(error))
      .then(() => {
        this.polling = null;
      });
  }

  private async poll(): Promise<void> {
    const before = [...this.topics.values()].map((topic) => ({ topic, head: topic.head, mark: topic.mark }));
    const heads = await this.journal.readHeads(before.map(({ topic }) => topic.topicId));
    const byTopic = new Map(heads.map((now) => [now.topicId, now]));
    for (const { topic, head, mark } of before) {
      if (this.topics.get(topic.topicId) !== topic) continue;
      const now = byTopic.get(topic.topicId);
      // The newest known event is gone, or another event has its `seq`: the database was restored. If it already has
      // more events than this node, the next event that is read reveals the restore.
      const isRestored =
        !now || now.epoch !== topic.epoch || now.head < head || (now.head === head && !marksMatch(now.mark, mark));
      if (isRestored) this.options.onRestored(topic);
      else if (now.head > topic.head) this.readTopics([topic.topicId]);
    }
  }
}
