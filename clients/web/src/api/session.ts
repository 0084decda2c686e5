import { WebSignIn, WebSignOut, WebRefreshSession } from "./generated/sign-in.js";
import { Drafts } from "./drafts.js";
import type { Text } from "./text.js";
import { tryToStore } from "./try-to-store.js";

/** The result of signing in: "SIGNED_IN", or the error code of the API. */
export type SignInResult = "SIGNED_IN" | { readonly code: string; readonly retryAfterSeconds?: number };

interface Tokens {
  readonly accessToken: string;
  readonly refreshToken: string;
}

/** An access code that was issued to the user. */
export interface NewCode {
  readonly issuedAt: string;
  /** Null if a command on the server issued it. */
  readonly issuedBy: string | null;
  /** The email address or subject, if it is a link for single sign-on. */
  readonly identity: string | null;
}

const STORAGE_KEY = "rotunda.tokens";
const NEW_CODES_KEY = "rotunda.new-codes";
export const API = "/graphql";
/** How long requests for tokens wait for a response, in milliseconds. All other requests of the page may wait for them. */
const TIMEOUT = 10_000;

/**
 * The sign-in of this browser tab. The tokens are in sessionStorage, so that two tabs can be signed in as different
 * people, for example a chair and a hall screen. A duplicated tab starts with the same refresh token, which expires when
 * a newer one is used, so tabs send each other the new tokens.
 */
export class Session {
  private tokens: Tokens | null;
  /** Access codes that were issued to the user since the last sign-in. Empty once the user has seen them. */
  newCodes: readonly NewCode[];
  private refreshing: Promise<string | null> | null = null;
  private readonly otherTabs = openChannel();
  private readonly listeners = new Set<() => void>();
  readonly drafts: Drafts;

  constructor(
    private readonly storage: Storage = sessionStorage,
    lasting: Storage = localStorage,
  ) {
    this.drafts = new Drafts(storage, lasting);
    this.tokens = read<Tokens>(storage, STORAGE_KEY);
    this.newCodes = read<NewCode[]>(storage, NEW_CODES_KEY) ?? [];
    this.otherTabs?.addEventListener("message", ({ data }: MessageEvent<{ spent: string; tokens: Tokens }>) => {
      if (this.tokens?.refreshToken === data.spent) this.store(data.tokens);
    });
  }

  get isSignedIn(): boolean {
    return this.tokens !== null;
  }

  /** Calls the listener after each sign-in and sign-out. Returns a function that removes it. */
  onChange(listener: () => void): () => void {
    this.listeners.add(listener);
    return () => this.listeners.delete(listener);
  }

  async signIn(accessCode: string): Promise<SignInResult> {
    const { signIn } = await post(WebSignIn, { accessCode: accessCode.trim() });
    if ("accessToken" in signIn) {
      this.drafts.open(signIn.viewer.id);
      this.store(signIn);
      this.showNewCodes(signIn.newAccessCodes);
      return "SIGNED_IN";
    }
    return signIn;
  }

  /** Forgets the new access codes after the user has seen them. */
  hideNewCodes(): void {
    this.showNewCodes([]);
  }

  /**
   * Returns the access token for a connection, or null if the user is signed out. If the last token was rejected, gets
   * a new one first.
   */
  readonly token = async (rejected: boolean): Promise<string | null> =>
    rejected ? this.refresh() : (this.tokens?.accessToken ?? null);

  /** Like `fetch`, with the access token. After a 401 response, tries once more with a new token. */
  readonly fetch = async (input: RequestInfo | URL, init: RequestInit = {}): Promise<Response> => {
    const send = (token: string | null): Promise<Response> => {
      const headers = new Headers(init.headers);
      if (token) headers.set("authorization", `Bearer ${token}`);
      return fetch(input, { ...init, headers });
    };
    const response = await send(this.tokens?.accessToken ?? null);
    if (response.status !== 401) return response;
    const token = await this.refresh();
    return token === null ? response : send(token);
  };

