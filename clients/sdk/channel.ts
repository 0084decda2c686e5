/** How long a WebSocket may take to answer before it counts as blocked, in milliseconds. */
export const PATIENCE = 3_000;

/** Carries the messages of the protocol `graphql-transport-ws`. After `close`, its receiver is not called again. */
export interface Channel {
  send(message: string): void;
  close(code: number, reason: string): void;
}

export interface Receiver {
  message(data: string): void;
  closed(event: Closed): void;
}

export interface Closed {
  readonly code: number;
  readonly reason: string;
}

/** See `LiveClientSettings`. */
export interface ChannelSettings {
  readonly url: string;
  readonly token: (rejected: boolean) => string | null | Promise<string | null>;
  readonly webSocketImpl?: unknown;
  readonly transport?: "websocket" | "sse";
}

interface Socket extends Channel {
  onopen: (() => void) | null;
  onerror: (() => void) | null;
  onmessage: ((event: { data: string }) => void) | null;
  onclose: ((event: Closed) => void) | null;
}

/** Opens a WebSocket and sends `first`. If that is forbidden, the channel closes with code 1006. */
export function openWebSocket(settings: ChannelSettings, first: string, receiver: Receiver): Channel {
  const { url, transport, webSocketImpl = globalThis.WebSocket } = settings;
  let socket: Socket | undefined;
  try {
    const WebSocket = webSocketImpl as new (url: string, protocol: string) => Socket;
    if (transport !== "sse") socket = new WebSocket(url, "graphql-transport-ws");
  } catch {
    // A policy of the browser forbids it.
  }
  if (socket) {
    socket.onopen = () => socket.send(first);
    socket.onerror = () => undefined; // a close event follows; without a handler, the package `ws` throws
    socket.onmessage = ({ data }) => receiver.message(data);
    socket.onclose = (event) => receiver.closed(event);
  } else queueMicrotask(() => receiver.closed({ code: 1006, reason: "" }));
  return {
    send: (message) => socket?.send(message),
    close: (code, reason) => {
      if (!socket) return;
      socket.onopen = socket.onmessage = socket.onclose = null;
      socket.close(code >= 4000 ? code : 1000, reason); // browsers refuse to send other codes
    },
  };
}

/** Sends an operation for a response as server-sent events. After status 401, tries once more with a new token. */
export async function requestStream(
  { url, token }: ChannelSettings,
  payload: unknown,
  signal: AbortSignal,
): Promise<Response> {
  const send = (accessToken: string | null): Promise<Response> =>
    fetch(url.replace(/^ws/, "http"), {
      method: "POST",
      headers: {
        accept: "text/event-stream",
        "content-type": "application/json",
        authorization: `Bearer ${accessToken}`,
      },
      body: JSON.stringify(payload),
      signal,
    });
  const response = await send(await token(false));
  const renewed = response.status === 401 ? await token(true) : null;
  return renewed === null ? response : send(renewed);
}

export function isEventStream({ headers }: Response): boolean {
  return headers.get("content-type")?.startsWith("text/event-stream") ?? false;
}
