import type { Client as UrqlClient, ExecutionResult, SubscriptionForwarder } from "@urql/core";
import type { DocumentNode } from "graphql";
import type { Client } from "graphql-ws";
import { withConnection, withPatches } from "./graphql-ws.js";
import type { Sink, Subscribe } from "./live.js";
import { startResumable } from "./resumable-start.js";

/**
 * Subscribes through an urql client. Events pass through its exchanges, so they update its cache.
 * The `subscriptionExchange` of the client must use `forwardOver` with the same graphql-ws client (`sockets`).
 */
export function overUrql(urql: UrqlClient, sockets: Client): Subscribe<DocumentNode> {
  return withConnection(sockets, ({ query, variables }, sink) => {
    const results = urql.executeSubscription({ key: (key += 1), query, variables }, { [SINK]: sink });
    const running = results.subscribe(() => undefined);
    return () => running.unsubscribe();
  });
}

/**
 * For `subscriptionExchange({ forwardSubscription: forwardOver(sockets) })`. It passes the original messages to the
 * subscriptions of `overUrql`. This is necessary because urql merges each result of a subscription with the previous one, so
 * an error would look like the last event. Live queries travel as patches, and urql gets whole results.
 */
export function forwardOver(sockets: Client): SubscriptionForwarder {
  return ({ query, operationName, variables, extensions }, { context }) => ({
    subscribe(results) {
      const live = context[SINK] as Sink | undefined;
      const payload = { query: query ?? "", operationName: operationName ?? null, variables, extensions };
      const start = (): (() => void) =>
        withPatches(sockets).subscribe(payload, {
          next: (message) => {
            if (!live || live.next(message)) results.next(message as ExecutionResult);
          },
          error: (error) => (live ?? results).error(error),
          complete: () => (live ?? results).complete(),
        });
      return { unsubscribe: live ? startResumable(start) : start() };
    },
  });
}

const SINK = "rotundaLive";
/**
 * A different key for each subscription. urql shares one subscription between requests with the same key, and the later one
 * would miss events.
 */
let key = 0;
