import { type DocumentNode, print } from "graphql";
import { type Client, createClient } from "graphql-ws";
import { addressHint } from "./address-hint.js";
import { isObject } from "./error-handling.js";
import { createLiveClient, type LiveClientSettings, overGraphqlWs } from "./graphql-ws.js";
import {
  type After,
  type GraphQLErrorLike,
  type Live,
  resume,
  resumeConference,
  type ResumeOptions,
  type Subscribe,
  type TypedDocument,
} from "./live.js";
import { keepSubscribed } from "./resubscribing.js";
import { isRepeatable, type RetrySettings, sendWithRetries } from "./retries.js";
import { SessionTokens, type Tokens, type TokenStorage } from "./session-tokens.js";

export type { Tokens, TokenStorage };

/** Give one of `accessCode`, `apiToken` and `tokens`, or none of them to continue the session in `storage`. */
export interface SignInOptions extends RetrySettings, Omit<LiveClientSettings, "url" | "token"> {
  /** `https://…/graphql` */
  readonly url: string;
  readonly accessCode?: string;
  readonly apiToken?: string;
  /** The `tokens` of an earlier session. */
  readonly tokens?: Tokens;
  /** Keeps the tokens, also after each renewal: `sessionStorage` for one tab, `localStorage` for all. */
  readonly storage?: TokenStorage;
  /** Called once if the server has ended the session. Ask the person to sign in again. */
  readonly onSignedOut?: () => void;
  /** Replaces the global `fetch` for queries and mutations, for example to measure them. */
  readonly fetch?: typeof fetch;
}

/** The text of an operation, or a parsed document. A `TypedDocumentNode` of a code generator gives the types. */
export type Operation<Data, Variables> = string | (DocumentNode & { __apiType?: (variables: Variables) => Data });

/** An `Operation`, or the `String` object that a code generator makes with `documentMode: "string"`. */
export type AnyOperation<Data = unknown, Variables = never> =
  Operation<Data, Variables> | (InstanceType<StringConstructor> & TypedDocument<Data, Variables>);

/** The options of `resume` without the transport. A generated document gives the types of the events and the variables. */
export interface SessionResumeOptions<Data, Variables, Cursor extends After = string> extends Omit<
  ResumeOptions<Data, string, Cursor>,
  "subscribe" | "query" | "variables"
> {
  // The second type fits if a call gives only `Data` as a type argument, so that `Variables` is not inferred.
  readonly query: AnyOperation<Data, Variables> | AnyOperation<Data>;
  /** All variables except `after`. */
  readonly variables?: [Variables] extends [never] ? AnyVariables : Omit<Variables, "after">;
}

type AnyVariables = Readonly<Record<string, unknown>>;

/** The type of a method, unlike that of a function, also accepts a replacement that takes only strings. */
interface SessionTransport {
  subscribe(...args: Parameters<Subscribe<AnyOperation>>): ReturnType<Subscribe<AnyOperation>>;
}

const SIGN_IN = `mutation SignIn($input: SignInInput!) {
  signIn(input: $input) {
    ... on SignInSuccess { accessToken refreshToken }
    ... on DomainError { code message }
    ... on TooManyAttempts { retryAfterSeconds }
  }
}`;

/**
 * Returns a session that renews its tokens, repeats requests and resumes subscriptions. Throws a `RequestError` with the code
 * `ACCESS_CODE_REJECTED` or `TOO_MANY_ATTEMPTS`, or `SIGNED_OUT` if there is no stored session. Tokens are not checked until
 * they are used.
 */
export async function signIn(options: SignInOptions): Promise<Session> {
  const { accessCode, apiToken, tokens, storage } = options;
  if ([accessCode, apiToken, tokens].filter((one) => one !== undefined).length > 1)
    throw new TypeError("Give only one of accessCode, apiToken and tokens.");
  const url = addressOf(options.url);
  let given = apiToken === undefined ? tokens : { accessToken: apiToken };
  if (accessCode !== undefined) given = await exchangeCode(url, accessCode, options);
  const { fetch, onSignedOut } = options;
  const kept = new SessionTokens({ url, key: `rotunda.tokens ${url}`, storage, fetch, onSignedOut });
  if (given && accessCode !== undefined) kept.storeNew(given);
  else if (given) kept.store(given);
  if (kept.current) return new Session(url, kept, options);
  kept.close();
  const names = Object.entries(options).flatMap(([name, value]) => (value === undefined ? [] : [name]));
  const cause = `signIn got neither, only: ${names.join(", ")}.`;
  throw new RequestError(
    "SIGNED_OUT",
    `There is no stored session. Sign in with an accessCode or an apiToken. ${cause}`,
  );
}

