import { once } from "node:events";
import type { IncomingMessage, ServerResponse } from "node:http";
import { finished } from "node:stream";
import { type ApolloServer, HeaderMap } from "@apollo/server";
import type { FormattedExecutionResult } from "graphql";
import { isLikeApiToken } from "../auth/api-tokens.js";
import { bearerToken } from "../auth/tokens.js";
import type { Context, Principal } from "../graphql/context.js";
import { invalidToken, RequestError } from "../graphql/errors.js";
import { LIMITS } from "../graphql/limits.js";
import type { FairQueue } from "../kernel/fair-queue.js";
import { TimeSlices } from "../kernel/time-slices.js";
import type { RequestRecord } from "../monitoring/request-record.js";
import { endCompressed } from "./compression.js";
import { EVENT_STREAM_HEADERS, lastEvents } from "./event-stream.js";
import { acceptsOnlyEventStream, asksForSharedStream, type EventStreams } from "./event-streams.js";
import type { HttpConnections } from "./http-connections.js";
import type { LargeRequests } from "./large-requests.js";
import { CONNECTION_LIMITS } from "./limits.js";
import { noteRejectedToken, recordOf } from "./request-records.js";
import { sendJson, sendUnavailable } from "./send-json.js";
import { onlySignsIn } from "./sign-in-request.js";

export interface GraphQLRequestOptions {
  readonly apollo: ApolloServer<Context>;
  readonly eventStreams: EventStreams;
  /** Returns the account and session of a bearer token; null if the token is not valid. */
  readonly authenticate: (token: string) => Promise<Principal | null>;
  /** Returns the account that a token was issued for, even if the token has expired or its session has ended. */
  readonly accountOf: (token: string) => Promise<string | null>;
  /** Runs operations by account; those of people who are not signed in by client address. */
  readonly queue: FairQueue;
  /** Whether a document, which is not validated yet, may start before those that arrived earlier. */
  readonly isUrgent: (query: string) => boolean;
  readonly makeContext: (principal: Principal | null, clientAddress: string, record: RequestRecord) => Context;
  readonly connections: HttpConnections;
  readonly clientAddressOf: (request: IncomingMessage) => string;
  readonly largeRequests: LargeRequests;
  readonly log: (message: string, error: unknown, ids?: object) => void;
}

/** Reads a request to /graphql, lets it wait for its turn, and responds with a result or a stream of events. */
export async function handleGraphQL(
  options: GraphQLRequestOptions,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  const size = { bytes: 0 };
  const body = await readBody(options, request, response, size);
  if (body === rejected) return;
  // A subscription keeps its request in memory, so it must be small.
  const maySubscribe = size.bytes <= LIMITS.payloadBytes;
  const isShared = asksForSharedStream(request, body);
  if (!maySubscribe && !isShared && body !== UNREAD && acceptsOnlyEventStream(request))
    return sendTooLarge(response, LIMITS.payloadBytes);
  const { headers, socket } = request;
  const token = bearerToken(headers.authorization) ?? headers["x-expired-token"];
  const accountId = typeof token === "string" ? await options.accountOf(token) : null;
  if (accountId) options.connections.claim(socket, accountId);
  const principal = principalOf(options, request);
  const isSignedIn = await principal.then(Boolean, () => false); // `execute` responds with the error
  if (accountId && isSignedIn) options.connections.assign(socket, accountId);
  const query = (body as { query?: unknown } | null | undefined)?.query;
  if (isSignedIn && !(typeof query === "string" && options.isUrgent(query))) await starts.waitForTurn();
  if (socket.destroyed) return; // the queue notices only clients that disconnect later
  // With an expired token, a person waits neither with the crowd at the same address nor in the line of those who are
  // signed in, because somebody else could have the token of an ended session.
  const line = accountId ? `${isSignedIn ? "" : "expired "}${accountId}` : options.clientAddressOf(request);
  await options.queue.run(line, socket, (hasWaited) => {
    // The session may have ended while the request waited.
    const authenticate = (): Promise<Principal | null> => (hasWaited ? principalOf(options, request) : principal);
    if (isShared) return options.eventStreams.startShared(body, response, authenticate);
    const subscription = maySubscribe && options.eventStreams.subscriptionIn(request, body);
    return subscription
      ? options.eventStreams.start(subscription, response, authenticate)
      : execute(options, request, response, body, authenticate);
  });
}

