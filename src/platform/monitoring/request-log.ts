import type { Logger } from "pino";
import type { RequestObserver } from "./request-record.js";

/** Without a proxy in front of the server, TRUST_PROXY lets clients choose their address. */
const MAX_ADDRESS_LENGTH = 64;

/** Writes a line for each request and each failed sign-in. docs/operating/monitoring.md explains the fields. */
export function requestLog(log: Logger): RequestObserver {
  return {
    finished(record) {
      const level = record.isProbe ? "debug" : "info";
      if (!log.isLevelEnabled(level)) return;
      const { id, method, route, status, operation, outcome, code, errorId, traceId, milliseconds } = record;
      const line = {
        requestId: id,
        transport: method ? "http" : "websocket",
        method,
        route,
        status,
        operationType: operation?.type,
        operationName: operation?.name,
        outcome,
        code,
        errorId,
        traceId,
        durationMs: Math.round(milliseconds! * 10) / 10,
      };
      log[level](line, "request");
    },
    signInFailed(signInMethod, address, requestId) {
      log.info({ requestId, signInMethod, clientAddress: address.slice(0, MAX_ADDRESS_LENGTH) }, "sign-in failed");
    },
  };
}