/** A signed-in person or program. `signIn` creates it. */
export class Session {
  /**
   * The graphql-ws client for all subscriptions. It connects at the first one, over a WebSocket or server-sent events. Its
   * subscriptions outlast lost connections and expired tokens, and its live queries also `UNAVAILABLE`.
   */
  readonly sockets: Client;
  /** The transport for `followState` and `iterate`. */
  readonly subscribe: SessionTransport["subscribe"];
  private readonly requests = new Set<AbortController>();
  private isClosed = false;

  constructor(
    readonly url: string,
    private readonly kept: SessionTokens,
    private readonly options: SignInOptions,
  ) {
    const token = (rejected: boolean): Promise<string | null> => this.token(rejected || kept.hasExpired);
    this.sockets = createLiveClient(createClient, { ...options, url: url.replace(/^http/, "ws"), token });
    keepSubscribed(this.sockets, options.backoff);
    const subscribe = overGraphqlWs(this.sockets);
    this.subscribe = (payload, sink) => subscribe({ ...payload, query: textOf(payload.query) }, sink);
  }

  /** Null after the session has ended. They change with each renewal. */
  get tokens(): Tokens | null {
    return this.kept.current;
  }

  /** Returns the access token, or null after the session has ended. With `true`, it gets a new one first. */
  readonly token = async (renew = false): Promise<string | null> => (this.isClosed ? null : this.kept.token(renew));

  /**
   * Like `fetch`, with the access token: for Apollo Client, urql, and files such as `Slides.path`. If there is no response or
   * the server is unavailable, it repeats queries, and mutations that have an `idempotencyKey` (see also `repeatSafeMutations`).
   */
  readonly fetch = async (input: string | URL | Request, init: RequestInit = {}): Promise<Response> => {
    if (this.isClosed) throw new RequestError("SIGNED_OUT", "The session is closed.");
    const api = new URL(this.url);
    const target = new URL(input instanceof Request ? input.url : input, api);
    if (target.origin !== api.origin) throw new TypeError(`The session sends its token only to ${api.origin}.`);
    if (input instanceof Request) return this.kept.fetch(input, init);
    if (target.pathname !== api.pathname) return this.kept.fetch(target, init);
    const request = new AbortController();
    this.requests.add(request);
    return sendWithRetries(
      (signal) => this.kept.fetch(target, { ...init, signal }),
      () => isRepeatable(init, this.options),
      this.options,
      init.signal ? [request.signal, init.signal] : [request.signal],
    ).finally(() => this.requests.delete(request));
  };

  /** Sends a query or mutation and returns its data, which includes domain errors. Throws a `RequestError` for other errors. */
  async request<Data, Variables = object>(
    operation: AnyOperation<Data, Variables>,
    variables?: Variables,
  ): Promise<Data> {
    return dataOf(this.url, this.fetch(this.url, post(textOf(operation), variables)));
  }

  /** `resume` over the connection of this session. */
  resume<Data, Variables = AnyVariables>(options: SessionResumeOptions<Data, Variables>): Live {
    return resume<Data, AnyOperation>({ ...options, subscribe: this.subscribe });
  }

  /** `resumeConference` over the connection of this session. */
  resumeConference<Data, Variables = AnyVariables>(
    options: SessionResumeOptions<Data, Variables, readonly string[]>,
  ): Live<readonly string[]> {
    return resumeConference<Data, AnyOperation>({ ...options, subscribe: this.subscribe });
  }

