import {
  type Channel,
  type Closed,
  isEventStream,
  openWebSocket,
  PATIENCE,
  type Receiver,
  requestStream,
  type ChannelSettings,
} from "./channel.js";
// Not loaded on demand: a browser never repeats the download of a module that hangs, and some do not repeat a failed one.
import { EventStreams } from "./event-streams.js";

const OPEN = 1;
const CLOSED = 3;

/**
 * Returns a class that graphql-ws takes for `WebSocket`. Each connection tries a real WebSocket first. If that fails or
 * hangs while the server answers over HTTP, server-sent events carry the same messages. So graphql-ws, and every library on
 * top of it, works in the same way with both transports.
 */
export function socketWithFallback(settings: ChannelSettings): unknown {
  return class extends FallbackSocket {
    constructor() {
      super(settings);
    }
  };
}

class FallbackSocket {
  static readonly CONNECTING = 0;
  static readonly OPEN = OPEN;
  static readonly CLOSING = 2;
  static readonly CLOSED = CLOSED;
  readyState = OPEN;
  onopen?: () => void;
  onmessage?: ((event: { data: string }) => void) | null;
  onclose?: ((event: Closed) => void) | null;
  /** The transport that has answered first. */
  private channel: Channel | undefined;
  private webSocket: Channel | undefined;
  /** The messages that wait for a transport, beginning with `connection_init`. */
  private readonly unsent: string[] = [];
  private timer: ReturnType<typeof setTimeout> | undefined;
  private readonly probe = new AbortController();
  private streamAttempt: Promise<void> | undefined;

  constructor(private readonly settings: ChannelSettings) {
    // graphql-ws sets its handlers after this constructor, and then sends `connection_init`.
    queueMicrotask(() => this.onopen?.());
  }

  send(message: string): void {
    if (this.readyState === CLOSED) return;
    if (this.channel) this.channel.send(message);
    else if (this.unsent.push(message) === 1) this.connect(message);
  }

  close(code: number, reason: string): void {
    if (this.readyState === CLOSED) return;
    this.readyState = CLOSED;
    this.stopTrying();
    (this.channel ?? this.webSocket)?.close(code, reason);
    queueMicrotask(() => this.onclose?.({ code, reason }));
  }

  private connect(init: string): void {
    const tryStreams = (): Promise<void> => (this.streamAttempt ??= this.openStreams(init).catch(() => undefined));
    this.timer = setTimeout(() => void tryStreams(), PATIENCE);
    const webSocket = openWebSocket(this.settings, init, {
      message: (data) => this.receive(webSocket, data),
      closed: ({ code, reason }) => {
        // Only the server sends these codes, so the network lets WebSockets through.
        const isFromServer = code >= 4000 || code === 1012 || code === 1013;
        if (this.channel || isFromServer) this.close(code, reason);
        else void tryStreams().then(() => this.channel ?? this.close(code, reason));
      },
    });
    this.webSocket = webSocket;
  }

  /** Asks the server first, because one that is away must not be taken for a network that blocks WebSockets. */
  private async openStreams(init: string): Promise<void> {
    const response = await requestStream(this.settings, { query: "{__typename}" }, this.probe.signal);
    await response.text();
    if (response.status === 401) return this.close(4401, "Unauthorized");
    if (!response.ok || !isEventStream(response)) return;
    if (this.probe.signal.aborted) return;
    const receiver: Receiver = {
      message: (data) => this.receive(streams, data),
      closed: ({ code, reason }) => this.close(code, reason),
    };
    const streams: Channel = new EventStreams(this.settings, receiver);
    this.webSocket?.close(1000, "");
    streams.send(init);
  }

  private receive(channel: Channel, data: string): void {
    this.channel ??= channel;
    this.onmessage?.({ data });
    if (this.unsent.length === 0) return;
    this.stopTrying();
    for (const message of this.unsent.splice(0).slice(1)) channel.send(message);
  }

  private stopTrying(): void {
    clearTimeout(this.timer);
    this.probe.abort();
  }
}
