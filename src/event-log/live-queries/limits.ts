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

/** The shares of a node's time that reads of live queries can take. More reads wait. */
export const LIVE_QUERY_SHARES = {
  /** A document with so many people counts for its topic, and any other for an account. */
  peopleOfSharedDocument: 3,
  ofTopic: 1 / 2,
  ofAccount: 1 / 4,
  ofAllAccounts: 1 / 2,
  /** Each read holds a snapshot. Together they leave some for the pages that load. */
  parallelTopics: 3,
  parallelAccounts: 2,
} as const;

/** After so many failed reads in a row the subscriptions end, so that no client takes an old result for the newest. */
export const READ_ATTEMPTS = 3;

/** The pace for a client that takes no patches. */
export const WHOLE_RESULTS = { bytesPerSecond: 64 * 1024, longestPauseMs: 5_000 } as const;

/** In milliseconds. */
export const LIVE_QUERY_INTERVALS = {
  /** The shortest pause between two reads of a document. Changes during the pause share the next read. */
  liveQueryPause: 200,
  /** The share of this time can be used at once, so only lasting load makes reads wait. */
  liveQueryBurst: 4_000,
  /** Executes everything again, for changes without an event: by the clock or by hand. */
  liveQueryRefresh: 30_000,
};
