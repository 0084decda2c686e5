/** Live queries are different if their documents or variables are. Each node counts for itself. */
export const LIVE_QUERY_LIMITS = {
  differentPerAccount: 10,
  differentPerTopic: 200,
  /** So many of an account fit into a full topic too, so that others cannot take its screen away. */
  reservedPerAccount: 2,
  /** The size of a whole result, which stays in memory. */
  resultBytes: 8 * 1024 * 1024,
  /** All results of a node. One account alone cannot fill it. */
  nodeBytes: 96 * 1024 * 1024,
  /** A result up to this size fits into a full node too, so that a few large ones take nobody's screen away. */
  smallResultBytes: 1024 * 1024,
  /** What a node has beyond `nodeBytes` for small results. */
  reserveBytes: 64 * 1024 * 1024,
} as const;

/** In milliseconds. */
export const LIVE_QUERY_INTERVALS = {
  /** The shortest pause between two reads of a document. Changes during the pause share the next read. */
  liveQueryPause: 200,
  /** Executes everything again, for the changes that have no event. */
  liveQueryRefresh: 30_000,
};
