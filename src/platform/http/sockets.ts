import type { IncomingMessage } from "node:http";
import type { Duplex } from "node:stream";
import {
  execute,
  type ExecutionArgs,
  type ExecutionResult,
  type FormattedExecutionResult,
  getOperationAST,
  GraphQLError,
  type GraphQLFormattedError,
  type GraphQLSchema,
  OperationTypeNode,
} from "graphql";
import { handleProtocols, makeServer, type Server, type SubscribePayload } from "graphql-ws";
import { type WebSocket, WebSocketServer } from "ws";
import { bearerToken } from "../auth/tokens.js";
import type { Context, Principal } from "../graphql/context.js";
import { asGraphQLError, maskAll, RequestError } from "../graphql/errors.js";
import { LIMITS, readDocument } from "../graphql/limits.js";
import { wantsSnapshot } from "../graphql/snapshot.js";
import type { FairQueue } from "../kernel/fair-queue.js";
import { describeOperation } from "../monitoring/operation.js";
import type { RequestObserver, RequestRecord } from "../monitoring/request-record.js";
import { CLOSE, CONNECTION_LIMITS, type CONNECTION_INTERVALS } from "./limits.js";
import type { LiveConnections } from "./live-connections.js";
import { noteRejectedToken, PendingOperations, recordOf, startRecord } from "./request-records.js";
import { SubscriptionSink } from "./subscription-sink.js";
import { Socket } from "./socket.js";

export interface SocketsOptions {
  readonly schema: GraphQLSchema;
  readonly introspection: boolean;
  readonly liveConnections: LiveConnections;
  readonly intervals: typeof CONNECTION_INTERVALS;
  readonly authenticate: (token: string) => Promise<Principal | null>;
  /** Returns the account that a token was issued for, even if the token has expired or its session has ended. */
  readonly accountOf: (token: string) => Promise<string | null>;
  /** Runs operations by account; those of people who are not signed in by client address. */
  readonly queue: FairQueue;
  /** Returns those of the sessions that have ended. */
  readonly endedSessions: (sessionIds: readonly string[]) => Promise<string[]>;
  readonly makeContext: (principal: Principal | null, clientAddress: string, record: RequestRecord) => Context;
  readonly clientAddressOf: (request: IncomingMessage) => string;
  /** Whether this client, and the page that it shows, may open a socket. */
  readonly admits: (request: IncomingMessage) => boolean;
  readonly mask: (formatted: GraphQLFormattedError, thrown: unknown) => GraphQLFormattedError;
  /**
   * Starts a subscription, which writes its messages to `operation`. Returns errors, or an iterator that yields nothing
   * and ends with the subscription.
   */
  readonly subscribe: (
    args: ExecutionArgs,
    operation: SubscriptionSink,
  ) => Promise<AsyncIterableIterator<never> | ExecutionResult>;
  readonly observers: readonly RequestObserver[];
  readonly log: (message: string, error: unknown) => void;
}

/** The data that graphql-ws passes to the hooks of a connection. */
interface Extra {
  readonly socket: Socket;
  /** The request that opened the socket. */
  readonly upgrade: RequestRecord;
}
/** The data that `prepare` passes to `subscribe` through graphql-ws. */
interface Prepared extends ExecutionArgs {
  readonly operation: SubscriptionSink;
  readonly extensions: unknown;
}
const REJECTION_TIMEOUT_MS = 2_000;
/**
 * ws cuts a connection without a close code once this many pongs are not yet written. `Socket` must reach its own limit
 * first, so that the client learns why. The types of ws lack the option.
 */
const PONGS = { maxPendingAutoPongs: CONNECTION_LIMITS.messageBurst + 1 };
const EXECUTION = { maxCoercionErrors: LIMITS.coercionErrors };
type Params = Record<string, unknown>;

/** All WebSockets. They speak graphql-transport-ws, with the same limits, policies and masked errors as HTTP. */
export class Sockets {
  private readonly wss = new WebSocketServer({
    noServer: true,
    clientTracking: false,
    maxPayload: CONNECTION_LIMITS.payloadBytes,
    perMessageDeflate: false,
    handleProtocols,
    ...PONGS,
  });
  private readonly open: LiveConnections;
  private readonly pending: PendingOperations;
  private readonly server: Server<Extra>;

