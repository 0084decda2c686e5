import {
  type Channel,
  type ChannelSettings,
  isEventStream,
  openWebSocket,
  PATIENCE,
  type Receiver,
  requestStream,
} from "./channel.js";
import { tabTurns } from "./tab-turns.js";
import { jitter } from "./timers.js";
import type { Message } from "./types.js";

/** The server sends a comment every 3 seconds. A stream is dead after this much silence, in milliseconds. */
const SILENCE = 10_000;
/** The delay before WebSockets are tried again, in milliseconds (see `jitter`). */
const WEBSOCKET_BACKOFF = { from: 4_000, to: 300_000 };

/**
 * Runs each subscription as a stream of server-sent events (the protocol of graphql-sse, with distinct connections). Like the
 * subscriptions of one WebSocket, all streams end if one breaks. They also end when WebSockets work again.
 *
 * The client of graphql-sse would not do: it hides the heartbeats, and so cannot notice a silent stream.
 */
export class EventStreams implements Channel {
  private readonly streams = new Map<string, AbortController>();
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
    const { type, id, payload } = JSON.parse(message) as { type: string; id: string; payload?: unknown };
    if (type === "connection_init") this.emit({ type: "connection_ack", payload: { transport: "sse" } });
    else if (type === "subscribe") void this.subscribe(id, payload);
    else if (type === "complete") this.streams.get(id)?.abort();
    // While there are streams, their heartbeats answer.
    else if (type === "ping" && (this.streams.size === 0 || tabTurns.isWaiting))
      queueMicrotask(() => this.emit({ type: "pong" }));
  }

  close(): void {
    this.leaveTurns();
    clearTimeout(this.timer);
    this.webSocket?.close(1000, "");
    for (const stream of this.streams.values()) stream.abort();
  }

  private async subscribe(id: string, payload: unknown): Promise<void> {
    const stream = new AbortController();
    this.streams.set(id, stream);
    let timer: ReturnType<typeof setTimeout> | undefined;
    const lose = (reason: string, code = 1006): void => {
      if (!stream.signal.aborted) this.receiver.closed({ code, reason });
    };
    const expectMore = (): void => {
      clearTimeout(timer);
      timer = setTimeout(() => lose("The stream is silent."), SILENCE);
    };
    try {
      await tabTurns.turn();
      if (stream.signal.aborted) return;
      expectMore();
      const response = await requestStream(this.settings, payload, stream.signal);
      if (response.status === 401) return lose("Unauthorized", 4401);
      if (!isEventStream(response) || !response.body) {
        const body = await response.text();
        // A node of a release without server-sent events answers BAD_REQUEST. The next attempt may reach another one.
        const isRefused = [400, 413].includes(response.status) && !body.includes('"BAD_REQUEST"');
        return isRefused ? this.deliver(id, "next", body) : lose(`HTTP ${response.status}`);
      }
      for await (const { event, data } of eventsOf(response.body, expectMore)) {
        if (stream.signal.aborted) return;
        this.deliver(id, event, data);
      }
      lose("The stream has ended.");
    } catch (error) {
      lose(String(error));
    } finally {
      clearTimeout(timer);
      stream.abort();
      this.streams.delete(id);
    }
  }

  private deliver(id: string, event: string, data: string): void {
    if (event !== "next" && event !== "complete") return this.emit({ type: "pong" });
    const result = event === "next" ? (JSON.parse(data) as Message) : null;
    if (result && (result.data !== undefined || result.extensions || !result.errors))
      return this.emit({ id, type: "next", payload: result });
    this.streams.get(id)?.abort();
    this.emit(result ? { id, type: "error", payload: result.errors } : { id, type: "complete" });
  }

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

/** Parses server-sent events. A comment gives an event without a name. Calls `onChunk` whenever bytes arrive. */
async function* eventsOf(
  body: ReadableStream<Uint8Array>,
  onChunk: () => void,
): AsyncGenerator<{ event: string; data: string }> {
  const reader = body.getReader();
  const decoder = new TextDecoder();
  let [rest, event, data] = ["", "", ""];
  for (let chunk = await reader.read(); !chunk.done; chunk = await reader.read()) {
    onChunk();
    const lines = (rest + decoder.decode(chunk.value, { stream: true })).split(/\r?\n/);
    rest = lines.pop() ?? "";
    for (const line of lines) {
      if (line.startsWith(":")) yield { event: "", data: "" };
      else if (line.startsWith("event:")) event = line.slice(6).trim();
      else if (line.startsWith("data:")) data += `${line.slice(5)}\n`;
      else if (line === "") {
        if (event) yield { event, data };
        event = data = "";
      }
    }
  }
}
