import type { Client, ClientOptions, SubscribePayload } from "graphql-ws";
import type { Sink, Subscribe } from "./live.js";
import { isObject, problemOf } from "./error-handling.js";
import { socketWithFallback } from "./fallback-socket.js";
import { startResumable } from "./resumable-start.js";
import { jitter } from "./timers.js";

export interface LiveClientSettings {
  /** `wss://…/graphql` */
  readonly url: string;
  /**
   * Returns the access token for a new connection. If `rejected` is true, the server closed the last connection with 4401
   * because the token is no longer valid: get a new one with `refreshSession`. Return null if the person is not signed in;
   * subscriptions then end with `UNAUTHENTICATED`. If the function throws, for example without a network, it is called again
   * after a delay.
   */
  readonly token: (rejected: boolean) => string | null | Promise<string | null>;
  /** A class in place of the global `WebSocket`, such as one of the package `ws` with a proxy or a private certificate. */
  readonly webSocketImpl?: unknown;
  /** Uses only this transport. Default: a WebSocket, and server-sent events while WebSockets are blocked. */
  readonly transport?: "websocket" | "sse";
  /** The random delay before a new connection, in milliseconds (see `jitter`). Default: 500 to 10,000. */
  readonly backoff?: { readonly from: number; readonly to: number };
  /**
   * How often to ping the server, and how long to wait for its response, in milliseconds. Default: 10,000 and 5,000. With
   * server-sent events, the response is the heartbeat that comes every 3 seconds, so the sum must be more than that.
   */
  readonly ping?: { readonly every: number; readonly answerWithin: number };
}

const PING = { every: 10_000, answerWithin: 5_000 };

/**
 * Creates a graphql-ws client with suitable settings: `createLiveClient(createClient, { url, token })`. Create one per page,
 * because a person may have at most 5 connections. The client detects a dead connection within 15 seconds.
 */
export function createLiveClient(
  createClient: (options: ClientOptions) => Client,
  settings: LiveClientSettings,
): Client {
  const client = createClient(liveClientOptions(settings));
  const { answerWithin } = settings.ping ?? PING;
  let timer: ReturnType<typeof setTimeout> | undefined;
  const clearTimer = (): void => clearTimeout(timer);
  client.on("ping", (received) => {
    if (received) return;
    clearTimer();
    timer = setTimeout(() => client.terminate(), answerWithin);
  });
  client.on("message", clearTimer);
  client.on("closed", clearTimer);
  connectionOf(client);
  checkBeforeSending(client);
  return client;
}

/** If graphql-ws itself fails to encode a payload, it never releases the connection, and leaves a rejection unhandled. */
function checkBeforeSending(client: Client): void {
  const unchecked = { ...client };
  client.subscribe = (payload, sink) => {
    try {
      requireSendable(payload);
    } catch (error) {
      queueMicrotask(() => sink.error(new NotSent(error)));
      return () => undefined;
    }
    return unchecked.subscribe(payload, sink);
  };
}

function requireSendable(payload: SubscribePayload): void {
  if (typeof payload.query !== "string")
    throw new TypeError("The query must be a string. Use print() for a parsed document.");
  if (typeof (payload.operationName ?? "") !== "string") throw new TypeError("The operationName must be a string.");
  JSON.stringify(payload);
}

/** Returns only the settings of `createLiveClient`, so that you can change some of them. */
export function liveClientOptions(settings: LiveClientSettings): ClientOptions {
  const { url, token, webSocketImpl, transport, backoff, ping } = settings;
  if (transport && !["websocket", "sse"].includes(transport))
    console.warn(`rotunda-sdk: The transport "${transport}" is ignored. Use "websocket" or "sse", or leave it out.`);
  let rejected = false;
  let isConnected = false;
  let id = 0;
  return {
    url,
    webSocketImpl: transport === "websocket" ? webSocketImpl : socketWithFallback(settings),
    connectionParams: async () => {
      const accessToken = await token(rejected);
      if (accessToken === null) throw new SignedOut();
      return { authorization: `Bearer ${accessToken}` };
    },
    on: {
      connected: () => {
        isConnected = true;
        rejected = false;
      },
      error: () => void (isConnected = false),
      closed: (event) => {
        isConnected = false;
        // Stays true until a connection succeeds, so that the old token is not used again if its renewal fails.
        rejected ||= problemOf(event).code === "CLOSE_4401";
      },
    },
    lazy: true,
    // Keeps the connection open for a short time between two subscriptions.
    lazyCloseTimeout: 3_000,
    keepAlive: (ping ?? PING).every,
    connectionAckWaitTimeout: 10_000,
    // By default graphql-ws stops after 5 attempts, and at once if the first connection fails.
    retryAttempts: Infinity,
    shouldRetry: (error) => {
      // On an open connection the error comes from sending. graphql-ws would repeat that at once, and block the event loop.
      // `isConnected` stays true if a program has replaced `on.closed`, so events of the socket are left out.
      const isOfSocket = error instanceof SignedOut || (isObject(error) && ("reason" in error || "type" in error));
      if (isConnected && !isOfSocket) throw new NotSent(error);
      return !(error instanceof SignedOut);
    },
    retryWait: (retries) =>
      new Promise((resolve) => setTimeout(resolve, jitter(backoff ?? { from: 500, to: 10_000 }, retries + 1))),
    // If all clients use the same ids, the server can send the same bytes to all of them.
    generateID: () => String((id += 1)),
  };
}

/** Reports the connection state of a graphql-ws client to the sinks. Every transport over such a client needs this. */
export function withConnection<Query>(client: Client, subscribe: Subscribe<Query>): Subscribe<Query> {
  const connection = connectionOf(client);
  return (payload, sink) => {
    connection.sinks.add(sink);
    const unsubscribe = startResumable(() => subscribe(payload, sink));
    if (connection.isOpen) sink.opened();
    return () => {
      connection.sinks.delete(sink);
      unsubscribe();
    };
  };
}

interface Connection {
  readonly sinks: Set<Sink>;
  isOpen: boolean;
}

const connections = new WeakMap<Client, Connection>();

/** Watches the connection of a client from the first call on. */
function connectionOf(client: Client): Connection {
  const known = connections.get(client);
  if (known) return known;
  const connection: Connection = { sinks: new Set(), isOpen: false };
  connections.set(client, connection);
  const opened = (): void => {
    if (connection.isOpen) return;
    connection.isOpen = true;
    for (const sink of connection.sinks) sink.opened();
  };
  // A proxy may hold back a stream of server-sent events, so it counts as open only when something has arrived.
  client.on("connected", (_socket, payload) => payload?.["transport"] !== "sse" && opened());
  client.on("message", ({ type }) => String(type) !== "connection_ack" && opened());
  client.on("closed", (event) => {
    // If the first connection fails, the client retries with the same payload, except after close codes 44xx.
    const isFatal = /^CLOSE_44/.test(problemOf(event).code);
    const affected = connection.isOpen || isFatal ? [...connection.sinks] : [];
    connection.isOpen = false;
    for (const sink of affected) sink.lost(event);
  });
  return connection;
}

class NotSent extends Error {
  readonly code = "NOT_SENT";

  constructor(cause: unknown) {
    super(`The subscription cannot be sent: ${problemOf(cause).message}`, { cause });
  }
}

/** `token` returned null. */
class SignedOut extends Error {
  readonly code = "SIGNED_OUT";
  override readonly message = "There is no access token. Sign in again.";
}
