import { randomUUID } from "node:crypto";
import { setTimeout as pause } from "node:timers/promises";
import { CONNECTION_NAME } from "../platform/database/other-releases.js";
import { SteadyClient } from "../platform/database/steady-client.js";
import { isUuid } from "../platform/kernel/ids.js";
import type { LiveEvent } from "./live-event.js";
import { InProcessTransport, type Transport } from "./transport.js";

export interface PostgresNotifyOptions {
  /** Must connect directly to PostgreSQL. LISTEN does not work through a pooler in transaction mode. */
  readonly connectionString: string;
  /** Called once for each new cause of an outage. */
  onError(message: string, error: unknown): void;
  /** How often the node notifies itself. If no notification arrives before the next one, the connection is replaced. */
  readonly heartbeatMilliseconds?: number;
  /** The shortest time between two notifications of this node. */
  readonly intervalMilliseconds?: number;
}

const CHANNEL = "rotunda_live";
/** A former primary that is read-only would still accept it, but the other nodes may listen on the new one by now. */
const NOTIFY = "SELECT pg_notify($1, $2) WHERE current_setting('transaction_read_only') = 'off'";
/** The length of a UUID in base64url. A payload is the id of the node and the ids of topics, without separators. */
const ID_LENGTH = 22;
/** PostgreSQL limits payloads to less than 8000 bytes. */
const TOPICS_PER_PAYLOAD = Math.floor(7_999 / ID_LENGTH) - 1;
/** Most topic ids that wait to be sent. Events of further topics are found by polling. */
const MAX_PENDING = 10_000;
const HEARTBEAT_MS = 5_000;
/** A node that has heard no other for the time of so many heartbeats is alone. */
const SILENT_HEARTBEATS = 3;
const SHORTEST_RETRY_PAUSE_MS = 100;
const LONGEST_RETRY_PAUSE_MS = 5_000;
const CONNECT_TIMEOUT_MS = 5_000;
const CLOSE_TIMEOUT_MS = 500;

/**
 * For nodes that share only PostgreSQL. It delivers copies of events within its own process and sends the other nodes a
 * NOTIFY with the ids of changed topics. PostgreSQL runs all commits that contain a NOTIFY one after the other.
 * Therefore the notifications of many commits are combined and sent on a connection of their own, outside of all
 * transactions. A node that is alone keeps them until it hears another one, whose session begins with a heartbeat.
 */
export class PostgresNotifyTransport implements Transport {
  private readonly local = new InProcessTransport();
  private readonly listeners: ((topicIds: readonly string[]) => void)[] = [];
  private readonly followed = new Set<string>();
  private readonly pending = new Set<string>();
  private readonly nodeId = compact(randomUUID());
  private readonly closed = new AbortController();
  private session: ListenSession | undefined;
  private sending: Promise<void> | undefined;
  private isScheduled = false;
  private sentAt = 0;
  /** When another node was last heard, or this one began to listen. */
  private heardAt = 0;
  private failures = 0;
  private lastReported = "";
  private sessions: Promise<void> = Promise.resolve();
  private closing: Promise<void> | undefined;

  private constructor(private readonly options: PostgresNotifyOptions) {}

  /**
   * Resolves when it listens or the first attempt has failed. Then it keeps trying in the background. Never rejects.
   */
  static async open(options: PostgresNotifyOptions): Promise<PostgresNotifyTransport> {
    const transport = new PostgresNotifyTransport(options);
    await new Promise<void>((resolve) => {
      transport.sessions = transport.runSessions(resolve);
    });
    return transport;
  }

  publish(events: readonly LiveEvent[]): void {
    if (this.closing) return;
    this.local.publish(events);
    for (const event of events) this.addPending(event.topicId);
    this.sendSoon();
  }

  follow(topic: { readonly topicId: string }): void {
    this.followed.add(topic.topicId);
  }

  unfollow(topicId: string): void {
    this.followed.delete(topicId);
  }

  onEvents(listener: (events: readonly LiveEvent[]) => void): void {
    this.local.onEvents(listener);
  }

  onHint(listener: (topicIds: readonly string[]) => void): void {
    this.listeners.push(listener);
  }

  close(): Promise<void> {
    this.closing ??= this.finish();
    return this.closing;
  }

  private async finish(): Promise<void> {
    this.listeners.length = 0;
    await this.local.close();
    await Promise.race([this.flush(), pause(CLOSE_TIMEOUT_MS, undefined, { ref: false })]);
    this.closed.abort();
    await this.session?.end();
    await this.sessions;
  }

  private async flush(): Promise<void> {
    await this.sending;
    while (this.session?.listening && this.pending.size > 0) await this.send(this.session);
  }

  /** Opens a new session whenever one has ended. Calls `onFirst` when the first one listens or has failed. */
  private async runSessions(onFirst: () => void): Promise<void> {
    while (!this.closed.signal.aborted) {
      try {
        this.session = new ListenSession(this.options, this.nodeId, (payload) => this.receive(payload));
        await this.session.begin();
        this.heardAt = performance.now();
        onFirst();
        // Notifications may have been lost while there was no session.
        this.notifyListeners([...this.followed]);
        this.sendSoon();
        throw await this.session.ended;
      } catch (error) {
        this.session?.drop();
        this.session = undefined;
        this.reportError(error);
      }
      onFirst();
      const longest = Math.min(LONGEST_RETRY_PAUSE_MS, SHORTEST_RETRY_PAUSE_MS * 2 ** this.failures++);
      const { signal } = this.closed;
      await pause(longest * (0.5 + Math.random() / 2), undefined, { ref: false, signal }).catch(() => undefined);
    }
  }

