import type { ServerResponse } from "node:http";
import type { GraphQLFormattedError } from "graphql";
import type { Principal } from "../graphql/context.js";
import type { ErrorCode } from "../graphql/errors.js";
import { CLOSE, CONNECTION_LIMITS, type CONNECTION_INTERVALS } from "./limits.js";
import type { LiveConnection } from "./live-connections.js";

export const EVENT_STREAM_HEADERS = {
  "Content-Type": "text/event-stream; charset=utf-8",
  // Proxies must neither compress nor buffer the stream. The second header is for nginx.
  "Cache-Control": "no-store, no-transform",
  "X-Accel-Buffering": "no",
} as const;

const NEXT = Buffer.from("event: next\ndata: ");
const END_OF_EVENT = Buffer.from("\n\n");
const COMPLETE = "event: complete\ndata:\n\n";
const HEARTBEAT = ":\n\n";

/** After other close codes, the stream ends without `complete`, and clients connect again. */
const ERROR_BY_CLOSE_CODE: Readonly<Record<number, ErrorCode>> = {
  [CLOSE.sessionEnded[0]]: "UNAUTHENTICATED",
  [CLOSE.tooManyStreams[0]]: "LIMIT_EXCEEDED",
};

/** Returns the last result of a stream, and its end. `json` must be one line. */
export function lastEvents(json: string): string {
  return `${String(NEXT)}${json}\n\n${COMPLETE}`;
}

/** The way from one subscription to its stream. */
export interface StreamSink extends Pick<EventStream, "isReady" | "write" | "whenReady" | "whenClosed" | "complete"> {
  /** Only on a shared stream: the cursors that the client has sent, and a way to tell it the current ones. */
  readonly position?: { readonly cursors: readonly string[]; report(cursors: readonly string[]): void };
}

/**
 * The response that carries one subscription as server-sent events. It has no queue. The client cannot confirm what it has
 * read, so it counts as slow only when the buffers of the operating system are full.
 */
export class EventStream implements LiveConnection {
  readonly openedAt = performance.now();
  /** Since when a write waits for the client, counted from the last progress; null if none waits. */
  private waitingSince: number | null = null;
  private waiting: (() => void)[] = [];
  private closeCallbacks: Set<() => void> | null = new Set();

  constructor(
    private readonly response: ServerResponse,
    readonly principal: Principal,
    readonly clientAddress: string,
  ) {
    response.req.socket.once("close", () => {
      const callbacks = this.closeCallbacks!;
      this.closeCallbacks = null;
      for (const callback of callbacks) callback();
    });
    // The connection no longer counts as one for requests, so it must end with the stream.
    response.writeHead(200, { ...EVENT_STREAM_HEADERS, Connection: "close" });
    this.send(HEARTBEAT);
  }

  isReady(): boolean {
    return this.isOpen && this.response.writableLength <= CONNECTION_LIMITS.bufferedBytes;
  }

  /** `id` names the subscription on a shared stream. */
  write(payloads: readonly Buffer[], id = ""): boolean {
    if (!this.isReady()) return false;
    // A single message may exceed the limit. Otherwise it could never be sent.
    const bytes = payloads.reduce((sum, payload) => sum + payload.length, 0);
    if (payloads.length > 1 && bytes > CONNECTION_LIMITS.windowBytes) return false;
    this.send(encodeEvents(payloads, id));
    return true;
  }

  whenReady(callback: () => void): void {
    this.waiting.push(callback);
  }

  whenClosed(callback: () => void): () => void {
    if (this.closeCallbacks) this.closeCallbacks.add(callback);
    else callback();
    return () => void this.closeCallbacks?.delete(callback);
  }

  heartbeat({ stalledAfter }: typeof CONNECTION_INTERVALS): "fine" | "stalled" {
    if (!this.isOpen) return "fine";
    // Writing also reveals a client that is gone.
    if (this.waitingSince === null) this.send(HEARTBEAT);
    else if (performance.now() - this.waitingSince > stalledAfter) this.drop();
    return this.isOpen ? "fine" : "stalled";
  }

  /** Ends the subscription, so that the client does not connect again by itself. */
  complete(errors?: readonly GraphQLFormattedError[]): void {
    this.end(errors ? lastEvents(JSON.stringify({ errors })) : COMPLETE);
  }

  close(closeCode: number, message: string): void {
    const code = ERROR_BY_CLOSE_CODE[closeCode];
    if (code) this.complete([{ message, extensions: { code } }]);
    else this.end("");
  }

  drop(): void {
    this.response.destroy();
  }

  get isOpen(): boolean {
    return !this.response.writableEnded && !this.response.destroyed;
  }

  protected send(chunk: Buffer | string): void {
    this.waitingSince ??= performance.now();
    this.response.write(chunk, this.afterWrite);
  }

  private readonly afterWrite = (): void => {
    this.waitingSince = this.response.writableLength > 0 ? performance.now() : null;
    if (this.isReady()) for (const callback of this.waiting.splice(0)) callback();
  };

  protected end(text: string): void {
    if (!this.isOpen) return;
    this.response.end(text);
    // A client that reads nothing never receives the end.
    const timer = setTimeout(() => this.drop(), 2_000).unref();
    this.whenClosed(() => clearTimeout(timer));
  }
}

/** The subscribers of a cohort get the same list of payloads, so they share its encoding. */
const encoded = new WeakMap<readonly Buffer[], Map<string, Buffer>>();

/** The last byte of each payload closes the message around it. Without an id there is no such message. */
function encodeEvents(payloads: readonly Buffer[], id: string): Buffer {
  let byId = encoded.get(payloads);
  if (!byId) encoded.set(payloads, (byId = new Map()));
  let events = byId.get(id);
  if (!events) {
    const start = id ? Buffer.from(`${String(NEXT)}{"id":${JSON.stringify(id)},"payload":`) : NEXT;
    events = Buffer.concat(payloads.flatMap((one) => [start, id ? one : one.subarray(0, -1), END_OF_EVENT]));
    byId.set(id, events);
  }
  return events;
}
