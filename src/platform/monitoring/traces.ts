import { hostname } from "node:os";
import { setTimeout as sleep } from "node:timers/promises";
import { defaultTextMapGetter, ROOT_CONTEXT, SpanKind, SpanStatusCode, type Tracer } from "@opentelemetry/api";
import { setGlobalErrorHandler, W3CTraceContextPropagator } from "@opentelemetry/core";
import { OTLPTraceExporter } from "@opentelemetry/exporter-trace-otlp-http";
import { defaultResource, resourceFromAttributes } from "@opentelemetry/resources";
import { BatchSpanProcessor, TracerProvider } from "@opentelemetry/sdk-trace";
import { packageVersion } from "../package-root.js";
import type { RequestObserver, RequestRecord } from "./request-record.js";

export interface Traces extends RequestObserver {
  /** Sends the remaining spans. Waits at most two seconds for the collector, and never throws. */
  close(): Promise<void>;
}

const CLOSE_TIMEOUT_MS = 2_000;
const LOG_PAUSE_MS = 60_000;

const propagator = new W3CTraceContextPropagator();

/**
 * Sends a span for each request to an OpenTelemetry collector. While the collector fails, at most 2,048 spans wait and the
 * others are dropped. Import this file only if traces are configured, because it loads the SDK.
 */
export function startTraces(endpoint: string, warn: (message: string) => void): Traces {
  let loggedAt = -Infinity;
  const report = (error: unknown): void => {
    if (performance.now() - loggedAt < LOG_PAUSE_MS) return;
    loggedAt = performance.now();
    const { message, code } = error as NodeJS.ErrnoException;
    warn(`could not send traces: ${message || code}`);
  };
  setGlobalErrorHandler(report);
  // The exporter reads OTEL_EXPORTER_OTLP_HEADERS itself.
  const exporter = new OTLPTraceExporter({ url: `${endpoint.replace(/\/$/, "")}/v1/traces` });
  const service = { "service.name": "rotunda", "service.version": packageVersion(), "host.name": hostname() };
  const provider = new TracerProvider({
    resource: defaultResource().merge(resourceFromAttributes(service)),
    spanProcessors: [new BatchSpanProcessor({ exporter })],
  });
  const tracer = provider.getTracer("rotunda");
  return {
    finished: (record) => void (record.isProbe || addSpan(tracer, record)),
    close: () => Promise.race([provider.shutdown().catch(report), sleep(CLOSE_TIMEOUT_MS, undefined, { ref: false })]),
  };
}

/** The span is created when the request has ended, because only then it is known whether it may join the client's trace. */
function addSpan(tracer: Tracer, record: RequestRecord): void {
  const { id, method, route, status = 0, operation, outcome, code, errorId, milliseconds } = record;
  // The client's trace can name the person. A request that failed before its validation may have been confidential too.
  const mayJoin = operation ? !operation.isConfidential : route !== "/graphql";
  const headers = { traceparent: mayJoin ? record.traceparent : undefined };
  const name = operation ? [operation.type, operation.name] : [method ?? "GraphQL Operation", route];
  const endedAt = Date.now();
  const attributes = {
    "http.request.method": method,
    "http.route": route,
    "http.response.status_code": record.status,
    "graphql.operation.type": operation?.type,
    "graphql.operation.name": operation?.name,
    "rotunda.request.id": id,
    "rotunda.outcome": outcome,
    "rotunda.error.code": code,
    "rotunda.error.id": errorId,
  };
  const span = tracer.startSpan(
    name.join(" ").trim(),
    { kind: SpanKind.SERVER, startTime: endedAt - milliseconds!, attributes },
    propagator.extract(ROOT_CONTEXT, headers, defaultTextMapGetter),
  );
  if (errorId || status >= 500) span.setStatus({ code: SpanStatusCode.ERROR });
  if (span.isRecording()) record.traceId = span.spanContext().traceId;
  span.end(endedAt);
}