  private reportError(error: unknown): void {
    if (this.closing || String(error) === this.lastReported) return;
    this.lastReported = String(error);
    this.options.onError("the connection for notifications to PostgreSQL is lost; retrying", error);
  }

  private receive(payload: string): void {
    const ids = unpack(payload);
    if (!ids) return;
    if (ids[0] !== this.nodeId) {
      this.heardAt = performance.now();
      this.sendSoon();
      return this.notifyListeners(ids.slice(1).map(expand));
    }
    this.session?.confirmHeartbeat();
    this.failures = 0;
    this.lastReported = "";
  }

  private notifyListeners(topicIds: readonly string[]): void {
    if (topicIds.length > 0) for (const listener of this.listeners) listener(topicIds);
  }

  private addPending(topicId: string): void {
    if (this.pending.size < MAX_PENDING && isUuid(topicId)) this.pending.add(topicId);
  }

  private sendSoon(): void {
    const { session } = this;
    if (this.closing || this.isScheduled || this.sending || !session?.listening || this.pending.size === 0) return;
    const { heartbeatMilliseconds = HEARTBEAT_MS } = this.options;
    if (performance.now() - this.heardAt > SILENT_HEARTBEATS * heartbeatMilliseconds) return;
    this.isScheduled = true;
    const start = (): void => {
      this.isScheduled = false;
      if (this.closing) return;
      this.sending = this.send(session).then(() => {
        this.sending = undefined;
        this.sendSoon();
      });
    };
    // Timers ignore fractions of a millisecond.
    const wait = Math.ceil(this.sentAt + (this.options.intervalMilliseconds ?? 3) - performance.now());
    if (wait > 0) setTimeout(start, wait).unref();
    else setImmediate(start);
  }

  /** Sends as many topic ids as fit into one payload. An id that is added during the query is sent again next time. */
  private async send(session: ListenSession): Promise<void> {
    const topicIds = [...this.pending].slice(0, TOPICS_PER_PAYLOAD);
    for (const topicId of topicIds) this.pending.delete(topicId);
    this.sentAt = performance.now();
    const sent = await session.notify([this.nodeId, ...topicIds.map(compact)].join(""));
    if (!sent) for (const topicId of topicIds) this.addPending(topicId);
  }
}

/** A connection that listens. Its heartbeat detects half-open connections, which report no error. */
class ListenSession {
  /** Resolves with the reason when the session has ended. */
  readonly ended: Promise<unknown>;
  listening = false;
  private readonly client: SteadyClient;
  private readonly heartbeatMilliseconds: number;
  private fail!: (reason: unknown) => void;
  private heartbeat: NodeJS.Timeout | undefined;
  private awaitsHeartbeat = true;

  constructor(
    options: PostgresNotifyOptions,
    private readonly nodeId: string,
    onPayload: (payload: string) => void,
  ) {
    this.heartbeatMilliseconds = options.heartbeatMilliseconds ?? HEARTBEAT_MS;
    this.ended = new Promise((resolve) => (this.fail = resolve));
    this.client = new SteadyClient({
      connectionString: options.connectionString,
      application_name: `${CONNECTION_NAME} notify`,
      connectionTimeoutMillis: CONNECT_TIMEOUT_MS,
      keepAlive: true,
    });
    this.client.on("error", (error) => this.fail(error));
    this.client.on("end", () => this.fail(new Error("PostgreSQL closed the connection")));
    this.client.on("notification", ({ payload }) => onPayload(payload ?? ""));
  }

  async begin(): Promise<void> {
    await this.client.connect();
    this.heartbeat = setInterval(() => this.beat(), this.heartbeatMilliseconds).unref();
    await this.client.query(`LISTEN ${CHANNEL}`);
    this.listening = true;
    void this.notify(this.nodeId);
  }

  confirmHeartbeat(): void {
    this.awaitsHeartbeat = false;
  }

  /** Returns false if it failed. The session has then ended. */
  async notify(payload: string): Promise<boolean> {
    try {
      const { rowCount } = await this.client.query({ name: "notify", text: NOTIFY, values: [CHANNEL, payload] });
      if (rowCount === 0) throw new Error("the database is read-only");
      return true;
    } catch (error) {
      this.drop(error);
      return false;
    }
  }

  async end(): Promise<void> {
    if (this.listening) await Promise.race([this.client.end(), pause(CLOSE_TIMEOUT_MS, undefined, { ref: false })]);
    this.drop();
  }

  drop(reason?: unknown): void {
    this.listening = false;
    clearInterval(this.heartbeat);
    this.fail(reason);
    this.client.connection.stream.destroy();
  }

  private beat(): void {
    // After the event loop was busy, timers run before received data is read. Read the data first.
    setImmediate(() => {
      if (this.awaitsHeartbeat)
        return this.drop(new Error(`no notification received for ${this.heartbeatMilliseconds} ms`));
      this.awaitsHeartbeat = true;
      void this.notify(this.nodeId);
    });
  }
}

/** Encodes a UUID as 22 characters. */
function compact(id: string): string {
  return Buffer.from(id.replaceAll("-", ""), "hex").toString("base64url");
}

function expand(id: string): string {
  const hex = Buffer.from(id, "base64url").toString("hex");
  return [hex.slice(0, 8), hex.slice(8, 12), hex.slice(12, 16), hex.slice(16, 20), hex.slice(20)].join("-");
}

/** Returns the ids in a payload; null if it has another format. */
function unpack(payload: string): string[] | null {
  if (!/^[\w-]+$/.test(payload) || payload.length % ID_LENGTH !== 0) return null;
  return payload.match(/.{22}/g);
}
