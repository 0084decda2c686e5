import { type Channel, type ChannelSettings, type Closed, openWebSocket, PATIENCE, type Receiver } from "./channel.js";
import { problemOf } from "./error-handling.js";
import { type StreamEvent, StreamReader } from "./stream-reader.js";
import { tabTurns } from "./tab-turns.js";
import { jitter } from "./timers.js";
import type { Message } from "./types.js";

/** The delay before WebSockets are tried again, in milliseconds (see `jitter`). */
const WEBSOCKET_BACKOFF = { from: 4_000, to: 300_000 };
/** How long a new or an ended subscription waits for further changes before the stream is replaced, in milliseconds. */
const GATHER = { added: 20, removed: 1_000 };

interface Subscription {
  readonly id: string;
  readonly payload: { readonly query: string };
  /** Where it continues on the next stream. Empty if it starts again with its current state. */
  cursors: string[];
  /** Its last state, and whether the next message is the first of a stream, which may only repeat that. */
  lastState?: string;
  mayRepeat?: boolean;
}

type Result = Message & { readonly extensions?: { readonly live?: { cursor: string; previous: string | null } } };

/** The fields of all events of a shared stream. */
type SharedEvent = Closed & { readonly id: string; readonly payload: Result; readonly cursors: string[] };

/**
 * Runs all subscriptions on one stream of server-sent events, because a browser has only six connections to a host. Each
 * request may reach another node, so the stream cannot be changed: it is replaced by one that continues from the current
 * cursors. As on a WebSocket, all subscriptions end if it breaks. They also end when WebSockets work again.
 */
export class EventStreams implements Channel {
  private readonly subscriptions = new Map<string, Subscription>();
  private stream: StreamReader | undefined;
  /** The subscriptions that `stream` carries, including those that the app has ended. */
  private carried = new Set<string>();
  /** The next stream, until all its subscriptions have started. */
  private successor: StreamReader | undefined;
  /** Settles when the server has accepted or refused the successor. */
  private replacement: Promise<void> | undefined;
  private readonly changeTimers = new Map<number, ReturnType<typeof setTimeout>>();
  /** Queries and mutations, which must not be sent twice. */
  private readonly ownStreams = new Map<string, StreamReader>();
  private timer: ReturnType<typeof setTimeout> | undefined;
  private webSocket: Channel | undefined;
  private readonly leaveTurns: () => void;

  constructor(
    private readonly settings: ChannelSettings,
    private readonly receiver: Receiver,
  ) {
    this.leaveTurns = tabTurns.enter(() =>
      receiver.closed({ code: 1001, reason: "Another tab needs the connections." }),
    );
    if (settings.transport !== "sse") this.tryWebSocketLater(1);
  }

  send(message: string): void {
    const { type, id, payload } = JSON.parse(message) as Subscription & { type: string };
    if (type === "connection_init") this.emit({ type: "connection_ack", payload: { transport: "sse" } });
    else if (type === "subscribe") this.add({ id, payload, cursors: [] });
    else if (type === "complete") this.remove(id);
    // While there are streams, their heartbeats answer.
    else if (type === "ping" && (this.subscriptions.size + this.ownStreams.size === 0 || tabTurns.isWaiting))
      queueMicrotask(() => this.emit({ type: "pong" }));
  }

  close(): void {
    this.leaveTurns();
    this.subscriptions.clear();
    this.closeShared();
    for (const stream of this.ownStreams.values()) stream.close();
    for (const timer of [this.timer, ...this.changeTimers.values()]) clearTimeout(timer);
    this.webSocket?.close(1000, "");
  }

  private add(subscription: Subscription): void {
    if (!subscription.payload.query.includes("subscription")) return void this.runAlone(subscription).catch(this.fail);
    this.subscriptions.set(subscription.id, subscription);
    this.replaceAfter(GATHER.added);
  }

  private remove(id: string): void {
    this.ownStreams.get(id)?.close();
    this.ownStreams.delete(id);
    if (!this.subscriptions.delete(id)) return;
    if (this.subscriptions.size === 0) this.closeShared();
    else this.replaceAfter(GATHER.removed);
  }

  private closeShared(): void {
    this.stream?.close();
    this.successor?.close();
    this.stream = this.successor = undefined;
    this.carried.clear();
  }

  private replaceAfter(delay: number): void {
    const replaceIfChanged = (): void => {
      this.changeTimers.delete(delay);
      const all = [...this.subscriptions.values()];
      const isSame = all.length === this.carried.size && all.every(({ id }) => this.carried.has(id));
      if (!isSame && !this.successor) this.replacement = this.replace(all).catch(this.fail);
    };
    if (this.changeTimers.has(delay)) return;
    const timer = setTimeout(() => void tabTurns.turn().then(replaceIfChanged), delay);
    this.changeTimers.set(delay, timer);
  }

