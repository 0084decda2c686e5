import { Counter, Gauge, Histogram, type Registry } from "@prometheus-io/client";
import { type RequestObserver, SIGN_IN_METHODS } from "./request-record.js";

/** In seconds, as the semantic conventions of OpenTelemetry recommend. */
const buckets = [0.005, 0.01, 0.025, 0.05, 0.075, 0.1, 0.25, 0.5, 0.75, 1, 2.5, 5, 7.5, 10];

/** Measures requests. No label contains client input, so clients cannot create series without limit. */
export function requestMetrics(registry: Registry): RequestObserver {
  const registers = [registry];
  const requests = new Histogram({
    name: "http_server_request_duration_seconds",
    help: "Duration of HTTP requests. The status is 499 if the client has left.",
    labelNames: ["http_request_method", "http_route", "http_response_status_code"],
    buckets,
    registers,
  });
  const active = new Gauge({
    name: "http_server_active_requests",
    help: "HTTP requests that are not answered yet.",
    labelNames: ["http_request_method"],
    registers,
  });
  const operations = new Histogram({
    name: "rotunda_graphql_operation_duration_seconds",
    help: "Duration of GraphQL operations over HTTP and WebSocket. For a subscription, the time until it has started.",
    labelNames: ["type"],
    buckets,
    registers,
  });
  const outcomes = new Counter({
    name: "rotunda_graphql_operations_total",
    help: "GraphQL operations over HTTP and WebSocket by outcome. The type is unknown if the document was not validated.",
    labelNames: ["type", "outcome", "code"],
    registers,
  });
  const signIns = new Counter({
    name: "rotunda_failed_sign_ins_total",
    help: "Rejected access codes, single sign-ons and API tokens.",
    labelNames: ["method"],
    registers,
  });
  // Prometheus sees no increase when a series begins with 1, so those that alerts use begin with 0.
  for (const method of SIGN_IN_METHODS) signIns.inc({ method }, 0);
  for (const type of ["query", "mutation", "subscription", "unknown"])
    for (const code of ["INTERNAL_SERVER_ERROR", "UNAVAILABLE"]) outcomes.labels(type, "graphql_error", code).inc(0);
  return {
    started: ({ method }) => void (method && active.inc({ http_request_method: method })),
    finished({ method, route = "", status, operation, outcome, code = "", milliseconds }) {
      const seconds = milliseconds! / 1000;
      if (method) {
        active.dec({ http_request_method: method });
        requests.labels(method, route, String(status)).observe(seconds);
      }
      if (method && !operation && outcome !== "graphql_error") return;
      const type = operation?.type ?? "unknown";
      operations.observe({ type }, seconds);
      outcomes.inc({ type, outcome, code });
    },
    signInFailed: (method) => signIns.inc({ method }),
  };
}