  /** Signs out here and, if the server can be reached, also there. */
  async signOut(): Promise<void> {
    // Before the request, because the next person may already use the computer while the server does not answer.
    this.drafts.clear();
    const body = JSON.stringify({ query: WebSignOut });
    const headers = { "content-type": "application/json" };
    const signal = AbortSignal.timeout(TIMEOUT);
    await this.fetch(API, { method: "POST", headers, body, signal }).catch(() => undefined);
    this.clear();
  }

  /**
   * Gets new tokens. Simultaneous calls share one request, also across duplicated tabs. Throws if there is no response;
   * the next call then repeats the request, because the server accepts the same refresh token again.
   */
  private refresh(): Promise<string | null> {
    const spent = this.tokens?.refreshToken;
    if (spent === undefined) return Promise.resolve(null);
    this.refreshing ??= withLock(() => this.exchange(spent)).finally(() => (this.refreshing = null));
    return this.refreshing;
  }

  private async exchange(spent: string): Promise<string | null> {
    if (this.tokens && this.tokens.refreshToken !== spent) return this.tokens.accessToken; // another tab has already refreshed it
    // With the expired token, the request does not wait with those of everybody at this address who is not signed in.
    const expired = { "x-expired-token": this.tokens?.accessToken ?? "" };
    const { refreshSession } = await post(WebRefreshSession, { refreshToken: spent }, expired);
    // If the user has signed out or changed during the request, the response must not bring the old sign-in back.
    if (this.tokens?.refreshToken !== spent) return this.tokens?.accessToken ?? null;
    if ("accessToken" in refreshSession) {
      this.store(refreshSession);
      this.otherTabs?.postMessage({ spent, tokens: this.tokens });
      return refreshSession.accessToken;
    }
    this.clear();
    return null;
  }

  private store({ accessToken, refreshToken }: Tokens): void {
    this.tokens = { accessToken, refreshToken };
    tryToStore(this.storage, STORAGE_KEY, JSON.stringify(this.tokens));
  }

  /** Signs out in this tab only; does not tell the server. Keeps the drafts, in case the same person signs in again. */
  clear(): void {
    this.tokens = null;
    this.storage.removeItem(STORAGE_KEY);
    this.showNewCodes([]);
  }

  private showNewCodes(codes: readonly NewCode[]): void {
    this.newCodes = codes;
    tryToStore(this.storage, NEW_CODES_KEY, JSON.stringify(codes));
    this.notify();
  }

  private notify(): void {
    for (const listener of this.listeners) listener();
  }
}

/** Returns null if nothing is stored or if it cannot be read. */
function read<Value>(storage: Storage, key: string): Value | null {
  try {
    return JSON.parse(storage.getItem(key) ?? "null") as Value | null;
  } catch {
    return null;
  }
}

/** Returns null if the browser has no BroadcastChannel or blocks it. Then a duplicated tab has to sign in again. */
function openChannel(): BroadcastChannel | null {
  try {
    return new BroadcastChannel(STORAGE_KEY);
  } catch {
    return null;
  }
}

/** Browsers have no locks over plain HTTP, and refuse them if storage is blocked. Then the work runs without one. */
async function withLock<T>(work: () => Promise<T>): Promise<T> {
  let started: Promise<T> | undefined;
  try {
    return await navigator.locks.request(STORAGE_KEY, () => (started = work()));
  } catch {
    return started ?? work();
  }
}

async function post<Data, Input>(
  query: Text<Data, { input: Input }>,
  input: Input,
  more?: Record<string, string>,
): Promise<Data> {
  const body = JSON.stringify({ query, variables: { input } });
  const headers = { "content-type": "application/json", ...more };
  const response = await fetch(API, { method: "POST", headers, body, signal: AbortSignal.timeout(TIMEOUT) });
  const { data } = (await response.json()) as { data?: Data | null };
  if (!data) throw new Error("The server returned no data.");
  return data;
}
