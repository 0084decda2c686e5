import { collectDefaultMetrics, Counter, Gauge, Histogram, type Registry } from "@prometheus-io/client";
import type { DeliveryObserver } from "../event-log/cohort.js";
import type { LiveCounters } from "../event-log/counters.js";
import type { SharedReads } from "../platform/http/shared-reads.js";

export interface MetricSources {
  readonly live: LiveCounters;
  readonly sockets: { readonly size: number; readonly closedSlow: number };
  readonly sharedReads: SharedReads;
  readonly trail: { readonly entries: number };
  /** The numbers of connections in the database pool. */
  readonly pool: () => { readonly total: number; readonly idle: number; readonly waiting: number };
}

const TOTALS: readonly (readonly [keyof LiveCounters, string, string])[] = [
  ["executions", "live_executions", "Executions of a document for an event: one per event and cohort of subscribers."],
  ["encodings", "live_encodings", "Payloads encoded as bytes; the same number as executions."],
  [
    "liveQueryExecutions",
    "live_query_executions",
    "Executions of a live query, each for all viewers with the same rights.",
  ],
  ["deliveries", "live_deliveries", "Messages of subscriptions written to sockets."],
  ["copies", "live_copies", "Events received through the transport without a query."],
  ["tails", "live_tail_reads", "Queries for the newest events."],
  ["pages", "live_page_reads", "Pages of older events read for subscribers that were behind."],
  ["lags", "live_lags", "How often a subscription waited because its client read too slowly."],
  ["resumes", "live_resumes", "Subscriptions that continued from an older cursor."],
  ["revocations", "live_revocations", "Subscriptions that ended because an admission was revoked."],
  ["splits", "live_splits", "Subscriptions that left their shared cohort because a field depended on the viewer."],
];

/**
 * Adds the metrics of the server to the registry, and returns a function that renders all in the format of Prometheus. They
 * contain no names, ids or other personal data.
 */
export function createMetrics(
  registry: Registry,
  { live, sockets, sharedReads, trail, pool }: MetricSources,
): () => Promise<string> {
  const total = (name: string, help: string, value: () => number): void => {
    new Counter({
      name: `rotunda_${name}_total`,
      help,
      registers: [registry],
      collect() {
        this.reset();
        this.inc(value());
      },
    });
  };
  const gauge = (name: string, help: string, value: () => number): void => {
    new Gauge({
      name: `rotunda_${name}`,
      help,
      registers: [registry],
      collect() {
        this.set(value());
      },
    });
  };
  for (const [key, name, help] of TOTALS) total(name, help, () => live[key]);
  const { counters } = sharedReads;
  total(
    "shared_reads",
    "Reads of the database that answered the same query of one or more people.",
    () => counters.reads,
  );
  total("shared_read_responses", "Requests that shared reads have answered.", () => counters.responses);
  total(
    "shared_read_fallbacks",
    "Requests that were executed separately because a shared read found an error.",
    () => counters.separate,
  );
  total("ws_closed_slow", "Sockets closed because the client read too slowly.", () => sockets.closedSlow);
  total("trail_entries", "Audit trail entries that this node has written.", () => trail.entries);
  gauge("subscriptions_active", "Subscriptions on this node.", () => live.subscribers);
  gauge("topics_watched", "Topics of the event log with subscribers on this node.", () => live.topics);
  gauge("ws_connections", "Open WebSockets and streams of server-sent events.", () => sockets.size);
  gauge("db_connections", "Connections in the database pool.", () => pool().total);
  gauge("db_connections_idle", "Idle connections in the database pool.", () => pool().idle);
  gauge("db_connections_awaited", "Queries that wait for a connection.", () => pool().waiting);
  collectDefaultMetrics({ register: registry, prefix: "rotunda_" });
  // promtool refuses these names, and a released metric cannot be renamed.
  for (const type of ["histogram", "summary"])
    registry.removeSingleMetric(`rotunda_nodejs_eventloop_utilization_${type}`);
  return () => registry.metrics();
}

/** Adds the delay of events to the registry. */
export function deliveryMetrics(registry: Registry): DeliveryObserver {
  const delays = new Histogram({
    name: "rotunda_live_delay_seconds",
    help: "How long events were on this node until they were written to the subscribers that are up to date.",
    labelNames: ["audience"],
    buckets: [0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, 30],
    registers: [registry],
  });
  for (const audience of ["staff", "others"]) delays.zero({ audience });
  const [staff, others] = [delays.labels("staff"), delays.labels("others")];
  return (milliseconds, expectsNoDelay) => (expectsNoDelay ? staff : others).observe(milliseconds / 1_000);
}
