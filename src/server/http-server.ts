import { createServer, type Server } from "node:http";
import { type CONNECTION_INTERVALS, CONNECTION_LIMITS } from "../platform/http/limits.js";

/** Creates the server with its limits on slow and large requests. It has no handlers yet. */
export function createHttpServer(intervals: typeof CONNECTION_INTERVALS): Server {
  const { headersTimeout, requestTimeout, keepAliveTimeout, checkRequests } = intervals;
  return createServer({
    headersTimeout,
    requestTimeout,
    keepAliveTimeout,
    connectionsCheckingInterval: checkRequests,
    maxHeaderSize: CONNECTION_LIMITS.headerBytes,
  });
}
