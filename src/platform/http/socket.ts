import type { Duplex } from "node:stream";
import type { WebSocket as Adapter } from "graphql-ws";
import { WebSocket } from "ws";
import type { Principal } from "../graphql/context.js";
import { LIMITS } from "../graphql/limits.js";
import { frames } from "./frames.js";
import { CLOSE, CONNECTION_LIMITS, type CONNECTION_INTERVALS } from "./limits.js";
import type { LiveConnection } from "./live-connections.js";
import { SendWindow } from "./send-window.js";

/**
 * The longest reason of a close frame, in bytes. Reasons of graphql-ws can contain long ids that clients have chosen.
 */
const MAXIMUM_REASON_BYTES = 123;
/** A ping is sent at every fourth heartbeat. */
const HEARTBEATS_PER_PING = 4;

/** Clients ping every few seconds, so in a quiet room these are most messages. They are answered without parsing. */
const PING = Buffer.from('{"type":"ping"}');
const PONG = Buffer.from('{"type":"pong"}');
const PONG_FRAME = Buffer.concat([Buffer.from([0x81, PONG.length]), PONG]);

const NO_CALLBACKS: (() => void)[] = [];

/**
 * Private properties of the ws package. test/contract/websocket-frames.test.ts checks them for the pinned
 * version.
 */
interface WsInternals {
  readonly _receiver: { _maxPayload: number };
  readonly _sender?: { readonly _state?: number; readonly _queue?: readonly unknown[] };
}

/**
 * One WebSocket. Limits the messages of the client and measures how fast the client reads. Results and errors are sent
 * with the ws package. Messages of subscriptions are finished frames and are written directly to the connection.
 */
export class Socket implements LiveConnection {
  principal: Principal | null = null;
  /** How many operations are waiting or running, even if the client has cancelled them. Subscriptions only until they start. */
  operations = 0;
  readonly openedAt = performance.now();
  readonly window: SendWindow;
  private messages: number = CONNECTION_LIMITS.messageBurst;
  private refilledAt = performance.now();
  private heartbeats = 0;
  private largeMessages = 0;
  private closeCallbacks: (() => void)[] = NO_CALLBACKS;
  private readonly canWriteFrames: boolean;
  /** The interface that graphql-ws expects. */
  readonly adapter: Adapter;

  constructor(
    readonly ws: WebSocket,
    private readonly connection: Duplex,
    readonly clientAddress: string,
    private readonly onError: (error: unknown) => void,
  ) {
    this.window = new SendWindow(
      { ping: (payload) => ws.readyState === WebSocket.OPEN && ws.ping(payload) },
      connection,
    );
    this.canWriteFrames = isPlain(ws);
    ws.setMaxListeners(0); // each operation that waits adds one
    ws.on("error", ignore); // always followed by "close"; errors of clients are not logged
    ws.on("pong", (payload) => this.window.pong(payload.toString("latin1")));
    // The server must respond to each ping, so pings count as messages.
    ws.on("ping", () => this.takeToken() || this.close(...CLOSE.tooManyMessages));
    connection.on("drain", () => this.window.notifyWaiting());
    this.adapter = {
      protocol: ws.protocol,
      send: (data) => this.send(data),
      close: (code, reason) => this.close(code ?? 1000, reason ?? ""),
      onMessage: (listener) => this.listen(listener),
    };
  }

  get isOpen(): boolean {
    return this.ws.readyState === WebSocket.OPEN;
  }

  /** From now on, the client may send long texts. ws has one limit for all sockets, which must be low for strangers. */
  signIn(principal: Principal): void {
    this.principal = principal;
    (this.ws as unknown as WsInternals)._receiver._maxPayload = LIMITS.signedInPayloadBytes;
  }