/**
 * One read checks the sessions of a whole room. If its requests then started together, they would block the event loop, and
 * each would validate the same new document.
 */
const starts = new TimeSlices();

async function execute(
  options: GraphQLRequestOptions,
  request: IncomingMessage,
  response: ServerResponse,
  body: unknown,
  authenticate: () => Promise<Principal | null>,
): Promise<void> {
  const headers = new HeaderMap();
  for (const [name, value] of Object.entries(request.headers))
    if (value !== undefined) headers.set(name, Array.isArray(value) ? value.join(", ") : value);
  const needsStream = acceptsOnlyEventStream(request);
  if (needsStream) headers.set("accept", "application/json").delete("accept-encoding");
  const query = (request.url ?? "").indexOf("?");
  let context: Context | null = null;
  const result = await options.apollo.executeHTTPGraphQLRequest({
    httpGraphQLRequest: {
      method: (request.method ?? "GET").toUpperCase(),
      headers,
      search: query < 0 ? "" : (request.url ?? "").slice(query),
      body,
    },
    context: async () => {
      const principal = await authenticate().catch((error: unknown) => ignoreOldToken(error, request, body));
      return (context = options.makeContext(principal, options.clientAddressOf(request), recordOf(request)));
    },
  });
  for (const [name, value] of result.headers) response.setHeader(name, value);
  response.setHeader("Cache-Control", "no-store");
  response.setHeader("Vary", "Accept, Authorization, Origin");
  response.statusCode = result.status ?? 200;
  if (result.body.kind !== "complete") throw new Error("The schema has no incremental delivery.");
  const record = recordOf(request);
  // Apollo rejects some requests before its plugins see them, for example those with an invalid token.
  if (response.statusCode >= 400 && record.outcome === "ok") noteErrorsIn(result.body.string, request);
  const text = (response.statusCode === 200 && (context as Context | null)?.response.body) || result.body.string;
  // The protocol of graphql-sse also sends the errors of a document as an event.
  if (needsStream && [200, 400].includes(response.statusCode))
    response.writeHead(200, EVENT_STREAM_HEADERS).end(lastEvents(String(text).trimEnd()));
  // The compressed length would depend on the secret contents.
  else if (record.operation?.isConfidential) response.end(text);
  else await endCompressed(response, text);
}

/**
 * Most clients add their last access token to every request, also to the one that replaces it. That request runs like one
 * without a token. Throws the error for all others. After half a day, an expired token cannot be told from any other text.
 */
function ignoreOldToken(error: unknown, request: IncomingMessage, body: unknown): null {
  const token = bearerToken(request.headers.authorization);
  const isRejected = error instanceof RequestError && error.extensions["code"] === "UNAUTHENTICATED";
  if (isRejected && token && !isLikeApiToken(token) && onlySignsIn(body)) return null;
  throw error;
}

function noteErrorsIn(body: string, request: IncomingMessage): void {
  const { errors } = JSON.parse(body) as FormattedExecutionResult;
  if (errors) recordOf(request).noteErrors(errors);
}

/** Returns the person who sends the request; null without a token. Throws if the token does not work. */
async function principalOf(options: GraphQLRequestOptions, request: IncomingMessage): Promise<Principal | null> {
  const token = bearerToken(request.headers.authorization);
  const principal = token ? await options.authenticate(token) : null;
  if (!principal) noteRejectedToken(recordOf(request), token, options.clientAddressOf(request));
  if (token === undefined || (token && !principal)) throw invalidToken();
  return principal;
}

const rejected = Symbol("rejected");
/** Stands for a large body whose token has expired. Its request gets status 401. */
const UNREAD = {};
const UTF8 = new TextDecoder("utf-8", { fatal: true });
const DROPPED_BYTES = 8 * LIMITS.signedInPayloadBytes;

