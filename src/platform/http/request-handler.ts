import { randomUUID } from "node:crypto";
import type { IncomingMessage, ServerResponse } from "node:http";
import type { Duplex } from "node:stream";
import { type ApolloServer, HeaderMap } from "@apollo/server";
import type { FormattedExecutionResult, GraphQLSchema } from "graphql";
import { LIMITS } from "../graphql/limits.js";
import type { Context, Principal } from "../graphql/context.js";
import { invalidToken } from "../graphql/errors.js";
import { bearerToken } from "../auth/tokens.js";
import type { FairQueue } from "../kernel/fair-queue.js";
import type { RequestObserver, RequestRecord } from "../monitoring/request-record.js";
import type { HttpConnections } from "./http-connections.js";
import type { WebApp } from "./web-app.js";
import type { Playground } from "./playground.js";
import { finishWithResponse, noteRejectedToken, recordOf, startRecord } from "./request-records.js";
import { type HttpRoute, routeHandler } from "./routes.js";
import { sendSchema } from "./schema-file.js";
import { sendJson, sendUnavailable } from "./send-json.js";

/**
 * With a full disk, /readyz still responds with 200. It affects all servers alike, and without any server people could not even
 * read.
 */
export type Readiness = "ok" | "disk full" | "unavailable";

export interface RequestHandlerOptions {
  readonly apollo: ApolloServer<Context>;
  readonly schema: GraphQLSchema;
  /** Whether clients may read the schema. */
  readonly introspection: boolean;
  readonly playground: Playground | null;
  readonly webApp: WebApp | null;
  /** Further addresses, which the modules of the domain declare. */
  readonly routes: readonly HttpRoute[];
  /** Returns the account and session of a bearer token; null if the token is not valid. */
  readonly authenticate: (token: string) => Promise<Principal | null>;
  /** Returns the account that a token was issued for, even if the token has expired or its session has ended. */
  readonly accountOf: (token: string) => Promise<string | null>;
  /** Runs operations by account; those of people who are not signed in by client address. */
  readonly queue: FairQueue;
  readonly makeContext: (principal: Principal | null, clientAddress: string, record: RequestRecord) => Context;
  readonly connections: HttpConnections;
  readonly clientAddressOf: (request: IncomingMessage) => string;
  /** The largest request body that an account may send. Called only for bodies above `LIMITS.payloadBytes`. */
  readonly maximumBytesFor: (principal: Principal) => Promise<number>;
  readonly readiness: () => Promise<Readiness>;
  /** Returns metrics for Prometheus; null if they are switched off or the request may not read them. */
  readonly metrics: (request: IncomingMessage) => Promise<string | null>;
  readonly observers: readonly RequestObserver[];
  readonly log: (message: string, error: unknown, ids?: object) => void;
}

/**
 * Node handles requests that a client sends without waiting for responses (pipelining) all at once, so one connection could
 * fill the memory. No usual client or proxy does this. There can be two, because a client can have the whole response
 * a moment before Node has finished it.
 */
const UNFINISHED_PER_CONNECTION = 2;

export const FIXED_PATHS = new Set(["/", "/graphql", "/healthz", "/readyz", "/metrics", "/schema.graphql"]);

/** Returns the handler for all HTTP requests: health checks, metrics, schema, playground, web app, files and GraphQL. */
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
  if (path === "/healthz") return sendJson(response, 200, { status: "ok" });
  if (path === "/readyz") {
    const status = await options.readiness();
    return sendJson(response, status === "unavailable" ? 503 : 200, { status });
  }
  const metrics = path === "/metrics" ? await options.metrics(request) : null;
  if (metrics !== null) {
    response.writeHead(200, { "Content-Type": "text/plain; version=0.0.4; charset=utf-8" }).end(metrics);
    return;
  }
  if (path === "/schema.graphql" && options.introspection && ["GET", "HEAD"].includes(request.method!))
    return sendSchema(options.schema, request, response);
  if (await handleRoute(request, response)) return;
  if (options.playground?.handle(request, response) || options.webApp?.handle(request, response)) {
    // The files of the playground and the web app, or a page below a language.
    record.route ??= `${/^\/(playground|web)\//.exec(path)?.[0] ?? "/{language}/"}*`;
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
  await graphql(options, request, response);
}

async function graphql(
  options: RequestHandlerOptions,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  const body = await readBody(options, request, response);
  if (body === rejected) return;
  const { headers, socket } = request;
  const token = bearerToken(headers.authorization) ?? headers["x-expired-token"];
  const accountId = typeof token === "string" ? await options.accountOf(token) : null;
  if (accountId) options.connections.claim(socket, accountId);
  const principal = principalOf(options, request);
  const isSignedIn = await principal.then(Boolean, () => false); // `execute` responds with the error
  if (accountId && isSignedIn) options.connections.assign(socket, accountId);
  if (socket.destroyed) return; // the queue notices only clients that disconnect later
  // With an expired token, a person waits neither with the crowd at the same address nor in the line of those who are
  // signed in, because somebody else could have the token of an ended session.
  const line = accountId ? `${isSignedIn ? "" : "expired "}${accountId}` : options.clientAddressOf(request);
  await options.queue.run(line, socket, (hasWaited) =>
    // The session may have ended while the request waited.
    execute(options, request, response, body, () => (hasWaited ? principalOf(options, request) : principal)),
  );
}