  constructor(private readonly options: SocketsOptions) {
    this.open = options.liveConnections;
    this.pending = new PendingOperations(options.observers);
    this.wss.on("headers", (headers, request) => headers.push(`X-Request-Id: ${recordOf(request).id}`));
    this.server = makeServer<Params, Extra>({
      connectionInitWaitTimeout: options.intervals.initWait,
      onConnect: (context) => this.connect(context.extra, context.connectionParams),
      onSubscribe: async ({ extra: { socket }, subscriptions }, id, payload) => {
        const record = this.pending.start(payload, socket);
        // Checked before the operation waits, because it uses memory while it does.
        const error = tooManyOperations(socket, Object.keys(subscriptions).length);
        const prepared = error ? [error] : await this.takeTurn(socket, () => this.prepare(socket, id, payload, record));
        // graphql-ws now calls `onError`, unless the client has cancelled the operation.
        if (Array.isArray(prepared)) setImmediate(() => this.pending.take(payload)?.abandon());
        return prepared;
      },
      execute: (args) =>
        this.takeTurn((args as Prepared).operation.socket, async () => {
          try {
            return await execute(args);
          } finally {
            await (args.contextValue as Context).release();
          }
        }),
      subscribe: (args) => {
        const { operation, ...rest } = args as Prepared;
        return this.takeTurn(operation.socket, () => options.subscribe(rest, operation));
      },
      onOperation: (_context, _id, payload, _args, result) =>
        void (Symbol.asyncIterator in result && this.finish(payload)),
      onNext: (_context, _id, payload, _args, result) => {
        const errors = this.finish(payload, result.errors);
        return errors && ({ ...result, errors } as FormattedExecutionResult);
      },
      onError: (_context, _id, payload, errors) => this.finish(payload, errors),
      onComplete: (_context, _id, payload) => this.pending.take(payload)?.abandon(),
    });
  }

  /** Accepts an upgrade request, or rejects it with an HTTP status. */
  upgrade(request: IncomingMessage, connection: Duplex, head: Buffer): void {
    connection.on("error", ignore);
    // Node applies no timeout from here on, and the client may neither read the rejection nor close the connection.
    const timeout = setTimeout(() => connection.destroy(), REJECTION_TIMEOUT_MS).unref();
    const path = (request.url ?? "").split("?", 1)[0];
    const record = startRecord(this.options.observers, request);
    if (path === "/graphql") record.route = path;
    const refusal =
      path !== "/graphql"
        ? "404 Not Found"
        : !this.options.admits(request)
          ? "403 Forbidden"
          : !this.open.makeRoom()
            ? "503 Service Unavailable"
            : null;
    if (refusal) {
      connection.once("finish", () => connection.destroy());
      connection.end(
        `HTTP/1.1 ${refusal}\r\nConnection: close\r\nContent-Length: 0\r\nX-Request-Id: ${record.id}\r\n\r\n`,
      );
      return record.finish(parseInt(refusal));
    }
    this.wss.handleUpgrade(request, connection, head, (ws) => {
      clearTimeout(timeout);
      record.finish(101);
      this.accept(ws, connection, this.options.clientAddressOf(request), record);
    });
    // ws calls back at once, unless it has rejected the handshake.
    record.finish(request.method === "GET" ? 400 : 405);
  }

  /** Runs work of a client when it is this person's turn, or this address's before signing in. */
  private async takeTurn<T>(socket: Socket, work: () => Promise<T>): Promise<T> {
    socket.operations += 1;
    try {
      return await this.options.queue.run(socket.principal?.accountId ?? socket.clientAddress, socket.ws, work);
    } finally {
      socket.operations -= 1;
    }
  }

  private accept(ws: WebSocket, connection: Duplex, clientAddress: string, upgrade: RequestRecord): void {
    const socket = new Socket(ws, connection, clientAddress, (error) => this.options.log("a socket failed", error));
    this.open.addAnonymous(socket, clientAddress);
    const closed = this.server.opened(socket.adapter, { socket, upgrade });
    ws.once("close", (code, reason) => {
      this.open.remove(socket);
      socket.dispose();
      Promise.resolve(closed(code, String(reason))).catch((error: unknown) =>
        this.options.log("a socket failed to close", error),
      );
    });
  }

