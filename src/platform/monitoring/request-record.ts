import { randomUUID } from "node:crypto";
import type { GraphQLFormattedError, OperationTypeNode } from "graphql";

export type Outcome = "ok" | "domain_error" | "graphql_error" | "http_error" | "client_gone";

export const SIGN_IN_METHODS = ["access_code", "single_sign_on", "mail_link", "api_token"] as const;
export type SignInMethod = (typeof SIGN_IN_METHODS)[number];

/** A GraphQL operation as the log and the traces show it. */
export interface Operation {
  readonly type: OperationTypeNode;
  /** Client input, so never a label of a metric. Without a name, it is the first field. */
  readonly name: string | undefined;
  readonly isConfidential: boolean;
}

/** The log, the metrics or the traces. */
export interface RequestObserver {
  started?(record: RequestRecord): void;
  finished(record: RequestRecord): void;
  signInFailed?(method: SignInMethod, clientAddress: string, requestId: string): void;
}

/**
 * Everything that the log, the metrics and the traces learn about an HTTP request or an operation over WebSocket. It
 * must not get a field for the account, the client's address, the path or a size, which could show who voted what.
 *
 * Its id is the server's own, so that it matches nothing in the log of a proxy. A client's trace can name the person,
 * so confidential and unvalidated requests start a new one. Statements have no spans, because their text would name the
 * mutation. `pino-http` and automatic instrumentation record paths, addresses and documents, and see neither WebSocket
 * operations nor domain errors.
 */
export class RequestRecord {
  readonly id = randomUUID();
  private readonly startedAt = performance.now();
  /** The form of the path, such as `/calendar/{secret}.ics`; undefined if the server has no such address. */
  route: string | undefined;
  /** Undefined until the document is validated. */
  operation: Operation | undefined;
  /** The W3C Trace Context that the client has sent. Not checked. */
  traceparent: string | undefined;
  traceId: string | undefined;
  status: number | undefined;
  outcome: Outcome = "ok";
  /** The code of the domain error or GraphQL error. */
  code: string | undefined;
  /** The id of the first unexpected error, under which it is logged. */
  errorId: string | undefined;
  /** Null until the request has ended. */
  milliseconds: number | null = null;
  private hasFailedSignIn = false;

  /** `method`: the HTTP method; undefined for an operation over WebSocket. */
  constructor(
    private readonly observers: readonly RequestObserver[],
    readonly method?: string,
  ) {
    for (const observer of observers) observer.started?.(this);
  }

  /** Health checks and requests for metrics arrive every few seconds, even if nobody uses the server. */
  get isProbe(): boolean {
    return this.route === "/healthz" || this.route === "/readyz" || this.route === "/metrics";
  }

  /** Keeps the first domain error. Its code would reveal which confidential mutation this was. */
  noteDomainError(code: string): void {
    if (this.outcome === "ok") this.fail("domain_error", this.operation?.isConfidential ? undefined : code);
  }

  /** Keeps the first unexpected error, or else the first error. The errors must be masked, so that their codes are known ones. */
  noteErrors(errors: readonly GraphQLFormattedError[]): void {
    const { extensions = {} } = errors.find((error) => error.extensions?.["errorId"]) ?? errors[0] ?? {};
    this.fail("graphql_error", extensions["code"] as string | undefined);
    this.errorId = extensions["errorId"] as string | undefined;
  }

  fail(outcome: Outcome, code?: string): void {
    this.outcome = outcome;
    this.code = code;
  }

  /** Reports at once, so that a client cannot hide its attempts by disconnecting. Reports only once for each request. */
  noteFailedSignIn(method: SignInMethod, clientAddress: string): void {
    if (this.hasFailedSignIn) return;
    this.hasFailedSignIn = true;
    for (const observer of this.observers) observer.signInFailed?.(method, clientAddress, this.id);
  }

  /** Reports the request. Further calls do nothing. */
  finish(status?: number): void {
    if (this.milliseconds !== null) return;
    this.milliseconds = performance.now() - this.startedAt;
    this.status = status;
    if (this.outcome === "ok" && status !== undefined && status >= 400) this.outcome = "http_error";
    for (const observer of this.observers) observer.finished(this);
  }

  /** Reports that the client has left or cancelled before it had the whole response. A mutation may still take effect. */
  abandon(): void {
    if (this.milliseconds !== null) return;
    if (!this.errorId) this.fail("client_gone");
    // nginx has made 499 the usual status for this.
    this.finish(this.method ? 499 : undefined);
  }
}
