import { RESPONSE_KEY, RETURN_PATH_KEY } from "./provider-response.js";
import { tryToStore } from "./try-to-store.js";

/** The person whom the provider has confirmed, and the participations that are linked to this person. */
export interface Identity {
  readonly subject: string;
  readonly email: string | null;
  readonly participations: readonly {
    readonly conferenceTitle: string;
    readonly displayName: string;
    /** Works once. */
    readonly accessCode: string;
  }[];
}

/** The sign-in was cancelled, has expired or began in another tab. Other errors mean that there was no usable response. */
export class SignOnRejected extends Error {}

/** The browser cannot keep the secret while it visits the provider. */
export class StorageBlocked extends Error {}

const SECRET_KEY = "rotunda.sso-secret";
/** The server may have to wait for the provider several times. */
const TIMEOUT_MS = 30_000;

/** Sends the browser to the provider. Only this tab has the secret that is needed to finish. */
export async function startSignOn(): Promise<void> {
  const { authorizationUrl, secret } = await post<{ authorizationUrl: string; secret: string }>("start", {});
  tryToStore(sessionStorage, SECRET_KEY, secret);
  tryToStore(sessionStorage, RETURN_PATH_KEY, location.pathname + location.search);
  // A storage in memory (blocked-storage.ts) would lose the secret on the way to the provider.
  if (!(sessionStorage instanceof Storage) || sessionStorage.getItem(SECRET_KEY) !== secret) throw new StorageBlocked();
  location.assign(authorizationUrl);
}

/** Returns null unless the provider has just sent the browser back: see `takeProviderResponse`. */
export async function finishSignOn(): Promise<Identity | null> {
  const query = sessionStorage.getItem(RESPONSE_KEY);
  if (query === null) return null;
  const secret = sessionStorage.getItem(SECRET_KEY);
  for (const key of [RESPONSE_KEY, SECRET_KEY, RETURN_PATH_KEY]) sessionStorage.removeItem(key);
  if (secret === null) throw new SignOnRejected();
  return post<Identity>("finish", { secret, query });
}

async function post<Result>(step: string, body: object): Promise<Result> {
  const response = await fetch(`/single-sign-on/${step}`, {
    method: "POST",
    headers: { "content-type": "application/json" },
    body: JSON.stringify(body),
    signal: AbortSignal.timeout(TIMEOUT_MS),
  });
  if (response.status === 401) throw new SignOnRejected();
  if (!response.ok) throw new Error(`The server responded with ${response.status}.`);
  return (await response.json()) as Result;
}
