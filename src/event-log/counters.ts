/** Counts what the subscriptions of this process do. Exported as metrics and checked by tests. */
export class LiveCounters {
  /** Executions of a document for an event: one per event and cohort, however many subscribers it has. */
  executions = 0;
  /** Payloads encoded as bytes. Equals `executions`. */
  encodings = 0;
  /** Executions of a live query or of some of its fields, each for all followers with the same rights. */
  liveQueryExecutions = 0;
  /** Messages written to sockets. */
  deliveries = 0;
  /** Pages read from the database for subscribers that need events older than those in memory. */
  pages = 0;
  /** Queries for the newest events. */
  tails = 0;
  /** Events that were taken over from a transport, without a query. */
  copies = 0;
  /** How often a subscription waited because its client read too slowly. */
  lags = 0;
  revocations = 0;
  /** Subscriptions that continued from an older cursor. */
  resumes = 0;
  /** Subscriptions that left their shared cohort because a field depended on the viewer. */
  splits = 0;
  subscribers = 0;
  topics = 0;
}
