import type { IncomingMessage, ServerResponse } from "node:http";
import {
  type DocumentNode,
  type ExecutionArgs,
  type ExecutionResult,
  getOperationAST,
  GraphQLError,
  type GraphQLFormattedError,
  type GraphQLSchema,
  OperationTypeNode,
} from "graphql";
import { z } from "zod";
import type { Context, Principal } from "../graphql/context.js";
import { asGraphQLError, maskAll, RequestError } from "../graphql/errors.js";
import { LIMITS, readDocument } from "../graphql/limits.js";
import { describeOperation } from "../monitoring/operation.js";
import { type RequestObserver, RequestRecord } from "../monitoring/request-record.js";
import { quality } from "./assets.js";
import { type SharedEntry, SharedRequest, SharedStream } from "./event-stream-shared.js";
import { EventStream, type StreamSink } from "./event-stream.js";
import type { HttpConnections } from "./http-connections.js";
import { CLOSE, CONNECTION_LIMITS } from "./limits.js";
import type { LiveConnections } from "./live-connections.js";
import { recordOf } from "./request-records.js";
import { sendJson, sendUnavailable } from "./send-json.js";

export interface EventStreamsOptions {
  readonly schema: GraphQLSchema;
  readonly introspection: boolean;
  readonly connections: HttpConnections;
  readonly liveConnections: LiveConnections;
  readonly makeContext: (principal: Principal | null, clientAddress: string, record: RequestRecord) => Context;
  readonly clientAddressOf: (request: IncomingMessage) => string;
  readonly mask: (formatted: GraphQLFormattedError, thrown: unknown) => GraphQLFormattedError;
  readonly observers: readonly RequestObserver[];
  /** Starts a subscription. Returns errors, or an iterator that yields nothing and ends with the subscription. */
  readonly subscribe: (
    args: ExecutionArgs,
    sink: StreamSink,
  ) => Promise<AsyncIterableIterator<never> | ExecutionResult>;
}

/** A subscription with a valid document. */
export interface StreamRequest {
  readonly document: DocumentNode;
  readonly operationName: string | null;
  readonly variableValues: Readonly<Record<string, unknown>>;
  readonly extensions: unknown;
}

interface Refusal {
  readonly errors: readonly GraphQLError[];
}

type Authenticate = () => Promise<Principal | null>;

const Parameters = z.object({
  query: z.string(),
  operationName: z.string().nullish(),
  variables: z.record(z.string(), z.unknown()).nullish(),
  extensions: z.unknown().optional(),
});

/**
 * Subscriptions over server-sent events, for networks that block WebSockets. They follow the protocol of graphql-sse with a
 * connection for each subscription. Its other mode needs all requests of a client to reach the same node, so several
 * subscriptions share a stream by a protocol of our own.
 */
export class EventStreams {
  constructor(private readonly options: EventStreamsOptions) {}

  /** Returns null unless the request is a valid subscription that accepts a stream. Apollo answers all others. */
  subscriptionIn(request: IncomingMessage, body: unknown): StreamRequest | null {
    if (!quality(request.headers.accept ?? "", "text/event-stream")) return null;
    const { data } = Parameters.safeParse(request.method === "GET" ? searchParameters(request) : body);
    // urql accepts a stream for every query, whose document need not be parsed twice.
    if (!data?.query.includes("subscription")) return null;
    const read = this.read(data, recordOf(request));
    return "errors" in read ? null : read;
  }

  /** Starts the subscription. The response stays open after that. */
  async start(subscription: StreamRequest, response: ServerResponse, authenticate: Authenticate): Promise<void> {
    const record = recordOf(response.req);
    const stream = await this.open(EventStream, response, authenticate);
    if (!stream) return;
    await this.subscribe(subscription, stream, stream, record);
    record.finish(200);
  }

  /** Starts the subscriptions of a shared stream one after the other, because the request has only one turn in the queue. */
  async startShared(body: unknown, response: ServerResponse, authenticate: Authenticate): Promise<void> {
    const { data, error } = SharedRequest.safeParse(body);
    if (!data) return sendJson(response, 400, { errors: this.noteErrors(recordOf(response.req), [badRequest(error)]) });
    const stream = await this.open(SharedStream, response, authenticate);
    if (!stream) return;
    stream.accept(data.subscriptions);
    for (const [index, entry] of data.subscriptions.entries()) {
      if (!stream.isOpen) break;
      const record = new RequestRecord(this.options.observers);
      const read = this.readEntry(entry, index, record);
      const sink = stream.sinkFor(entry);
      if ("errors" in read) sink.complete(this.noteErrors(record, read.errors));
      else await this.subscribe(read, stream, sink, record);
      record.finish();
    }
    stream.reportStart();
    recordOf(response.req).finish(200);
  }

