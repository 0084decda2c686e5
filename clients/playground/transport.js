import { createClient } from "./graphql-ws.js";
import { token } from "./token.js";

const endpoint = new URL(location.pathname, location.href);
const socketUrl = endpoint.href.replace(/^http/, "ws");

/**
 * Sends queries and mutations over HTTP, and subscriptions over `graphql-transport-ws`. Both use the current token. GraphiQL's own
 * fetcher sends its headers only over HTTP, and its `connection_init` payload cannot change (graphql/graphiql#2181, #3736).
 *
 * @param {{ onErrors(errors: object[]): void, onSocket(state: string, detail?: string): void }} on
 */
export function createTransport(on) {
  const subscribe = createSubscriber(on);
  return { post, subscribe, closeSockets: subscribe.closeAll };
}

async function post({ query, variables, operationName }, authorization = token.authorization()) {
  const response = await fetch(endpoint, {
    method: "POST",
    credentials: "omit",
    headers: {
      accept: "application/graphql-response+json, application/json",
      "content-type": "application/json",
      ...(authorization ? { authorization } : {}),
    },
    body: JSON.stringify({ query, variables, operationName: operationName ?? undefined }),
  });
  const text = await response.text();
  try {
    return JSON.parse(text);
  } catch {
    throw readable(`The server responded with HTTP ${response.status} and no JSON: ${text.slice(0, 200) || "(empty)"}`);
  }
}

/**
 * Uses one WebSocket per token. After the token changes, the next subscription opens a new WebSocket, and running subscriptions keep
 * the old one. A WebSocket closes with its last subscription.
 */
function createSubscriber(on) {
  let current = { client: undefined, authorization: undefined };
  const open = new Set();
  const clientFor = (authorization) => {
    if (current.client && current.authorization === authorization) return current.client;
    const connection = (current = { client: undefined, authorization });
    // The bar shows the newest WebSocket, so the state of older ones is ignored.
    const report = (state, detail) => connection === current && on.onSocket(state, detail);
    connection.client = openClient(authorization, report);
    open.add(connection.client);
    return connection.client;
  };
  const subscribe = (params, sink) => watch(clientFor(token.authorization()), params, sink, on);
  subscribe.closeAll = () => {
    for (const client of open) client.dispose();
    open.clear();
    current = { client: undefined, authorization: undefined };
    on.onSocket("idle");
  };
  return subscribe;
}

/**
 * Starts a subscription. Returns the function that stops it.
 *
 * @param {{ next(result: object): void, end(reason: string): void }} sink
 */
function watch(client, params, sink, on) {
  let lastCursor;
  return client.subscribe(params, {
    next(result) {
      lastCursor = Object.values(result.data ?? {})[0]?.cursor ?? lastCursor;
      sink.next(result);
    },
    error: (failure) => sink.end(explain(failure, on.onErrors, lastCursor)),
    complete: () => sink.end("The server has ended the subscription."),
  });
}

function openClient(authorization, report) {
  return createClient({
    url: socketUrl,
    connectionParams: () => (authorization ? { authorization } : undefined),
    // A reconnection could hide a gap between events. The person sees that the subscription has ended instead.
    retryAttempts: 0,
    keepAlive: 15_000,
    on: {
      connecting: () => report("connecting"),
      connected: () => report("live"),
      closed: ({ code, reason }) => (code === 1000 ? report("idle") : report("closed", `${code} ${reason}`.trim())),
    },
  });
}

/** Returns the message for a close event, an `Error` or a list of GraphQL errors. */
function explain(failure, onErrors, lastCursor) {
  if (Array.isArray(failure)) {
    onErrors(failure);
    return failure.map((error) => `${error.extensions?.code ?? "ERROR"}: ${error.message}`).join("\n");
  }
  if (failure instanceof Error) return failure.message;
  if (failure?.code === undefined) return "The socket could not be opened.";
  const message = `The server closed the socket: ${failure.code} ${failure.reason?.replace(/\.$/, "") || "(no reason given)"}.`;
  const isUnauthorized = failure.code === 4401 || failure.code === 4403;
  if (isUnauthorized) onErrors([{ message, extensions: { code: "UNAUTHENTICATED" } }]);
  return lastCursor ? `${message} To continue without a gap, run it again with after: "${lastCursor}".` : message;
}

/** Creates an error without a stack, because GraphiQL would show the stack below the message. */
export function readable(message) {
  return Object.assign(new Error(message), { stack: undefined });
}