  /** Forgets the tokens and closes the session. If the server can be reached, it ends the session there too. */
  async signOut(): Promise<void> {
    const tokens = this.kept.current;
    // First, because the next person may already use the computer while the server does not answer.
    this.kept.clear();
    this.close();
    if (!tokens?.refreshToken) return;
    const leaving = new SessionTokens({ url: this.url, key: "rotunda.sign-out", fetch: this.options.fetch });
    leaving.store(tokens);
    const request = { ...post("mutation SignOut { signOut { signedOut } }"), signal: AbortSignal.timeout(10_000) };
    await leaving.fetch(this.url, request).catch(() => undefined);
  }

  /** Ends all requests and subscriptions, so that a program can exit. The tokens stay valid and stored. */
  close(): void {
    this.isClosed = true;
    for (const request of this.requests) request.abort(new RequestError("SIGNED_OUT", "The session is closed."));
    this.kept.close();
    // It rejects if a connection that is being opened fails.
    Promise.resolve(this.sockets.dispose()).catch(() => undefined);
  }
}

/** A request has failed. */
export class RequestError extends Error {
  override readonly name = "RequestError";

  constructor(
    /** A code of the server (docs/reference/errors.md), `SIGNED_OUT`, or `NO_RESPONSE`: then a mutation may or may not have run. */
    readonly code: string,
    message: string,
    /** The GraphQL errors. Their `extensions` have the details, such as `retryAfterSeconds`. */
    readonly errors: readonly GraphQLErrorLike[] = [],
    options?: ErrorOptions,
  ) {
    super(message, options);
  }
}

function textOf(operation: AnyOperation): string {
  return typeof operation === "string" || operation instanceof String ? operation.toString() : print(operation);
}

function addressOf(url: string): string {
  try {
    const address = new URL(url, (globalThis as { location?: { href: string } }).location?.href);
    if (/^https?:$/.test(address.protocol)) return address.href;
  } catch {
    // The error below says what is expected.
  }
  throw new TypeError(`The url must look like https://rotunda.example/graphql, but it is "${url}".`);
}

/** Repeating this request is safe: at worst it leaves a session that nobody uses. */
async function exchangeCode(url: string, accessCode: string, options: SignInOptions): Promise<Tokens> {
  const request = post(SIGN_IN, { input: { accessCode: accessCode.trim() } });
  const send = (signal: AbortSignal): Promise<Response> => (options.fetch ?? fetch)(url, { ...request, signal });
  const response = sendWithRetries(send, () => true, options, []);
  const { signIn: result } = await dataOf<{ signIn: Tokens | { code: string; message: string } }>(url, response);
  if ("accessToken" in result) return result;
  const { message, ...extensions } = result;
  throw new RequestError(result.code, message, [{ message, extensions }]);
}

function post(query: string, variables?: unknown): RequestInit {
  return {
    method: "POST",
    headers: { "content-type": "application/json" },
    body: JSON.stringify({ query, variables }),
  };
}

async function dataOf<Data>(url: string, sending: Promise<Response>): Promise<Data> {
  const response = await sending.catch((cause: unknown) => {
    if (cause instanceof RequestError) throw cause;
    const hint = "location" in globalThis ? ", and does its ALLOWED_ORIGINS list this page" : "";
    const message = `${url} does not respond; does a server run there${hint}?${addressHint(url)}`;
    throw new RequestError("NO_RESPONSE", message, [], { cause });
  });
  const result: unknown = await response.json().catch(() => null);
  const { data, errors } = (isObject(result) ? result : {}) as { data?: Data; errors?: GraphQLErrorLike[] };
  const [first] = Array.isArray(errors) ? errors : [];
  const code = first?.extensions?.["code"];
  const noApi = (): string => `There is no GraphQL API at ${url} (HTTP ${response.status}).${addressHint(url)}`;
  // The start page redirects to the API, which then refuses a request that has lost its body.
  const isAstray = (response.status === 404 || (response.redirected && code === "BAD_REQUEST")) && addressHint(url);
  if (first)
    throw new RequestError(typeof code === "string" ? code : "ERROR", isAstray ? noApi() : first.message, errors);
  if (!data) throw new RequestError("NO_RESPONSE", noApi());
  return data;
}
