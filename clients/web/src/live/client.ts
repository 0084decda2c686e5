import type { DocumentNode } from "graphql";
import { createClient } from "graphql-ws";
import { Client, fetchExchange, subscriptionExchange } from "urql";
import { createLiveClient } from "../../../sdk/live-client.js";
import type { Subscribe } from "../../../sdk/live.js";
import { overUrql } from "../../../sdk/urql.js";
import { repeatingQueries } from "./repeated-queries.js";
import { forwardThrottled } from "./throttle.js";
import { limitingTime } from "./time-limits.js";
import { createCache } from "./cache.js";
import { API, type Session } from "../api/session.js";

/** A lost connection is noticed after at most 10 seconds. */
const PING = { every: 5_000, answerWithin: 5_000 };

/** The connection of one signed-in user to the API: queries and mutations over HTTP, events over one WebSocket. */
export interface Api {
  readonly urql: Client;
  /** The transport for subscriptions whose events update the cache. */
  readonly subscribe: Subscribe<DocumentNode>;
  /** For data that would slow down the cache. Subscriptions have `uncachedSubscribe()`. */
  readonly uncached: Pick<Api, "urql">;
  readonly sockets: ReturnType<typeof createClient>;
  dispose(): void;
}

export function openApi(session: Session): Api {
  const url = new URL(API, location.href);
  url.protocol = url.protocol.replace("http", "ws");
  const sockets = createLiveClient(createClient, { url: url.href, token: session.token, ping: PING });
  // The socket may be dead after the device slept or was offline. Closing it makes the client reconnect at once instead
  // of after the next ping.
  const reconnect = (): void => void (document.visibilityState === "visible" && sockets.terminate());
  const stopWakeUpTimer = onWakeUp(reconnect);
  const http = { url: API, preferGetMethod: false, fetch: session.fetch };
  const events = subscriptionExchange({ forwardSubscription: forwardThrottled(sockets) });
  const disposal = new AbortController();
  const overHttp = [repeatingQueries(disposal.signal), limitingTime, fetchExchange];
  const urql = new Client({
    ...http,
    exchanges: [createCache(), ...overHttp, events],
  });
  addEventListener("online", reconnect);
  return {
    urql,
    subscribe: overUrql(urql, sockets),
    uncached: { urql: new Client({ ...http, exchanges: overHttp }) },
    sockets,
    dispose: () => {
      disposal.abort();
      removeEventListener("online", reconnect);
      stopWakeUpTimer();
      // Rejects if a connection that is just being opened fails.
      Promise.resolve(sockets.dispose()).catch(() => undefined);
    },
  };
}

/**
 * Calls `reconnect` when the device has been asleep: a timer that should fire every 2 seconds did not fire for 10. Returns
 * a function that stops this.
 */
function onWakeUp(reconnect: () => void): () => void {
  let last = Date.now();
  const timer = setInterval(() => {
    const now = Date.now();
    if (now - last > 10_000) reconnect();
    last = now;
  }, 2_000);
  return () => clearInterval(timer);
}
