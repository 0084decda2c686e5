import { useLayoutEffect, useRef } from "react";
import { type AnyVariables, createRequest, type TypedDocumentNode } from "urql";
import type { RoundTableEvent } from "../../live/event-subjects.js";
import { ask, Store } from "../../live/stores.js";
import { useApp, useFeed } from "../app-context.js";
import { useQuery } from "./use-query.js";
import { type Followed, sharedStore, useStore } from "../use-store.js";

export interface RoundTableQueryOptions {
  /** Returns true for events that change the result of the query but do not contain the new values. */
  readonly changedBy?: (event: RoundTableEvent) => boolean;
  readonly pause?: boolean;
  /**
   * Time over which clients spread their requests after an event, in milliseconds; 0 for pages that few people have
   * open.
   */
  readonly spread?: number;
}

/**
 * Queries data of a round table that the page's main query does not contain. Returns cached data at once and refreshes
 * it from the server. Repeats the query when the feed has reloaded the round table and after events that match
 * `changedBy`, once for all components that use it.
 */
export function useRoundTableQuery<Data, Variables extends AnyVariables>(
  query: TypedDocumentNode<Data, Variables>,
  variables: Variables,
  { changedBy, pause = false, spread = 0 }: RoundTableQueryOptions = {},
): Followed<Data> & { readonly refetch: () => void } {
  const { urql } = useApp().api;
  const feed = useFeed();
  const load = (signal: AbortSignal) => ask(urql, query, variables, signal).then(() => ({ data: null }));
  const { key } = createRequest(query, variables);
  const store = pause ? null : sharedStore(feed, `query ${key}`, () => new Store({ load, parent: feed, spread }));
  const latest = useRef(changedBy);
  latest.current = changedBy;
  useLayoutEffect(() => {
    if (!store) return;
    // Events that concern this component may have passed before it was mounted.
    if (store.getState().loadCount > 0) store.invalidate(0);
    return feed.onEvent((event) => latest.current?.(event) && store.invalidate());
  }, [feed, store]);
  const state = useStore(store);
  // If an event adds an object with too few fields and no query is due, the cache asks for the rest.
  const [{ data }] = useQuery({
    query,
    variables,
    pause,
    requestPolicy: state.isCurrent ? "cache-first" : "cache-only",
  });
  return { ...state, data, refetch: () => store?.reload() };
}
