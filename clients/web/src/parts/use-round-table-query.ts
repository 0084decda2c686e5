import { useEffect, useRef } from "react";
import { type AnyVariables, type CombinedError, createRequest, type TypedDocumentNode } from "urql";
import { useFeed, useFeedState } from "./app-context.js";
import { useQuery } from "./use-query.js";
import type { RoundTableEvent } from "../live/event-subjects.js";

/**
 * Minimum delay before a query is repeated after an event, in milliseconds. It combines several events into one
 * request.
 */
const MIN_DELAY = 300;
/**
 * All phones in a hall receive an event at the same moment. These are the times, in milliseconds, over which they
 * spread their requests: short for what everybody is looking at, long for the rest.
 */
export const SHORT_SPREAD = 1_000;
export const LONG_SPREAD = 2_000;

/**
 * Returns the delay before a query is repeated, in milliseconds. It is random, so that the phones in a hall do not all
 * send their requests at once.
 */
export function refetchDelay(spread: number, random: () => number = Math.random): number {
  return MIN_DELAY + random() * spread;
}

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
 * `changedBy`. If such an event arrives during a request, the response may be older than the event, so the query is
 * sent once more.
 */
export function useRoundTableQuery<Data, Variables extends AnyVariables>(
  query: TypedDocumentNode<Data, Variables>,
  variables: Variables,
  { changedBy, pause = false, spread = 0 }: RoundTableQueryOptions = {},
): { readonly data: Data | undefined; readonly error: CombinedError | undefined; readonly refetch: () => void } {
  const feed = useFeed();
  const { loadCount } = useFeedState();
  const [{ data, error, fetching, stale }, execute] = useQuery({
    query,
    variables,
    pause,
    requestPolicy: "cache-and-network",
  });
  const refetch = (): void => execute({ requestPolicy: "network-only" });
  // urql can leave a failed result marked as stale although it sends no further request.
  const isLoading = fetching || (stale && !error);
  const latest = useRef({ refetch, changedBy, isLoading });
  latest.current = { refetch, changedBy, isLoading };
  const { key } = createRequest(query, variables);
  const lastLoad = useRef(loadCount);
  useEffect(() => {
    if (pause) return;
    const user = { key, latest };
    users.add(user);
    const off = feed.onEvent((event) => {
      if (latest.current.changedBy?.(event)) repeatAfter(refetchDelay(spread), key);
    });
    return () => {
      users.delete(user);
      off();
    };
  }, [feed, key, pause, spread]);
  useEffect(() => {
    if (loadCount !== lastLoad.current) repeatAfter(0, key);
    lastLoad.current = loadCount;
  }, [loadCount, key]);
  return { data, error: isLoading ? undefined : error, refetch };
}

/** The mounted hooks. Several components can use the same query, which is repeated once for all of them. */
const users = new Set<{ key: number; latest: { current: { isLoading: boolean; refetch: () => void } } }>();
const plannedKeys = new Set<number>();

function repeatAfter(delay: number, key: number): void {
  if (plannedKeys.has(key)) return;
  plannedKeys.add(key);
  setTimeout(() => {
    plannedKeys.delete(key);
    const hooks = [...users].flatMap((user) => (user.key === key ? [user.latest.current] : []));
    // urql ignores a query that is already running, so the repetition waits until the response has arrived.
    if (hooks.some(({ isLoading }) => isLoading)) repeatAfter(MIN_DELAY, key);
    else hooks[0]?.refetch();
  }, delay);
}
