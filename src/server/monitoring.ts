import type { IncomingMessage } from "node:http";
import type { Pool } from "pg";
import type { Logger } from "pino";
import { Registry } from "@prometheus-io/client";
import type { Config } from "../config.js";
import type { DeliveryObserver } from "../event-log/cohort.js";
import { MailSender } from "../extensions/mail/mail-sender.service.js";
import type { Services } from "../platform/graphql/context.js";
import { mayReadMetrics } from "../platform/http/network.js";
import { requestLog } from "../platform/monitoring/request-log.js";
import { requestMetrics } from "../platform/monitoring/request-metrics.js";
import type { RequestObserver } from "../platform/monitoring/request-record.js";
import { addHealthMetrics } from "./health-metrics.js";
import type { Infrastructure } from "./infrastructure.js";
import { createMetrics, deliveryMetrics, type MetricSources } from "./metrics.js";

/** The request log, the metrics and the traces, as far as the configuration enables them. */
export interface Monitoring {
  readonly observers: readonly RequestObserver[];
  readonly onDelivery: DeliveryObserver | undefined;
  /** Returns the function that serves metrics; see `mayReadMetrics` for who may read them. */
  metricsOf(sources: Omit<MetricSources, "pool">): (request: IncomingMessage) => Promise<string | null>;
  /** Call it after the last request. */
  close(): Promise<void>;
}

export async function startMonitoring(
  config: Config,
  infrastructure: Infrastructure,
  services: Services,
  log: Logger,
): Promise<Monitoring> {
  const registry = new Registry();
  const traces = config.otlpEndpoint
    ? (await import("../platform/monitoring/traces.js")).startTraces(config.otlpEndpoint, (text) => log.warn(text))
    : null;
  return {
    // The traces come first, because the log shows the id of the trace.
    observers: [traces, requestLog(log), config.metrics ? requestMetrics(registry) : null].filter((one) => !!one),
    onDelivery: config.metrics ? deliveryMetrics(registry) : undefined,
    metricsOf: (sources) => {
      if (!config.metrics) return async () => null;
      const { master: pool } = infrastructure.database.source.driver as unknown as { master: Pool };
      addHealthMetrics(registry, infrastructure, services.get(MailSender), (message, err) =>
        log.warn({ err }, message),
      );
      const text = createMetrics(registry, {
        ...sources,
        pool: () => ({ total: pool.totalCount, idle: pool.idleCount, waiting: pool.waitingCount }),
      });
      return async (request) => (mayReadMetrics(request, config.metricsToken) ? text() : null);
    },
    close: async () => traces?.close(),
  };
}