  private async replace(all: readonly Subscription[]): Promise<void> {
    const subscriptions = all.map(({ id, payload, cursors }) => ({ id, payload, cursors }));
    const stream = (this.successor = this.open({ subscriptions }));
    let event = await stream.next();
    while (event?.name === "") event = await stream.next();
    if (!event || stream !== this.successor) return;
    if (event.name === "accepted") {
      this.stream?.close();
      this.stream = stream;
      this.carried = new Set(all.map(({ id }) => id));
      for (const subscription of all) subscription.mayRepeat = true;
      return void this.read(stream).catch(this.fail);
    }
    // The request is too large, or has too many subscriptions. The new ones end, and those that run go on.
    stream.close();
    this.successor = undefined;
    const { errors } = JSON.parse(event.data) as Message;
    for (const { id } of all.filter(({ id }) => !this.carried.has(id))) {
      this.remove(id);
      this.emit({ id, type: "error", payload: errors });
    }
  }

  private async read(stream: StreamReader): Promise<void> {
    for (let event = await stream.next(); event; event = await stream.next()) {
      // The successor will send this event too, unless it is refused.
      await this.replacement;
      if (stream !== this.stream) return;
      this.handle(event);
    }
  }

  private handle({ name, data }: StreamEvent): void {
    if (name === "close") return this.receiver.closed(JSON.parse(data) as Closed);
    if (name === "started") {
      this.successor = undefined;
      this.replaceAfter(GATHER.added);
    }
    if (name === "" || name === "started") return this.emit({ type: "pong" });
    const { id, payload, cursors } = JSON.parse(data) as SharedEvent;
    const subscription = this.subscriptions.get(id);
    if (name === "error" || name === "complete") this.end(id, name, payload);
    else if (subscription && name === "position") subscription.cursors = cursors;
    else if (subscription && name === "next" && advance(subscription, payload)) this.emit({ id, type: name, payload });
  }

  private end(id: string, type: string, payload: unknown): void {
    const subscription = this.subscriptions.get(id);
    this.carried.delete(id);
    if (this.carried.size === 0) {
      this.closeShared(); // the server ends it now
      this.replaceAfter(GATHER.added);
    }
    if (!subscription) return;
    // It only looked like a subscription.
    if (problemOf(payload).code === "BAD_REQUEST") return void this.runAlone(subscription).catch(this.fail);
    this.remove(id);
    this.emit({ id, type, payload });
  }

  /** Runs an operation with the protocol of graphql-sse. */
  private async runAlone({ id, payload }: Subscription): Promise<void> {
    this.remove(id);
    const stream = this.open(payload);
    this.ownStreams.set(id, stream);
    await tabTurns.turn();
    for (let event = await stream.next(); event; event = await stream.next()) {
      const { name, data } = event;
      const result = name === "next" || name === "refused" ? (JSON.parse(data) as Message) : null;
      if (!result && name !== "complete") this.emit({ type: "pong" });
      else if (result && (result.data !== undefined || result.extensions || !result.errors))
        this.emit({ id, type: "next", payload: result });
      else {
        this.remove(id);
        return this.emit({ id, type: result ? "error" : "complete", payload: result?.errors });
      }
    }
  }

  private open(body: unknown): StreamReader {
    return new StreamReader(this.settings, body, (event) => this.receiver.closed(event));
  }

  private readonly fail = (error: unknown): void => this.receiver.closed({ code: 1006, reason: String(error) });

  private emit(message: object): void {
    this.receiver.message(JSON.stringify(message));
  }

  /** The test sends no token, so that it does not count among the sockets of the person. */
  private tryWebSocketLater(attempt: number): void {
    const tryNow = (): void => {
      const giveUp = (): void => {
        this.webSocket?.close(1000, "");
        this.tryWebSocketLater(attempt + 1);
      };
      this.timer = setTimeout(giveUp, PATIENCE);
      this.webSocket = openWebSocket(this.settings, '{"type":"connection_init"}', {
        message: () => this.receiver.closed({ code: 1001, reason: "WebSockets work again." }),
        closed: () => undefined,
      });
    };
    this.timer = setTimeout(tryNow, jitter(WEBSOCKET_BACKOFF, attempt));
  }
}

/** Notes how far a subscription has come. Returns false for a state that is sent again only because the stream is new. */
function advance(subscription: Subscription, result: Result): boolean {
  const { cursors, lastState, mayRepeat } = subscription;
  const live = result.extensions?.live;
  if (!live) return true;
  if (cursors.length > 0) {
    subscription.cursors = [...cursors.filter((cursor) => cursor !== live.previous), live.cursor];
    return true;
  }
  subscription.mayRepeat = false;
  subscription.lastState = JSON.stringify({
    ...result,
    extensions: { ...result.extensions, live: { ...live, previous: null } },
  });
  return !mayRepeat || subscription.lastState !== lastState;
}
