import { openChannel } from "./broadcast.js";

export interface Tokens {
  readonly accessToken: string;
  /** An API token has none. */
  readonly refreshToken?: string;
}

/** `sessionStorage`, `localStorage`, or anything with the same three methods. */
export interface TokenStorage {
  getItem(key: string): string | null;
  setItem(key: string, value: string): void;
  removeItem(key: string): void;
}

export interface TokenSettings {
  readonly url: string;
  /** The name in the storage, and of the lock and the channel that tabs share. */
  readonly key: string;
  readonly storage?: TokenStorage | undefined;
  readonly fetch?: typeof fetch | undefined;
  /** Called when the server has refused to renew the tokens. */
  readonly onSignedOut?: (() => void) | undefined;
}

const REFRESH = `mutation RefreshSession($input: RefreshSessionInput!) {
  refreshSession(input: $input) { ... on RefreshSessionSuccess { accessToken refreshToken } }
}`;
/** How long a renewal waits for its response, in milliseconds. All other requests may wait for it. */
const TIMEOUT = 10_000;

/**
 * Keeps the tokens of a session and renews them. Tabs with the same stored session start with the same refresh token, which
 * expires when a newer one is used, so they send each other the new tokens.
 */
export class SessionTokens {
  /** Null after the session has ended. */
  current: Tokens | null;
  private renewal: Promise<string | null> | null = null;
  /** How far the clock of this device is ahead of the server's, in milliseconds. Each new token tells. */
  private clockAhead = 0;
  private readonly otherTabs: ReturnType<typeof openChannel>;

  constructor(private readonly settings: TokenSettings) {
    this.current = this.stored();
    // Without a channel, a second tab has to sign in again.
    this.otherTabs = settings.storage ? openChannel(settings.key) : null;
    this.otherTabs?.addEventListener("message", (event) => {
      const { spent, tokens } = (event as unknown as { data: { spent: string; tokens: Tokens } }).data;
      if (this.current?.refreshToken === spent) this.storeNew(tokens, this.ownsStorage());
    });
  }

  /**
   * An estimate. A wrong clock can make a stored token look expired, but never one that has just been issued, so it costs at
   * most one renewal.
   */
  get hasExpired(): boolean {
    const times = this.current?.refreshToken ? timesOf(this.current.accessToken) : null;
    return times !== null && Date.now() - this.clockAhead >= times.expiresAt;
  }

  /** Returns the access token, or null if the session has ended. If the last one was rejected, gets a new one first. */
  readonly token = async (rejected: boolean): Promise<string | null> =>
    rejected ? this.renew() : (this.current?.accessToken ?? null);

  /** Like `fetch`, with the access token. After status 401, tries once more with a new token. */
  readonly fetch = async (input: string | URL | Request, init: RequestInit = {}): Promise<Response> => {
    const send = (token: string | undefined): Promise<Response> => {
      const isRequest = input instanceof Request;
      const headers = new Headers(init.headers ?? (isRequest ? input.headers : {}));
      if (token) headers.set("authorization", `Bearer ${token}`);
      return (this.settings.fetch ?? fetch)(isRequest ? input.clone() : input, { ...init, headers });
    };
    const sent = this.current?.accessToken;
    const response = await send(sent);
    if (response.status !== 401) return response;
    // A late response must not renew the tokens that another request has just got.
    const token = await this.token(sent === this.current?.accessToken);
    return token === null ? response : send(token);
  };

  /** Without `isSaved`, the tokens are kept only in memory. */
  store({ accessToken, refreshToken }: Tokens, isSaved = true): void {
    this.current = { accessToken, ...(refreshToken && { refreshToken }) };
    try {
      if (isSaved) this.settings.storage?.setItem(this.settings.key, JSON.stringify(this.current));
    } catch {
      // The storage is full. The session goes on in memory.
    }
  }