async function execute(
  options: RequestHandlerOptions,
  request: IncomingMessage,
  response: ServerResponse,
  body: unknown,
  authenticate: () => Promise<Principal | null>,
): Promise<void> {
  const headers = new HeaderMap();
  for (const [name, value] of Object.entries(request.headers))
    if (value !== undefined) headers.set(name, Array.isArray(value) ? value.join(", ") : value);
  const query = (request.url ?? "").indexOf("?");
  let context: Context | null = null;
  const result = await options.apollo.executeHTTPGraphQLRequest({
    httpGraphQLRequest: {
      method: (request.method ?? "GET").toUpperCase(),
      headers,
      search: query < 0 ? "" : (request.url ?? "").slice(query),
      body,
    },
    context: async () =>
      (context = options.makeContext(await authenticate(), options.clientAddressOf(request), recordOf(request))),
  });
  for (const [name, value] of result.headers) response.setHeader(name, value);
  response.setHeader("Cache-Control", "no-store");
  response.setHeader("Vary", "Accept, Accept-Encoding, Authorization");
  response.statusCode = result.status ?? 200;
  if (result.body.kind === "complete") {
    // Apollo rejects some requests before its plugins see them, for example those with an invalid token.
    if (response.statusCode >= 400 && recordOf(request).outcome === "ok") noteErrorsIn(result.body.string, request);
    const encoded = response.statusCode === 200 ? (context as Context | null)?.response.body : null;
    response.end(encoded ?? result.body.string);
    return;
  }
  for await (const chunk of result.body.asyncIterator) response.write(chunk);
  response.end();
}

function noteErrorsIn(body: string, request: IncomingMessage): void {
  const { errors } = JSON.parse(body) as FormattedExecutionResult;
  if (errors) recordOf(request).noteErrors(errors);
}

/** Returns the person who sends the request; null without a token. Throws if the token does not work. */
async function principalOf(options: RequestHandlerOptions, request: IncomingMessage): Promise<Principal | null> {
  const token = bearerToken(request.headers.authorization);
  const principal = token ? await options.authenticate(token) : null;
  if (!principal) noteRejectedToken(recordOf(request), token, options.clientAddressOf(request));
  if (token === undefined || (token && !principal)) throw invalidToken();
  return principal;
}

const rejected = Symbol("rejected");

/** Returns the parsed JSON body. Responds with 413, 400 or 503 itself and then returns `rejected`. */
async function readBody(
  options: RequestHandlerOptions,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<unknown> {
  if (request.method !== "POST") return undefined;
  const chunks: Buffer[] = [];
  let size = 0;
  let maximum: number | null = LIMITS.payloadBytes;
  for await (const chunk of request as AsyncIterable<Buffer>) {
    size += chunk.length;
    if (maximum === LIMITS.payloadBytes && size > maximum) maximum = await maximumBytesOf(options, request);
    if (maximum === null) continue; // browsers show the response only after they have sent everything
    if (size > maximum) {
      response.setHeader("Connection", "close");
      sendJson(response, 413, {
        errors: [
          {
            message: `The request is larger than ${maximum} bytes.`,
            extensions: { code: "LIMIT_EXCEEDED", limit: maximum },
          },
        ],
      });
      request.destroy();
      return rejected;
    }
    chunks.push(chunk);
  }
  if (maximum === null) {
    sendUnavailable(response);
    return rejected;
  }
  // Apollo rejects requests with other content types.
  if (!/^application\/(json|graphql-response\+json)\b/i.test(request.headers["content-type"] ?? "")) return {};
  try {
    return JSON.parse(new TextDecoder("utf-8", { fatal: true }).decode(Buffer.concat(chunks)));
  } catch {
    sendJson(response, 400, {
      errors: [{ message: "The request body is not JSON in UTF-8.", extensions: { code: "BAD_REQUEST" } }],
    });
    return rejected;
  }
}

/**
 * Large bodies are allowed only for some accounts, so the token is checked before the rest is read. Returns null if it cannot be
 * checked. An exception would destroy the request, and the client would never get a response.
 */
async function maximumBytesOf(options: RequestHandlerOptions, request: IncomingMessage): Promise<number | null> {
  const token = bearerToken(request.headers.authorization);
  try {
    const principal = token ? await options.authenticate(token) : null;
    return principal ? await options.maximumBytesFor(principal) : LIMITS.payloadBytes;
  } catch (error) {
    options.log("could not check the token of a large request", error);
    return null;
  }
}