/** What is known about the sender of a large body. "unchecked": the token could not be checked. */
type Verdict = "admitted" | "anonymous" | "expired" | "busy" | "unchecked";

/** Returns the parsed JSON body, and counts its bytes in `size`. Responds with 413, 429, 400 or 503 itself and then returns `rejected`. */
async function readBody(
  options: GraphQLRequestOptions,
  request: IncomingMessage,
  response: ServerResponse,
  size: { bytes: number },
): Promise<unknown> {
  if (request.method !== "POST") return undefined;
  const chunks: Buffer[] = [];
  // Node reads no more than the stated length, so a small body needs no checks between its chunks.
  const statedBytes = Number(request.headers["content-length"]);
  if (statedBytes <= LIMITS.payloadBytes) {
    size.bytes = statedBytes;
    request.on("data", (chunk: Buffer) => chunks.push(chunk));
    await once(request, "end");
    return parseBody(request, response, chunks);
  }
  let maximum: number = LIMITS.payloadBytes;
  let verdict: Verdict | null = null;
  for await (const chunk of request as AsyncIterable<Buffer>) {
    size.bytes += chunk.length;
    if (verdict === null && size.bytes > maximum) verdict = await admitLarge(options, request, response);
    if (verdict !== null && verdict !== "anonymous") maximum = LIMITS.signedInPayloadBytes;
    // Browsers show a response only after they have sent everything, so the rest is read and dropped, within bounds.
    if (size.bytes > (verdict === "anonymous" ? maximum : DROPPED_BYTES)) {
      response.setHeader("Connection", "close");
      sendTooLarge(response, maximum);
      request.destroy();
      return rejected;
    }
    if (size.bytes <= maximum && (verdict === null || verdict === "admitted")) chunks.push(chunk);
  }
  if (verdict === "expired") return UNREAD;
  if (verdict === "unchecked" || verdict === "busy" || size.bytes > maximum) {
    if (verdict === "unchecked") sendUnavailable(response);
    else if (size.bytes > maximum) sendTooLarge(response, maximum);
    else sendTooMany(response);
    return rejected;
  }
  return parseBody(request, response, chunks);
}

function parseBody(request: IncomingMessage, response: ServerResponse, chunks: readonly Buffer[]): unknown {
  // Apollo rejects requests with other content types.
  if (!/^application\/(json|graphql-response\+json)\b/i.test(request.headers["content-type"] ?? "")) return {};
  try {
    return JSON.parse(UTF8.decode(Buffer.concat(chunks)));
  } catch {
    sendJson(response, 400, {
      errors: [{ message: "The request body is not JSON in UTF-8.", extensions: { code: "BAD_REQUEST" } }],
    });
    return rejected;
  }
}

function sendTooLarge(response: ServerResponse, limit: number): void {
  const message = `The request is larger than ${limit} bytes.`;
  sendJson(response, 413, { errors: [{ message, extensions: { code: "LIMIT_EXCEEDED", limit } }] });
}

function sendTooMany(response: ServerResponse): void {
  const limit = CONNECTION_LIMITS.largeRequestsPerIdentity;
  const message = `At most ${limit} requests above ${LIMITS.payloadBytes} bytes run at once. Wait for their responses.`;
  sendJson(response, 429, { errors: [{ message, extensions: { code: "LIMIT_EXCEEDED", limit } }] });
}

/**
 * Large bodies are allowed only after signing in, so the token is checked before the rest is read. An exception would destroy the
 * request, and the client would never get a response.
 */
async function admitLarge(
  options: GraphQLRequestOptions,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<Verdict> {
  const token = bearerToken(request.headers.authorization);
  try {
    const principal = token ? await options.authenticate(token) : null;
    // The sender of an expired token must get its 401, or it would not renew the token.
    if (!principal) return token && (await options.accountOf(token)) ? "expired" : "anonymous";
    const end = options.largeRequests.admit(principal.accountId);
    if (!end) return "busy";
    finished(response, end);
    return "admitted";
  } catch (error) {
    options.log("could not check the token of a large request", error);
    return "unchecked";
  }
}
