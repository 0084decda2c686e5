import { randomUUID, timingSafeEqual } from "node:crypto";
import { once } from "node:events";
import { setTimeout as pause } from "node:timers/promises";
import type { ChainableCommander, Redis, RedisOptions } from "ioredis";
import type { LiveEvent, TopicHead } from "./live-event.js";
import { tlsOptionsFor } from "./redis-tls.js";
import { InProcessTransport, type Transport } from "./transport.js";

export interface RedisStreamOptions {
  /** redis:// or rediss:// URL of a single Redis server (6.2 or newer) or Valkey server. Clusters are not supported. */
  readonly url: string;
  /** A keyed hash with a key that all nodes share. It prevents false events from anyone else who can write to Redis. */
  sign(text: string): string;
  /** Called at most once in ten seconds for each message. */
  onError(message: string, error: unknown): void;
  /** The prefix of all Redis keys. Nodes with the same prefix exchange events. */
  readonly prefix?: string;
  /** The connection is closed and opened again if Redis has not responded to a command after this time. */
  readonly timeoutMilliseconds?: number;
}

interface FollowedStream {
  readonly key: string;
  /** The Redis id of the last entry that was read: `<seq>-0`. */
  last: string;
  /** Whether an entry was read already. */
  hasRead: boolean;
}

type StreamEntry = [id: string, fields: string[]];

/** Raise the number when the type `LiveEvent` changes, because Redis keeps its entries through an upgrade. */
export const PREFIX = "rotunda:live:4";
const KEPT_ENTRIES = 1_000;
const KEPT_SECONDS = 3_600;
/** Most entries per topic in one read. */
const MAX_ENTRIES_PER_READ = 50;
/** Most entries that Redis has not confirmed yet. Further ones are dropped, and other nodes find them by polling. */
const MAX_UNCONFIRMED = 10_000;
/**
 * The pause between two reads, in milliseconds. It grows with the number of topics, because each read names all of
 * them.
 */
const READ_PAUSE = { least: 2, topicsPerMillisecond: 100 };
const SHORTEST_RETRY_PAUSE_MS = 50;
const LONGEST_RETRY_PAUSE_MS = 2_000;
const OPEN_TIMEOUT_MS = 2_000;
const CLOSE_TIMEOUT_MS = 500;
const REPORT_INTERVAL_MS = 10_000;

/**
 * Sends signed copies of events through Redis, for so many nodes that PostgreSQL could not serve the reads of all. Each
 * topic has a stream, and an entry's id is the event's `seq`. Redis rejects ids that do not increase, so a stream is
 * ordered and has no duplicates. It may have gaps, which `Tail` notices.
 */
export class RedisStreamTransport implements Transport {
  /** Number of entries that were ignored because their signature was wrong. */
  forged = 0;
  private readonly local = new InProcessTransport();
  private readonly eventListeners: ((events: readonly LiveEvent[]) => void)[] = [];
  private readonly hintListeners: ((topicIds: readonly string[]) => void)[] = [];
  private readonly followed = new Map<string, FollowedStream>();
  private readonly nodeId = randomUUID();
  /**
   * An own stream of this node. An entry in it ends the blocking read, so that the next read includes a new topic.
   * Unlike CLIENT UNBLOCK, it also works if it is sent before the read has started.
   */
  private readonly wakeKey: string;
  private wakeLast = "0-0";
  private waking = false;
  private pending: LiveEvent[] = [];
  private unconfirmed = 0;
  private sent: Promise<unknown> = Promise.resolve();
  private readonly reportedErrors = new Map<string, number>();
  private readonly closed = new AbortController();
  private resumeReading: () => void = () => undefined;
  private readonly reading: Promise<void>;
  private closing: Promise<void> | undefined;

  private constructor(
    private readonly options: Required<RedisStreamOptions>,
    private readonly writer: Redis,
    private readonly reader: Redis,
  ) {
    this.wakeKey = `${options.prefix}:wake:${this.nodeId}`;
    for (const redis of [writer, reader])
      redis.on("error", (error) => this.reportError("No connection to Redis; retrying", error));
    reader.on("ready", () => {
      this.resumeReading();
      this.notifyListeners(); // events may have been dropped during the outage
    });
    this.reading = this.read();
  }

  /** Resolves when it is connected, or after two seconds. Then it keeps trying in the background. */
  static async open(given: RedisStreamOptions): Promise<RedisStreamTransport> {
    const options = { prefix: PREFIX, timeoutMilliseconds: 10_000, ...given };
    // Imported here, so that a server without Redis never loads the package.
    const { Redis } = await import("ioredis");
    const writer = new Redis(options.url, connection(options, "writer"));
    const reader = new Redis(options.url, connection(options, "reader"));
    const transport = new RedisStreamTransport(options, writer, reader);
    const ready = Promise.all([once(writer, "ready"), once(reader, "ready")]).catch(() => undefined);
    await Promise.race([ready, pause(OPEN_TIMEOUT_MS, undefined, { ref: false })]);
    return transport;
  }

