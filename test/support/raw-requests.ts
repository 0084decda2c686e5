import { randomBytes } from "node:crypto";
import { once } from "node:events";
import type { SecureContext } from "node:tls";
import { WebSocket } from "ws";
import type { TestApp } from "./app.js";

/** The response to one operation, over HTTP or over a WebSocket. */
export interface Reply {
  /** HTTP only. */
  readonly status?: number;
  readonly data?: any;
  readonly errors?: { message: string; extensions: Record<string, unknown> & { code: string } }[];
  /** The unparsed response, to search for text that must not appear. */
  readonly text: string;
}

export interface Payload {
  readonly query: string;
  readonly variables?: object;
  readonly operationName?: string;
}

export type ExecuteOperation = (payload: Payload) => Promise<Reply>;

/** The client address that a server behind a proxy sees. Failed sign-ins are counted per address. */
const ADDRESS = { "x-forwarded-for": `10.${randomBytes(3).join(".")}` };

/** Sends an HTTP request with any content. */
export async function post(
  app: Pick<TestApp, "url">,
  body: string | Uint8Array<ArrayBuffer>,
  headers: Record<string, string> = {},
): Promise<{ status: number; text: string; headers: Headers }> {
  const response = await fetch(app.url, {
    method: "POST",
    headers: { "content-type": "application/json", ...ADDRESS, ...headers },
    body,
  });
  return { status: response.status, text: await response.text(), headers: response.headers };
}

export function bearer(token: string | undefined): Record<string, string> {
  return token ? { authorization: `Bearer ${token}` } : {};
}

/** Returns a function that executes operations over HTTP. */
export function overHttp(app: Pick<TestApp, "url">, token?: string): ExecuteOperation {
  return async (payload) => {
    const { status, text } = await post(app, JSON.stringify(payload), bearer(token));
    return { status, text, ...(JSON.parse(text) as object) };
  };
}

/**
 * Returns a function that executes each operation over a new WebSocket, so that the rate limit of a WebSocket does not
 * matter.
 */
export function overWebSocket(app: Pick<TestApp, "url">, token?: string): ExecuteOperation {
  return async (payload) => {
    const socket = await RawSocket.open(app, { token });
    try {
      return await socket.execute("1", payload);
    } finally {
      await socket.close();
    }
  };
}

/** Options of a raw WebSocket. */
export interface SocketOptions {
  readonly token?: string | undefined;
  readonly origin?: string;
  readonly protocols?: string[];
  /** False: connects without sending connection_init. */
  readonly init?: boolean;
  readonly perMessageDeflate?: boolean;
  readonly headers?: Readonly<Record<string, string>>;
  /** False: does not respond to pings. */
  readonly autoPong?: boolean;
  /** Trusts the certificate of a proxy. */
  readonly secureContext?: SecureContext;
}

interface Frame {
  readonly id?: string;
  readonly type: string;
  readonly payload?: unknown;
}

/** A WebSocket that sends any frames in any order. */
export class RawSocket {
  readonly frames: Frame[] = [];
  readonly texts: string[] = [];
  readonly closed: Promise<{ code: number; reason: string }>;

  private constructor(readonly ws: WebSocket) {
    this.closed = new Promise((resolve) =>
      ws.once("close", (code, reason) => resolve({ code, reason: String(reason) })),
    );
    ws.on("error", () => undefined);
    ws.on("message", (data) => {
      this.texts.push(String(data));
      this.frames.push(JSON.parse(String(data)) as Frame);
    });
  }

  /** Connects and sends connection_init. Rejects with the HTTP status if the server rejects the upgrade. */
  static async open(app: Pick<TestApp, "url">, options: SocketOptions = {}): Promise<RawSocket> {
    const { token, origin, protocols = ["graphql-transport-ws"], init = true, ...clientOptions } = options;
    const ws = new WebSocket(app.url.replace(/^http/, "ws"), protocols, {
      perMessageDeflate: false,
      headers: ADDRESS,
      ...clientOptions,
      ...(origin === undefined ? {} : { origin }),
    });
    const socket = new RawSocket(ws);
    await new Promise<void>((resolve, reject) => {
      ws.once("open", () => resolve());
      ws.once("unexpected-response", (request, response) => {
        request.destroy();
        reject(new Error(String(response.statusCode)));
      });
      ws.once("error", reject);
    });
    if (init) {
      socket.send({ type: "connection_init", ...(token ? { payload: { authorization: `Bearer ${token}` } } : {}) });
      await Promise.race([socket.until((frame) => frame.type === "connection_ack"), socket.closed]);
    }
    return socket;
  }

  get isOpen(): boolean {
    return this.ws.readyState === WebSocket.OPEN;
  }

  send(frame: object | string | Buffer): void {
    this.ws.send(typeof frame === "string" || Buffer.isBuffer(frame) ? frame : JSON.stringify(frame));
  }

  subscribe(id: string, payload: Payload): void {
    this.send({ id, type: "subscribe", payload });
  }

  /** Waits for a frame. Frames that have already arrived count. */
  async until(wanted: (frame: Frame) => boolean, milliseconds = 10_000): Promise<Frame> {
    const timeout = AbortSignal.timeout(milliseconds);
    for (;;) {
      const found = this.frames.find(wanted);
      if (found) return found;
      await Promise.race([
        once(this.ws, "message", { signal: timeout }),
        this.closed.then(({ code }) => Promise.reject(new Error(`closed with ${code}`))),
      ]);
    }
  }

  /** Runs one operation. For a subscription, waits only for its first message. */
  async execute(id: string, payload: Payload): Promise<Reply> {
    this.subscribe(id, payload);
    const frame = await this.until((one) => one.id === id && (one.type === "next" || one.type === "error"));
    const body = frame.type === "error" ? { errors: frame.payload } : (frame.payload as object);
    return { text: JSON.stringify(frame), ...body };
  }

  async close(): Promise<void> {
    this.ws.close();
    await this.closed;
  }
}

/** Returns the codes of the errors in a reply; empty if there are none. */
export function errorCodes(reply: Reply): string[] {
  return (reply.errors ?? []).map((error) => error.extensions.code);
}
