import { SessionTokens } from "../../../sdk/session-tokens.js";
import { WebSignIn, WebSignOut, WebSignOutStarter, type Text } from "./generated/sign-in.js";
import type { WebSignInMutation } from "./generated/types.js";
import { Drafts } from "./drafts.js";
import { newSecret } from "./idempotency-key.js";
import { tryToStore } from "./try-to-store.js";

/** The result of signing in: "SIGNED_IN", or the error code of the API. */
export type SignInResult = "SIGNED_IN" | { readonly code: string; readonly retryAfterSeconds?: number };

/** An access code that was issued to the user. */
export interface NewCode {
  readonly isForBadge: boolean;
  readonly issuedAt: string;
  /** Null if a command on the server issued it. */
  readonly issuedBy: string | null;
  /** The email address or subject, if it is a link for single sign-on. */
  readonly identity: string | null;
  readonly isForMail: boolean;
}

type SignedIn = Omit<Extract<WebSignInMutation["signIn"], { accessToken: string }>, "__typename">;

const STORAGE_KEY = "rotunda.tokens";
const NEW_CODES_KEY = "rotunda.new-codes";
/** In localStorage: the secrets with which this browser has asked to join. */
export const JOINED_KEY = "rotunda.joined";
/** In localStorage: the secret with which this browser has started round tables. Empty after a sign-out. */
export const STARTED_KEY = "rotunda.started";
/** In sessionStorage: set in a tab that has shown a hall screen. */
export const HALL_KEY = "rotunda.hall";
export const API = "/graphql";
/** How long signing in and out wait for a response, in milliseconds. */
const TIMEOUT = 10_000;

/**
 * The sign-in of this browser tab. The tokens are in sessionStorage, so that two tabs can be signed in as different
 * people, for example a chair and a hall screen.
 */
export class Session {
  private readonly tokens: SessionTokens;
  /** Returns the access token for a connection, or null if the user is signed out. */
  readonly token: SessionTokens["token"];
  /** Like `fetch`, with the access token. It repeats no failed request, because a vote must not arrive long after its click. */
  readonly fetch: SessionTokens["fetch"];
  /** Other access codes that were issued to the user since the last sign-in. Empty once the user has seen them. */
  newCodes: readonly NewCode[];
  /** How often this tab has become somebody else without signing out. Nothing that was loaded before may stay. */
  switchCount = 0;
  /** After the server has ended the sign-in: one of its refresh tokens, for which the server tells why. */
  endedToken: string | undefined;
  private firstToken: string | undefined;
  private readonly listeners = new Set<() => void>();
  readonly drafts: Drafts;

  constructor(
    private readonly storage: Storage = sessionStorage,
    private readonly lasting: Storage = localStorage,
  ) {
    this.drafts = new Drafts(storage, lasting);
    this.tokens = new SessionTokens({
      url: API,
      key: STORAGE_KEY,
      storage,
      onSignedOut: () => this.clear(this.firstToken),
    });
    this.firstToken = this.tokens.current?.refreshToken;
    this.token = this.tokens.token;
    this.fetch = this.tokens.fetch;
    this.newCodes = read<NewCode[]>(storage, NEW_CODES_KEY) ?? [];
  }

  get isSignedIn(): boolean {
    return this.tokens.current !== null;
  }

  /** What signing out makes this browser forget. Its owner has no code to come back with. */
  get remembered(): "starter" | "admission" | null {
    if (this.lasting.getItem(STARTED_KEY)) return "starter";
    return this.lasting.getItem(JOINED_KEY) ? "admission" : null;
  }

  /** Null on a hall screen, which anybody in the room can walk up to. */
  get starterSecret(): string | null {
    const isHall = this.storage.getItem(HALL_KEY) !== null || location.pathname.includes("/hall/");
    return (!isHall && this.lasting.getItem(STARTED_KEY)) || null;
  }

  /** Returns the secret to send with a start. It is stored first, so that a lost response locks nobody out. */
  ensureStarterSecret(): string {
    const secret = this.lasting.getItem(STARTED_KEY) || newSecret();
    tryToStore(this.lasting, STARTED_KEY, secret);
    this.storage.removeItem(HALL_KEY);
    return secret;
  }