  publish(events: readonly LiveEvent[]): void {
    if (this.closing) return;
    this.local.publish(events);
    if (this.pending.length === 0) setImmediate(() => this.write());
    this.pending.push(...events);
  }

  /** Does nothing if the topic is followed already. */
  follow(topic: Pick<TopicHead, "topicId" | "epoch" | "head">): void {
    const key = this.keyOf(topic);
    if (this.closing || this.followed.get(topic.topicId)?.key === key) return;
    this.followed.set(topic.topicId, { key, last: `${topic.head}-0`, hasRead: false });
    this.resumeReading();
    if (!this.waking) setImmediate(() => this.wake());
    this.waking = true;
  }

  unfollow(topicId: string): void {
    this.followed.delete(topicId);
  }

  onEvents(listener: (events: readonly LiveEvent[]) => void): void {
    this.local.onEvents(listener);
    this.eventListeners.push(listener);
  }

  onHint(listener: (topicIds: readonly string[]) => void): void {
    this.hintListeners.push(listener);
  }

  /** Writes and reads a stream, because a Redis that is frozen, full or read-only keeps its connections. */
  async isWorking(): Promise<boolean> {
    if (this.closing || this.writer.status !== "ready" || this.reader.status !== "ready") return false;
    return this.execute(this.wakeCommands().xread("STREAMS", this.wakeKey, "$"));
  }

  close(): Promise<void> {
    this.closing ??= this.finish();
    return this.closing;
  }

  private async finish(): Promise<void> {
    this.followed.clear();
    await this.local.close();
    this.write();
    if (this.writer.status === "ready") this.send(this.writer.pipeline().del(this.wakeKey), 1);
    await Promise.race([this.sent, pause(CLOSE_TIMEOUT_MS, undefined, { ref: false })]);
    this.closed.abort();
    this.resumeReading();
    for (const redis of [this.writer, this.reader]) {
      redis.disconnect();
      // Does not wait for Redis, which may be unreachable. The stream is undefined before the first connection.
      (redis.stream as typeof redis.stream | undefined)?.destroy();
    }
    await this.reading;
  }

  private write(): void {
    const events = this.pending;
    this.pending = [];
    if (events.length === 0 || this.writer.status !== "ready") return;
    if (this.unconfirmed + events.length > MAX_UNCONFIRMED)
      return this.reportError(
        "Redis is too slow; some events are not sent, and other nodes read them from the database",
        null,
      );
    const pipeline = this.writer.pipeline();
    for (const event of events) {
      const [key, id] = [this.keyOf(event), `${event.seq}-0`];
      const json = JSON.stringify(event);
      const mac = this.options.sign(signedText(key, id, json));
      pipeline.xadd(key, "MAXLEN", "~", KEPT_ENTRIES, id, "e", json, "m", mac, "n", this.nodeId);
    }
    for (const key of new Set(events.map((event) => this.keyOf(event)))) pipeline.expire(key, KEPT_SECONDS);
    this.send(pipeline, events.length);
  }

  private wake(): void {
    this.waking = false;
    // Without a connection, the reader includes the new topic in its next read, a few seconds later.
    if (this.closing || this.writer.status !== "ready") return;
    this.send(this.wakeCommands(), 1);
  }

  private wakeCommands(): ChainableCommander {
    return this.writer.pipeline().xadd(this.wakeKey, "MAXLEN", "~", 1, "*", "w", "").expire(this.wakeKey, KEPT_SECONDS);
  }

  private send(pipeline: ChainableCommander, entries: number): void {
    this.unconfirmed += entries;
    this.sent = this.execute(pipeline).finally(() => (this.unconfirmed -= entries));
  }

  /** Returns whether Redis has accepted the commands. */
  private async execute(pipeline: ChainableCommander): Promise<boolean> {
    const results = await pipeline.exec().catch((error: Error) => [[error] as const]);
    // Events of two nodes can arrive in the wrong order. Redis then rejects the older one, which is not an error.
    const failure = results
      ?.map(([error]) => error)
      .find((error) => error && !error.message.includes("equal or smaller"));
    if (failure) this.handleError(this.writer, failure);
    return !failure;
  }

  private async read(): Promise<void> {
    for (let failures = 0; !this.closed.signal.aborted;) {
      if (this.followed.size === 0 || this.reader.status !== "ready") {
        await new Promise<void>((resolve) => (this.resumeReading = resolve));
        continue;
      }
      const { least, topicsPerMillisecond } = READ_PAUSE;
      let delay = least + this.followed.size / topicsPerMillisecond;
      try {
        this.receive(await this.readStreams());
        failures = 0;
      } catch (error) {
        delay = Math.min(LONGEST_RETRY_PAUSE_MS, SHORTEST_RETRY_PAUSE_MS * 2 ** failures++);
        this.handleError(this.reader, error);
        this.notifyListeners();
      }
      const { signal } = this.closed;
      await pause(delay, undefined, { ref: false, signal }).catch(() => undefined);
    }
  }

