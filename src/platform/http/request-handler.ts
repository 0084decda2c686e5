import { randomUUID } from "node:crypto";
import type { IncomingMessage, ServerResponse } from "node:http";
import type { Duplex } from "node:stream";
import type { RequestObserver } from "../monitoring/request-record.js";
import { endCompressed } from "./compression.js";
import { applyCors, type OriginCheck } from "./cors.js";
import { type GraphQLRequestOptions, handleGraphQL } from "./graphql-request.js";
import { isManualPath, type Manual } from "./manual/manual.js";
import type { WebApp } from "./web-app.js";
import type { Playground } from "./playground.js";
import { finishWithResponse, recordOf, startRecord } from "./request-records.js";
import { type HttpRoute, routeHandler } from "./routes.js";
import { isSchemaPath, SCHEMA_ADDRESSES, sendSchema } from "./schema-file.js";
import { sendSdk } from "./sdk-archive.js";
import { sendJson } from "./send-json.js";

/**
 * With a full disk, /readyz still responds with 200. It affects all servers alike, and without any server people could not even
 * read.
 */
export type Readiness = "ok" | "disk full" | "unavailable";

/** Keeps some requests away from everything that the server has. */
export interface Entrance {
  admits(request: IncomingMessage): boolean;
  turnAway(request: IncomingMessage, response: ServerResponse): void;
}

export interface RequestHandlerOptions extends GraphQLRequestOptions {
  /** Null if all requests are served. */
  readonly entrance: Entrance | null;
  /** Whether clients may read the schema. */
  readonly introspection: boolean;
  readonly playground: Playground | null;
  readonly webApp: WebApp | null;
  readonly manual: Manual | null;
  /** Further addresses, which the modules of the domain declare. */
  readonly routes: readonly HttpRoute[];
  readonly readiness: () => Promise<Readiness>;
  /** Returns metrics for Prometheus; null if they are switched off or the request may not read them. */
  readonly metrics: (request: IncomingMessage) => Promise<string | null>;
  readonly observers: readonly RequestObserver[];
  readonly allowsOrigin: OriginCheck;
}

/**
 * Node handles requests that a client sends without waiting for responses (pipelining) all at once, so one connection could
 * fill the memory. No usual client or proxy does this. There can be two, because a client can have the whole response
 * a moment before Node has finished it.
 */
const UNFINISHED_PER_CONNECTION = 2;

export const FIXED_PATHS = new Set([
  "/",
  "/graphql",
  "/healthz",
  "/readyz",
  "/metrics",
  ...SCHEMA_ADDRESSES.values(),
  "/sdk.tgz",
]);

/** Returns the handler for all HTTP requests: health checks, metrics, schema, SDK, manual, playground, web app, files and GraphQL. */
export function requestHandler(
  options: RequestHandlerOptions,
): (request: IncomingMessage, response: ServerResponse) => void {
  const unfinished = new WeakMap<Duplex, number>();
  const handleRoute = routeHandler(options.routes, options);
  return (request, response) => {
    const { socket } = request;
    const count = (unfinished.get(socket) ?? 0) + 1;
    if (count > UNFINISHED_PER_CONNECTION) {
      socket.destroy();
      return;
    }
    unfinished.set(socket, count);
    response.once("finish", () => unfinished.set(socket, unfinished.get(socket)! - 1));
    const record = startRecord(options.observers, request);
    finishWithResponse(record, response);
    handle(options, handleRoute, request, response).catch((error: unknown) => {
      if (request.errored) return; // the client has disconnected, or Node has already responded with 408
      const extensions = { code: "INTERNAL_SERVER_ERROR", errorId: randomUUID() };
      options.log("a request failed", error, { errorId: extensions.errorId, requestId: record.id });
      record.fail("http_error", extensions.code);
      record.errorId = extensions.errorId;
      if (!response.headersSent)
        sendJson(response, 500, {
          errors: [{ message: "Something went wrong on the server.", extensions }],
        });
      else response.destroy();
    });
  };
}

async function handle(
  options: RequestHandlerOptions,
  handleRoute: ReturnType<typeof routeHandler>,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  const [path] = (request.url ?? "/").split("?", 1) as [string];
  const record = recordOf(request);
  if (FIXED_PATHS.has(path)) record.route = path;
  response.setHeader("X-Content-Type-Options", "nosniff");
  if (options.entrance?.admits(request) === false) return options.entrance.turnAway(request, response);
  if (path === "/healthz") return sendJson(response, 200, { status: "ok" });
  if (path === "/readyz") {
    const status = await options.readiness();
    return sendJson(response, status === "unavailable" ? 503 : 200, { status });
  }
  const metrics = path === "/metrics" ? await options.metrics(request) : null;
  if (metrics !== null)
    return endCompressed(response.setHeader("Content-Type", "text/plain; version=0.0.4; charset=utf-8"), metrics);
  if (applyCors(options.allowsOrigin, request, response)) return;
  const isRead = request.method === "GET" || request.method === "HEAD";
  if (isSchemaPath(path) && isRead && options.introspection) return sendSchema(path, request, response);
  if (path === "/sdk.tgz" && isRead) return sendSdk(options.introspection, request, response);
  if (options.manual && isRead && isManualPath(path)) {
    record.route = "/docs/*";
    return options.manual.send(request, response);
  }
  // Each pattern parses the path again, which the most frequent requests need not wait for.
  if (path !== "/graphql" && (await handleRoute(request, response))) return;
  if (options.playground?.handle(request, response) || options.webApp?.handle(request, response)) {
    // The files of the playground and the web app, or a page below a language.
    record.route ??= `${/^\/(playground|reference|web)\//.exec(path)?.[0] ?? "/{language}/"}*`;
    return;
  }
  if (path === "/" && options.playground) {
    response.writeHead(302, { Location: "/graphql" }).end();
    return;
  }
  if (path !== "/graphql")
    return sendJson(response, 404, {
      errors: [{ message: "The API is at /graphql.", extensions: { code: "NOT_FOUND" } }],
    });
  await handleGraphQL(options, request, response);
}