  /** Like `store`, for tokens that the server has just issued. */
  storeNew(tokens: Tokens, isSaved = true): void {
    const times = timesOf(tokens.accessToken);
    if (times) this.clockAhead = Date.now() - times.issuedAt;
    this.store(tokens, isSaved);
  }

  /** Forgets the tokens; does not tell the server. */
  clear(): void {
    if (this.ownsStorage()) this.settings.storage?.removeItem(this.settings.key);
    this.current = null;
  }

  /** Stops listening to other tabs. */
  close(): void {
    this.otherTabs?.close();
  }

  /**
   * Simultaneous calls share one request, also across tabs. Throws if there is no response; the next call then repeats the
   * request, because the server accepts the same refresh token again.
   */
  private async renew(): Promise<string | null> {
    if (!this.current) return null;
    const { accessToken, refreshToken } = this.current;
    if (!refreshToken) return this.end();
    const exchange = (): Promise<string | null> => this.exchange(accessToken, refreshToken);
    return (this.renewal ??= withLock(this.settings.key, exchange).finally(() => (this.renewal = null)));
  }

  private async exchange(expired: string, spent: string): Promise<string | null> {
    const isReplaced = (): boolean => this.current?.refreshToken !== spent;
    if (isReplaced()) return this.token(false); // another tab has renewed them
    const response = await (this.settings.fetch ?? fetch)(this.settings.url, {
      method: "POST",
      // With the expired token, the request does not wait with those of everybody at this address who is not signed in.
      headers: { "content-type": "application/json", "x-expired-token": expired },
      body: JSON.stringify({ query: REFRESH, variables: { input: { refreshToken: spent } } }),
      signal: AbortSignal.timeout(TIMEOUT),
    });
    const { data } = (await response.json()) as { data?: { refreshSession: Tokens | object } | null };
    if (!data) throw new Error("The server cannot renew the session now.");
    // If the person has signed out or changed during the request, the response must not bring the old session back.
    if (isReplaced()) return this.token(false);
    if (!("accessToken" in data.refreshSession)) return this.end();
    this.storeNew(data.refreshSession, this.ownsStorage());
    try {
      this.otherTabs?.postMessage({ spent, tokens: this.current });
    } catch {
      // The channel is closed.
    }
    return data.refreshSession.accessToken;
  }

  private end(): null {
    this.clear();
    this.settings.onSignedOut?.();
    return null;
  }

  /** False if somebody else has signed in with the same storage since. They must not return to this session after a reload. */
  private ownsStorage(): boolean {
    const stored = this.stored();
    return stored === null || stored.accessToken === this.current?.accessToken;
  }

  /** Returns null if nothing is stored or if it cannot be read. */
  private stored(): Tokens | null {
    try {
      const tokens = JSON.parse(this.settings.storage?.getItem(this.settings.key) ?? "null") as Tokens | null;
      return typeof tokens?.accessToken === "string" ? tokens : null;
    } catch {
      return null;
    }
  }
}

/** The times in an access token, in milliseconds by the server's clock; null if it is no JWT. */
function timesOf(accessToken: string): { issuedAt: number; expiresAt: number } | null {
  try {
    const claims = atob(accessToken.split(".")[1]!.replace(/-/g, "+").replace(/_/g, "/"));
    const { iat, exp } = JSON.parse(claims) as { iat: number; exp: number };
    return exp > iat ? { issuedAt: iat * 1_000, expiresAt: exp * 1_000 } : null;
  } catch {
    return null;
  }
}

interface WithLocks {
  readonly navigator: { readonly locks: { request<T>(name: string, work: () => Promise<T>): Promise<T> } };
}

/** Browsers have no locks over plain HTTP, and refuse them if storage is blocked. */
async function withLock<T>(name: string, work: () => Promise<T>): Promise<T> {
  let started: Promise<T> | undefined;
  try {
    return await (globalThis as unknown as WithLocks).navigator.locks.request(name, () => (started = work()));
  } catch {
    return started ?? work();
  }
}
