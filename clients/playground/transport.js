import { createClient } from "./graphql-ws.js";
import { token } from "./token.js";

const endpoint = new URL(location.pathname, location.href);
/** How many events of a subscription the page shows. */
const RECENT_EVENTS = 20;
const socketUrl = endpoint.href.replace(/^http/, "ws");

/**
 * Creates the fetcher for GraphiQL: queries and mutations over HTTP, subscriptions over `graphql-transport-ws`. Both use the current
 * token. GraphiQL's own fetcher sends its headers only over HTTP, and its `connection_init` payload cannot change
 * (graphql/graphiql#2181, #3736).
 *
 * @param {{ onResult(result: unknown, operationName?: string): void, onSocket(state: string, detail?: string): void }} on
 */
export function createTransport(on) {
  const subscribe = createSubscriber(on);
  const report = (result, params) => {
    on.onResult(result, params.operationName);
    return result;
  };
  return {
    fetcher(params, options) {
      if (isSubscription(params, options?.documentAST)) return subscribe(params, (result) => report(result, params));
      return post(params).then((result) => report(result, params));
    },
    post,
    closeSockets: subscribe.closeAll,
  };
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

function isSubscription({ operationName }, document) {
  const operations = (document?.definitions ?? []).filter((node) => node.kind === "OperationDefinition");
  const chosen = operations.find((node) => node.name?.value === operationName) ?? operations[0];
  return chosen?.operation === "subscription";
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
  const subscribe = (params, onResult) => watch(clientFor(token.authorization()).iterate(params), onResult, on);
  subscribe.closeAll = () => {
    for (const client of open) client.dispose();
    open.clear();
    current = { client: undefined, authorization: undefined };
    on.onSocket("idle");
  };
  return subscribe;
}

/**
 * Returns an async iterator for GraphiQL, which shows only its last value. So each value has the recent events. It is not an async generator, because `return` would then wait for the pending
 * `next`, and "Stop" would have no effect until the next event. It ends at once and does not wait for the WebSocket to close: GraphiQL
 * would treat a late end as the end of the next operation.
 */
function watch(events, onResult, on) {
  let count = 0;
  let newestFirst = [];
  let hasFailed = false;
  let lastCursor;
  let stop;
  const stopped = new Promise((resolve) => (stop = () => resolve({ done: true, value: undefined })));
  return {
    [Symbol.asyncIterator]() {
      return this;
    },
    async next() {
      if (hasFailed) return { done: true, value: undefined };
      try {
        const { done, value } = await Promise.race([stopped, events.next()]);
        if (done) return { done, value };
        on.onSocket("live", `${++count} received`);
        lastCursor = Object.values(value.data ?? {})[0]?.cursor ?? lastCursor;
        newestFirst = [onResult(value), ...newestFirst].slice(0, RECENT_EVENTS);
        return { done: false, value: { received: count, newestFirst } };
      } catch (failure) {
        const error = explain(failure, onResult, lastCursor);
        if (count === 0) throw error;
        // GraphiQL would show a thrown error instead of the events.
        hasFailed = true;
        return { done: false, value: { ended: error.message, received: count, newestFirst } };
      }
    },
    return() {
      stop();
      return events.return();
    },
  };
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

/** Converts close events and lists of GraphQL errors to an `Error`, because GraphiQL shows only the message of an `Error`. */
function explain(failure, onResult, lastCursor) {
  if (Array.isArray(failure)) {
    onResult({ errors: failure });
    return readable(failure.map((error) => `${error.extensions?.code ?? "ERROR"}: ${error.message}`).join("\n"));
  }
  if (failure instanceof Error) return readable(failure.message);
  if (failure?.code === undefined) return readable("The socket could not be opened.");
  const message = `The server closed the socket: ${failure.code} ${failure.reason?.replace(/\.$/, "") || "(no reason given)"}.`;
  const isUnauthorized = failure.code === 4401 || failure.code === 4403;
  if (isUnauthorized) onResult({ errors: [{ message, extensions: { code: "UNAUTHENTICATED" } }] });
  return readable(
    lastCursor ? `${message} To continue without a gap, run it again with after: "${lastCursor}".` : message,
  );
}

/** Creates an error without a stack, because GraphiQL would show the stack below the message. */
export function readable(message) {
  return Object.assign(new Error(message), { stack: undefined });
}