  /** Writes messages of a subscription. `bytes` is their total size. Does nothing if the socket is closing. */
  writeFrames(prefix: Buffer, payloads: readonly Buffer[], bytes: number): void {
    if (this.ws.readyState !== WebSocket.OPEN) return;
    if (this.canWriteFrames) {
      const chunks = frames(prefix, payloads);
      if (chunks.length > 1) this.connection.cork();
      for (const chunk of chunks) this.connection.write(chunk);
      if (chunks.length > 1) this.connection.uncork();
    } else for (const payload of payloads) this.ws.send(prefix.toString() + payload.toString());
    this.window.recordSent(bytes);
  }

  whenClosed(callback: () => void): () => void {
    if (this.ws.readyState === WebSocket.CLOSED) callback();
    else this.closeCallbacks = [...this.closeCallbacks, callback];
    return () => void (this.closeCallbacks = this.closeCallbacks.filter((other) => other !== callback));
  }

  close(code: number, reason: string): void {
    this.ws.close(code, Buffer.byteLength(reason) > MAXIMUM_REASON_BYTES ? "" : reason);
    // A client that reads nothing never responds to the close frame.
    const timer = setTimeout(() => this.ws.terminate(), 2_000).unref();
    this.ws.once("close", () => clearTimeout(timer));
  }

  drop(code: number, reason: string): void {
    this.ws.close(code, reason);
    this.ws.terminate();
  }

  heartbeat(intervals: typeof CONNECTION_INTERVALS): "fine" | "stalled" | "gone" {
    if (this.ws.readyState !== WebSocket.OPEN) return "fine";
    this.heartbeats += 1;
    const state = this.window.heartbeat(this.heartbeats % HEARTBEATS_PER_PING === 0, intervals);
    if (state === "stalled") this.close(...CLOSE.tooSlow);
    if (state === "gone") this.ws.terminate();
    return state;
  }

  dispose(): void {
    const callbacks = this.closeCallbacks;
    this.closeCallbacks = NO_CALLBACKS;
    for (const callback of callbacks) callback();
  }

  private send(data: string): Promise<void> {
    return new Promise((resolve) => {
      if (this.ws.readyState !== WebSocket.OPEN) return resolve();
      this.ws.send(data, () => resolve()); // an error closes the socket, which ends every subscription on it
      this.window.recordSent(Buffer.byteLength(data));
    });
  }

  private sendPong(): void {
    this.connection.write(PONG_FRAME);
    this.window.recordSent(PONG.length);
  }

  private listen(listener: (data: string) => Promise<void>): void {
    this.ws.on("message", (data, isBinary) => {
      if (this.ws.readyState !== WebSocket.OPEN) return;
      if (isBinary) return this.close(...CLOSE.badRequest);
      if (!this.takeToken()) return this.close(...CLOSE.tooManyMessages);
      if (this.canWriteFrames && PING.equals(data as Buffer)) return this.sendPong();
      const large = (data as Buffer).length > LIMITS.payloadBytes ? 1 : 0;
      if (this.largeMessages + large > CONNECTION_LIMITS.largeMessagesPerSocket)
        return this.close(...CLOSE.tooManyLargeMessages);
      this.largeMessages += large;
      listener(String(data as Buffer))
        .finally(() => (this.largeMessages -= large))
        .catch((error: unknown) => {
          // The client sent a message that only servers may send, such as `next`.
          if (/^Unexpected message of type/.test((error as Error).message)) return this.close(...CLOSE.badRequest);
          this.onError(error);
          this.close(4500, "Internal server error");
        });
    });
  }

  private takeToken(): boolean {
    const now = performance.now();
    const refill = ((now - this.refilledAt) / 60_000) * CONNECTION_LIMITS.messagesPerMinute;
    this.messages = Math.min(CONNECTION_LIMITS.messageBurst, this.messages + refill);
    this.refilledAt = now;
    if (this.messages < 1) return false;
    this.messages -= 1;
    return true;
  }
}

/** Returns whether frames can be written directly: ws must not compress messages or have any in its queue. */
function isPlain(ws: WebSocket): boolean {
  const { _sender: sender } = ws as unknown as WsInternals;
  return ws.extensions === "" && sender?._state === 0 && sender._queue?.length === 0;
}

function ignore(): void {
  // See above.
}