  /** Calls the listener after each sign-in and sign-out. Returns a function that removes it. */
  onChange(listener: () => void): () => void {
    this.listeners.add(listener);
    return () => this.listeners.delete(listener);
  }

  /** `idempotencyKey` is for the link of a mail, which works once. */
  async signIn(accessCode: string, idempotencyKey?: string): Promise<SignInResult> {
    const { signIn } = await post(WebSignIn, {
      accessCode: accessCode.trim(),
      ...(idempotencyKey && { idempotencyKey }),
    });
    return "accessToken" in signIn ? this.begin(signIn) : signIn;
  }

  /** Signs in as somebody else. The current sign-in ends only if this succeeds. */
  async switchTo(accessCode: string, startedConferenceId?: string): Promise<SignInResult> {
    const { signIn } = await post(WebSignIn, { accessCode, ...(startedConferenceId && { startedConferenceId }) });
    return "accessToken" in signIn ? this.switchWith(signIn) : signIn;
  }

  /** The same with the tokens of a sign-in that the server has already made. */
  async switchWith(signIn: SignedIn): Promise<"SIGNED_IN"> {
    if (this.isSignedIn) await this.signOutOnServer();
    this.switchCount += 1;
    return this.begin(signIn);
  }

  /** Loads all pages anew, because the user has another delegation now. */
  reopen(): void {
    this.switchCount += 1;
    this.notify();
  }

  /** Forgets the new access codes after the user has seen them. */
  hideNewCodes(): void {
    this.showNewCodes([]);
  }

  /** Signs out here and, if the server can be reached, also there. */
  async signOut(): Promise<void> {
    // Before the request, because the next person may already use the computer while the server does not answer.
    this.drafts.clear();
    this.lasting.removeItem(JOINED_KEY);
    const starterSecret = this.lasting.getItem(STARTED_KEY);
    if (starterSecret) tryToStore(this.lasting, STARTED_KEY, "");
    await this.signOutOnServer(starterSecret);
    this.clear();
  }

  /** Signs out in this tab only; does not tell the server. Keeps the drafts, in case the same person signs in again. */
  clear(endedToken?: string): void {
    this.endedToken = endedToken;
    this.tokens.clear();
    this.showNewCodes([]);
  }

  private begin(signIn: SignedIn): "SIGNED_IN" {
    this.drafts.open(signIn.viewer.id);
    this.tokens.store(signIn);
    this.firstToken = signIn.refreshToken;
    this.showNewCodes(signIn.newAccessCodes.filter(({ isCurrent }) => !isCurrent));
    return "SIGNED_IN";
  }

  private async signOutOnServer(starterSecret: string | null = null): Promise<void> {
    const body = JSON.stringify(
      starterSecret ? { query: WebSignOutStarter, variables: { input: { starterSecret } } } : { query: WebSignOut },
    );
    const headers = { "content-type": "application/json" };
    const signal = AbortSignal.timeout(TIMEOUT);
    await this.fetch(API, { method: "POST", headers, body, signal }).catch(() => undefined);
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

/** Sends a mutation that needs no sign-in. Throws if there is no usable response. */
export function post<Data, Input>(query: Text<Data, { input: Input }>, input: Input): Promise<Data> {
  return send(query, { input });
}

/** The same for any operation that needs no sign-in. */
export async function send<Data, Variables>(
  query: Text<Data, Variables>,
  variables: NoInfer<Variables>,
): Promise<Data> {
  const body = JSON.stringify({ query, variables });
  const headers = { "content-type": "application/json" };
  const response = await fetch(API, { method: "POST", headers, body, signal: AbortSignal.timeout(TIMEOUT) });
  const { data, errors } = (await response.json()) as { data?: Data | null; errors?: unknown };
  // A field that has failed is null, which must not pass for an answer.
  if (!data || errors) throw new Error("The server returned no data.");
  return data;
}
