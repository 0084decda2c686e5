import type { ApolloClient } from "@apollo/client";
import type { DocumentNode } from "graphql";
import type { Client } from "graphql-ws";
import { withConnection } from "./live-client.js";
import type { GraphQLErrorLike, Subscribe } from "./live.js";
import { isObject } from "./error-handling.js";
import { RESUMABLE } from "./resumable-start.js";

/**
 * Subscribes through Apollo Client. Its links run, and its cache contains the data of an event before `onEvent` is called. To
 * leave the cache unchanged, pass `{ fetchPolicy: "no-cache" }`. `sockets` is the graphql-ws client of the `GraphQLWsLink`.
 */
export function overApollo(
  apollo: ApolloClient,
  sockets: Client,
  options: { readonly fetchPolicy?: "no-cache" } = {},
): Subscribe<DocumentNode> {
  return withConnection(sockets, ({ query, variables }, sink) => {
    // With deduplication, Apollo Client could attach this subscription to an equal one that has already received events.
    const context = { queryDeduplication: false };
    const results = apollo.subscribe({
      query,
      variables,
      ...options,
      errorPolicy: "all",
      context,
      extensions: RESUMABLE,
    });
    const subscription = results.subscribe({
      next: ({ data, error, extensions }) => {
        if (error && !extensions?.["live"]) sink.error(error);
        else sink.next({ data, errors: fieldErrors(error), extensions });
      },
      error: (error: unknown) => sink.error(error),
      complete: () => sink.complete(),
    });
    return () => subscription.unsubscribe();
  });
}

function fieldErrors(error: unknown): readonly GraphQLErrorLike[] {
  return isObject(error) && Array.isArray(error["errors"]) ? (error["errors"] as GraphQLErrorLike[]) : [];
}