  private readStreams(): Promise<[key: string, entries: StreamEntry[]][] | null> {
    const topics = [...this.followed.values()];
    const keys = [this.wakeKey, ...topics.map((topic) => topic.key)];
    const lasts = [this.wakeLast, ...topics.map((topic) => topic.last)];
    const block = Math.ceil(this.options.timeoutMilliseconds / 2);
    return this.reader.xread("COUNT", MAX_ENTRIES_PER_READ, "BLOCK", block, "STREAMS", ...keys, ...lasts);
  }

  private receive(streams: [key: string, entries: StreamEntry[]][] | null): void {
    const events: LiveEvent[] = [];
    const hints: string[] = [];
    for (const [key, entries] of streams ?? []) {
      const last = entries.at(-1)?.[0];
      if (last && key === this.wakeKey) this.wakeLast = last;
      const topic = this.followed.get(key.slice(key.lastIndexOf(":") + 1));
      if (!last || topic?.key !== key) continue; // no longer followed
      topic.last = last;
      const copies = entries.map((entry) => this.eventOf(key, entry)).filter((event) => event !== null);
      // Entries from before this node followed the topic may be older than a restore of the database. Send a hint
      // instead.
      if (topic.hasRead) events.push(...copies);
      else if (copies.length > 0) hints.push(copies[0]!.topicId);
      topic.hasRead ||= copies.length > 0;
    }
    if (hints.length > 0) for (const listener of this.hintListeners) listener(hints);
    if (events.length > 0) for (const listener of this.eventListeners) listener(events);
  }

  /** Returns null for entries of this node, which were delivered already, and for entries with a wrong signature. */
  private eventOf(key: string, [id, fields]: StreamEntry): LiveEvent | null {
    const [, json = "", , mac = "", , nodeId] = fields;
    if (nodeId === this.nodeId) return null;
    if (!isSame(mac, this.options.sign(signedText(key, id, json)))) {
      this.forged += 1;
      this.reportError(
        "Redis contains entries that are not signed by a server of this cluster; they are ignored",
        null,
      );
      return null;
    }
    const event = JSON.parse(json) as Omit<LiveEvent, "at"> & { at: string };
    return { ...event, at: new Date(event.at) };
  }

  private notifyListeners(): void {
    const topicIds = [...this.followed.keys()];
    if (topicIds.length > 0) for (const listener of this.hintListeners) listener(topicIds);
  }

  private handleError(redis: Redis, error: unknown): void {
    if (this.closing) return;
    this.reportError("Redis rejected a command or did not respond", error);
    // A half-open connection reports no error, so it must be closed here.
    if (error instanceof Error && error.message === "Command timed out") redis.stream.destroy();
  }

  private reportError(message: string, error: unknown): void {
    const now = performance.now();
    if (this.closing || now - (this.reportedErrors.get(message) ?? -Infinity) < REPORT_INTERVAL_MS) return;
    this.reportedErrors.set(message, now);
    this.options.onError(message, error);
  }

  private keyOf(topic: { readonly topicId: string; readonly epoch: number }): string {
    return `${this.options.prefix}:${topic.epoch}:${topic.topicId}`;
  }
}

/** While Redis is unreachable, commands fail immediately and are not sent again. */
function connection(options: Required<RedisStreamOptions>, role: string): Omit<RedisOptions, "replyMapping"> {
  return {
    ...tlsOptionsFor(options.url),
    protocol: 2, // a proxy in front of Redis may not speak RESP3
    connectionName: `${options.prefix}:${role}`,
    disableClientInfo: true,
    enableOfflineQueue: false,
    maxRetriesPerRequest: 0,
    autoResendUnfulfilledCommands: false,
    commandTimeout: options.timeoutMilliseconds,
    connectTimeout: OPEN_TIMEOUT_MS,
    disconnectTimeout: 100,
    keepAlive: 10_000,
    retryStrategy: (times) =>
      Math.min(LONGEST_RETRY_PAUSE_MS, SHORTEST_RETRY_PAUSE_MS * 2 ** Math.min(times, 10)) * (0.5 + Math.random() / 2),
    // After a failover, the address may still lead to a read-only replica.
    reconnectOnError: (error) => error.message.startsWith("READONLY"),
  };
}

/** Includes key and id, so that a valid entry cannot be copied to another topic or position. */
function signedText(key: string, id: string, json: string): string {
  return `${key} ${id} ${json}`;
}

function isSame(given: string, expected: string): boolean {
  const [a, b] = [Buffer.from(given), Buffer.from(expected)];
  return a.length === b.length && timingSafeEqual(a, b);
}