  private readEntry(entry: SharedEntry, index: number, record: RequestRecord): StreamRequest | Refusal {
    const { subscriptionsPerSocket: count, payloadBytes: bytes } = CONNECTION_LIMITS;
    try {
      if (index >= count) return aboveLimit(`At most ${count} subscriptions share a stream. End one first.`, count);
      if ([entry.payload ?? null, entry.cursors].some((part) => Buffer.byteLength(JSON.stringify(part)) > bytes))
        return aboveLimit(`The subscription is larger than ${bytes} bytes.`, bytes);
      const { data, error } = Parameters.safeParse(entry.payload);
      return data ? this.read(data, record) : { errors: [badRequest(error)] };
    } catch (error) {
      return { errors: [asGraphQLError(error)] };
    }
  }

  private read(data: z.infer<typeof Parameters>, record: RequestRecord): StreamRequest | Refusal {
    const { schema, introspection } = this.options;
    const read = readDocument(schema, data.query, introspection);
    if ("errors" in read) return read;
    const definition = getOperationAST(read.document, data.operationName);
    if (definition?.operation !== OperationTypeNode.SUBSCRIPTION)
      return { errors: [new RequestError("BAD_REQUEST", "This is no subscription. Send it in a request of its own.")] };
    record.operation = describeOperation(schema, read.document, definition);
    return {
      document: read.document,
      operationName: data.operationName ?? null,
      variableValues: data.variables ?? {},
      extensions: data.extensions,
    };
  }

  private async subscribe(
    subscription: StreamRequest,
    { principal, clientAddress }: EventStream,
    sink: StreamSink,
    record: RequestRecord,
  ): Promise<void> {
    const { schema, makeContext, subscribe } = this.options;
    const contextValue = makeContext(principal, clientAddress, record);
    const options = { maxCoercionErrors: LIMITS.coercionErrors };
    const result = await subscribe({ ...subscription, schema, contextValue, options }, sink).catch(
      (error: unknown) => ({ errors: [asGraphQLError(error)] }),
    );
    if (Symbol.asyncIterator in result)
      result.next().then(
        () => sink.complete(),
        (error: unknown) => sink.complete(maskAll([asGraphQLError(error)], this.options.mask)),
      );
    else sink.complete(this.noteErrors(record, result.errors ?? []));
  }

  /** Returns null if the client has left or has been refused. */
  private async open<Stream extends EventStream>(
    Kind: new (response: ServerResponse, principal: Principal, clientAddress: string) => Stream,
    response: ServerResponse,
    authenticate: Authenticate,
  ): Promise<Stream | null> {
    const { connections, liveConnections, clientAddressOf } = this.options;
    const { req: request } = response;
    const principal = await authenticate().catch(asGraphQLError);
    if (request.socket.destroyed) return null;
    if (!principal || principal instanceof GraphQLError) {
      const error = principal ?? new RequestError("UNAUTHENTICATED", "Sign in, and send the token as “Bearer …”.");
      const errors = this.noteErrors(recordOf(request), [error]);
      const code = errors[0]?.extensions?.["code"];
      sendJson(response, code === "UNAUTHENTICATED" ? 401 : code === "UNAVAILABLE" ? 503 : 500, { errors });
      return null;
    }
    if (!liveConnections.makeRoom()) {
      sendUnavailable(response);
      return null;
    }
    const stream = new Kind(response, principal, clientAddressOf(request));
    connections.remove(request.socket);
    liveConnections.addAnonymous(stream, stream.clientAddress);
    stream.whenClosed(() => liveConnections.remove(stream));
    const group = `streams of ${principal.accountId}`;
    liveConnections.replaceOldest(stream, group, CONNECTION_LIMITS.streamsPerIdentity, CLOSE.tooManyStreams);
    return stream;
  }

  private noteErrors(record: RequestRecord, errors: readonly GraphQLError[]): GraphQLFormattedError[] {
    const masked = maskAll(errors, this.options.mask);
    record.noteErrors(masked);
    return masked;
  }
}

/** Returns whether the client needs even the result of a query as a stream, as that of graphql-sse does. */
export function acceptsOnlyEventStream({ headers }: IncomingMessage): boolean {
  return /^text\/event-stream\s*(;[^,]*)?$/i.test(headers.accept ?? "");
}

export function asksForSharedStream(request: IncomingMessage, body: unknown): boolean {
  const hasList = typeof body === "object" && body !== null && "subscriptions" in body && !("query" in body);
  return hasList && acceptsOnlyEventStream(request);
}

function badRequest({ issues: [issue] }: z.ZodError): RequestError {
  return new RequestError("BAD_REQUEST", `${issue!.path.join(".") || "payload"}: ${issue!.message}.`);
}

function aboveLimit(message: string, limit: number): Refusal {
  return { errors: [new RequestError("LIMIT_EXCEEDED", message, { limit })] };
}

function searchParameters({ url = "" }: IncomingMessage): unknown {
  const search = new URLSearchParams(url.slice(url.indexOf("?") + 1));
  try {
    return { ...Object.fromEntries(search), variables: JSON.parse(search.get("variables") ?? "null") as unknown };
  } catch {
    return null;
  }
}
