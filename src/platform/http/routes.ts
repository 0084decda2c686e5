import type { IncomingMessage, ServerResponse } from "node:http";
import { bearerToken } from "../auth/tokens.js";
import { isTemporary } from "../database/errors.js";
import type { Principal } from "../graphql/context.js";
import { DomainError } from "../graphql/domain-errors.js";
import { invalidToken, RequestError, UNAVAILABLE_MESSAGE } from "../graphql/errors.js";
import { Refusal } from "../kernel/refusal.js";
import { FairQueue } from "../kernel/fair-queue.js";
import { Semaphore } from "../kernel/semaphore.js";
import type { HttpConnections } from "./http-connections.js";
import { noteRejectedToken, recordOf } from "./request-records.js";
import { sendJson } from "./send-json.js";
import { requireScope } from "../graphql/scopes.js";

/** An address outside of GraphQL, for example for files. A module of the domain declares it and handles its requests. */
export interface HttpRoute {
  /** GET also stands for HEAD. */
  readonly method: "GET" | "POST" | "PUT";
  /** The `pathname` of a `URLPattern`, such as `/calendar/:secret.ics`. Its named groups are the parameters. */
  readonly path: string;
  /** With `token`, clients must send an access token. With `secret`, the path itself contains a secret. */
  readonly access: "token" | "secret" | "public";
  /**
   * How many requests are handled at the same time, but only one of each person. Others wait, and the server does not read
   * their bodies yet.
   */
  readonly parallelRequests: number;
  /** The scope that an API token needs for a PUT or POST. Without it, only people can send one. */
  readonly scope?: string;
  /** How many milliseconds a client may take to send a request. Without it, the limit of the server applies. */
  readonly requestTimeout?: number;
  /** Sends the response. Can throw a `RequestError` or a domain error instead, which the client receives as JSON. */
  readonly handle: (request: RouteRequest, response: ServerResponse) => Promise<void>;
}

export interface RouteRequest {
  readonly message: IncomingMessage;
  /** The named groups of the path. */
  readonly parameters: Readonly<Record<string, string | undefined>>;
  /** The account of the access token; null for a route that needs none. */
  readonly principal: Principal | null;
  readonly clientAddress: string;
}

interface RouteOptions {
  readonly authenticate: (token: string) => Promise<Principal | null>;
  readonly connections: HttpConnections;
  readonly clientAddressOf: (request: IncomingMessage) => string;
}

/** How long a request waits for its turn. */
const QUEUE_TIMEOUT_MS = 10_000;

const STATUS: Readonly<Record<string, number>> = {
  BAD_REQUEST: 400,
  INVALID_INPUT: 400,
  UNAUTHENTICATED: 401,
  FORBIDDEN: 403,
  NOT_ENTITLED: 403,
  NOT_FOUND: 404,
  LIMIT_EXCEEDED: 413,
  UNAVAILABLE: 503,
};

/** Returns a function that handles a request and returns true, or returns false if no route matches. */
export function routeHandler(
  routes: readonly HttpRoute[],
  options: RouteOptions,
): (request: IncomingMessage, response: ServerResponse) => Promise<boolean> {
  const entries = routes.map((route) => ({
    route,
    pattern: new URLPattern({ pathname: route.path }),
    queue: queueFor(route),
  }));
  return async (request, response) => {
    const [pathname] = (request.url ?? "/").split("?", 1) as [string];
    const method = request.method === "HEAD" ? "GET" : request.method;
    const found = entries.find(({ route, pattern }) => route.method === method && pattern.test({ pathname }));
    if (!found) return false;
    const { route, pattern, queue } = found;
    recordOf(request).route = templateOf(route);
    try {
      const principal = route.access === "token" ? await signedInAccount(options, request) : null;
      if (route.method !== "GET") requireScope(principal, route.scope);
      if (route.requestTimeout) options.connections.allowSlowRequest(request, route.requestTimeout);
      const parameters = pattern.exec({ pathname })!.pathname.groups;
      await queue(request, principal, () =>
        route.handle(
          { message: request, parameters, principal, clientAddress: options.clientAddressOf(request) },
          response,
        ),
      );
    } catch (error) {
      if (response.headersSent) throw error;
      const expected = errorFor(error);
      recordOf(request).fail("http_error", expected.code);
      sendError(response, expected);
      request.resume(); // browsers show the response only after they have sent the whole file
    }
    return true;
  };
}

/** Returns the path as the log and the metrics show it, without values: `/calendar/{secret}.ics`. */
function templateOf({ path }: HttpRoute): string {
  return path.replace(/:(\w+)(\(.*?\))?\??/g, "{$1}");
}

type Queue = (request: IncomingMessage, principal: Principal | null, work: () => Promise<void>) => Promise<void>;

/** Without the limit for each person, one with slow requests could keep all others waiting. */
function queueFor({ parallelRequests }: HttpRoute): Queue {
  const all = new Semaphore(parallelRequests, QUEUE_TIMEOUT_MS);
  const people = new FairQueue({ limitFor: () => 1, hasPriorityWork: () => false });
  return (request, principal, work) =>
    principal ? people.run(principal.accountId, request.socket, () => all.run(work)) : all.run(work);
}

async function signedInAccount(
  { authenticate, connections, clientAddressOf }: RouteOptions,
  request: IncomingMessage,
): Promise<Principal> {
  const token = bearerToken(request.headers.authorization);
  const principal = token ? await authenticate(token) : null;
  if (!principal) {
    noteRejectedToken(recordOf(request), token, clientAddressOf(request));
    throw invalidToken();
  }
  connections.assign(request.socket, principal.accountId);
  return principal;
}

/** Returns what the client receives. Throws errors that are neither expected nor temporary. */
function errorFor(error: unknown): { readonly code: string; readonly message: string; readonly reason?: unknown } {
  if (error instanceof RequestError)
    return { code: error.extensions["code"] as string, message: error.message, reason: error.extensions["reason"] };
  if (error instanceof Refusal && error.reason instanceof DomainError) {
    const { code, message, errorReason } = error.reason;
    return { code, message, reason: errorReason };
  }
  if (!isTemporary(error)) throw error;
  return { code: "UNAVAILABLE", message: UNAVAILABLE_MESSAGE };
}

function sendError(response: ServerResponse, { code, message, reason }: ReturnType<typeof errorFor>): void {
  sendJson(response, STATUS[code] ?? 409, { errors: [{ message, extensions: { code, reason } }] });
}
