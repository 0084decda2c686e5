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
import type { RequestRecord } from "../monitoring/request-record.js";
import { quality } from "./assets.js";
import { EventStream } from "./event-stream.js";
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
  /** Starts a subscription. Returns errors, or an iterator that yields nothing and ends with the subscription. */
  readonly subscribe: (
    args: ExecutionArgs,
    stream: EventStream,
  ) => Promise<AsyncIterableIterator<never> | ExecutionResult>;
}

/** A subscription with a valid document. */
export interface StreamRequest {
  readonly document: DocumentNode;
  readonly operationName: string | null;
  readonly variableValues: Readonly<Record<string, unknown>>;
  readonly extensions: unknown;
}

const Parameters = z.object({
  query: z.string(),
  operationName: z.string().nullish(),
  variables: z.record(z.string(), z.unknown()).nullish(),
  extensions: z.unknown().optional(),
});

/**
 * Subscriptions over server-sent events, for networks that block WebSockets. They follow the protocol of graphql-sse with a
 * connection for each subscription. Its other mode needs all requests of a client to reach the same node.
 */
export class EventStreams {
  constructor(private readonly options: EventStreamsOptions) {}

  /** Returns null unless the request is a valid subscription that accepts a stream. Apollo answers all others. */
  subscriptionIn(request: IncomingMessage, body: unknown): StreamRequest | null {
    if (!quality(request.headers.accept ?? "", "text/event-stream")) return null;
    const { data } = Parameters.safeParse(request.method === "GET" ? searchParameters(request) : body);
    // urql accepts a stream for every query, whose document need not be parsed twice.
    if (!data?.query.includes("subscription")) return null;
    const { schema, introspection } = this.options;
    const read = readDocument(schema, data.query, introspection);
    if ("errors" in read) return null;
    const definition = getOperationAST(read.document, data.operationName);
    if (definition?.operation !== OperationTypeNode.SUBSCRIPTION) return null;
    recordOf(request).operation = describeOperation(schema, read.document, definition);
    return {
      document: read.document,
      operationName: data.operationName ?? null,
      variableValues: data.variables ?? {},
      extensions: data.extensions,
    };
  }

  /** Starts the subscription. The response stays open after that. */
  async start(
    subscription: StreamRequest,
    response: ServerResponse,
    authenticate: () => Promise<Principal | null>,
  ): Promise<void> {
    const { schema, makeContext, subscribe } = this.options;
    const record = recordOf(response.req);
    const stream = await this.open(response, authenticate);
    if (!stream) return;
    const contextValue = makeContext(stream.principal, stream.clientAddress, record);
    const options = { maxCoercionErrors: LIMITS.coercionErrors };
    const result = await subscribe({ ...subscription, schema, contextValue, options }, stream).catch(
      (error: unknown) => ({ errors: [asGraphQLError(error)] }),
    );
    if (Symbol.asyncIterator in result)
      result.next().then(
        () => stream.complete(),
        (error: unknown) => stream.complete(maskAll([asGraphQLError(error)], this.options.mask)),
      );
    else stream.complete(this.noteErrors(record, result.errors ?? []));
    record.finish(200);
  }

  /** Returns null if the client has left or has been refused. */
  private async open(
    response: ServerResponse,
    authenticate: () => Promise<Principal | null>,
  ): Promise<EventStream | null> {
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
    const stream = new EventStream(response, principal, clientAddressOf(request));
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

function searchParameters({ url = "" }: IncomingMessage): unknown {
  const search = new URLSearchParams(url.slice(url.indexOf("?") + 1));
  try {
    return { ...Object.fromEntries(search), variables: JSON.parse(search.get("variables") ?? "null") as unknown };
  } catch {
    return null;
  }
}