  /**
   * Accepts sockets without a token, because they may still sign in. Closes sockets with an invalid token. A valid
   * signature is enough to no longer give way to others, so that this does not wait for the database.
   */
  private async connect({ socket, upgrade }: Extra, params: Params | undefined): Promise<boolean> {
    const token = bearerToken(params?.["authorization"] ?? params?.["Authorization"]);
    if (token === null) return true;
    const accountId = token ? await this.options.accountOf(token) : null;
    if (accountId) this.open.claim(socket, accountId);
    const principal = token && accountId ? await this.authenticate(token) : null;
    if (!principal) {
      if (principal === null) noteRejectedToken(upgrade, token, socket.clientAddress);
      if (principal === undefined) socket.close(...CLOSE.unavailable);
      else socket.close(...CLOSE.badToken);
      // Never resolves, so that graphql-ws sends no acknowledgement before the socket closes.
      return new Promise(() => undefined);
    }
    socket.signIn(principal);
    this.open.replaceOldest(socket, principal.accountId, CONNECTION_LIMITS.socketsPerIdentity, CLOSE.tooManySockets);
    return true;
  }

  /** Returns undefined if the token could not be checked, for example because the database is down. */
  private async authenticate(token: string): Promise<Principal | null | undefined> {
    try {
      return await this.options.authenticate(token);
    } catch (error) {
      this.options.log("could not check the token of a socket", error);
      return undefined;
    }
  }

  /** Checks the session before every operation, as for HTTP requests. The regular check of all sockets is slower. */
  private async requireSession(socket: Socket): Promise<void> {
    const sessionId = socket.principal?.sessionId;
    if (sessionId === undefined || (await this.options.endedSessions([sessionId])).length === 0) return;
    socket.close(...CLOSE.sessionEnded);
    throw new RequestError("UNAUTHENTICATED", CLOSE.sessionEnded[1]);
  }

  private async prepare(
    socket: Socket,
    id: string,
    payload: SubscribePayload,
    record: RequestRecord,
  ): Promise<readonly GraphQLError[] | Prepared> {
    try {
      if (!socket.isOpen) throw new RequestError("UNAVAILABLE", "The socket was closed before the operation started.");
      const { schema, introspection } = this.options;
      const read = readDocument(schema, payload.query, introspection);
      if ("errors" in read) return read.errors;
      const definition = getOperationAST(read.document, payload.operationName);
      if (!definition) return [new GraphQLError("Unable to identify operation")];
      record.operation = describeOperation(schema, read.document, definition);
      // graphql-ws keeps the message during the subscription. So it must be small, and shares the text of the document.
      if (definition.operation === OperationTypeNode.SUBSCRIPTION) requireSmall(payload);
      (payload as { query: string }).query = read.text;
      const variableValues = payload.variables ?? {};
      await this.requireSession(socket);
      const contextValue = this.options.makeContext(socket.principal, socket.clientAddress, record);
      if (wantsSnapshot(read.document, payload.operationName)) contextValue.useSnapshot();
      return {
        schema,
        document: read.document,
        operationName: payload.operationName ?? null,
        variableValues,
        contextValue,
        operation: new SubscriptionSink(socket, id),
        extensions: payload.extensions,
        options: EXECUTION,
      };
    } catch (error) {
      // Rejects only this operation. An exception would close the socket.
      return [asGraphQLError(error)];
    }
  }

  /** Finishes the record of an operation at its first result, and returns the errors in the form that clients may see. */
  private finish(payload: SubscribePayload, errors?: readonly GraphQLError[]): GraphQLFormattedError[] | undefined {
    const masked = errors && maskAll(errors, this.options.mask);
    const record = this.pending.take(payload);
    if (masked) record?.noteErrors(masked);
    record?.finish();
    return masked;
  }
}

/**
 * `subscriptions`: the operations that the client has not cancelled, including the new one. Cancelled ones that still wait
 * use memory. There may be as many of them again, because a client can cancel all operations and start others at once.
 */
function tooManyOperations(socket: Socket, subscriptions: number): GraphQLError | null {
  const { subscriptionsPerSocket, anonymousOperationsPerSocket } = CONNECTION_LIMITS;
  const limit = socket.principal ? subscriptionsPerSocket : anonymousOperationsPerSocket;
  if (subscriptions <= limit && socket.operations < 2 * limit) return null;
  const message = `At most ${limit} operations run on one socket at once. Complete one first.`;
  return new RequestError("LIMIT_EXCEEDED", message, { limit });
}

function requireSmall(payload: SubscribePayload): void {
  const limit = LIMITS.payloadBytes;
  if (Buffer.byteLength(JSON.stringify(payload)) > limit)
    throw new RequestError("LIMIT_EXCEEDED", `The subscription is larger than ${limit} bytes.`, { limit });
}

/** A function at the top level. An arrow function inside a method would keep the request in memory for each socket. */
function ignore(): void {
  // A failed connection also emits "close", which is handled.
}
