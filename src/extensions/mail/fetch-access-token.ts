import { z } from "zod";
import type { OAuthSettings } from "./mail-settings.rules.js";

const TIMEOUT_MS = 20_000;
const Granted = z.object({ access_token: z.string().min(1) });
/** Only the code: the description can quote a secret. */
const Refused = z.object({ error: z.string().regex(/^[a-z_]{1,40}$/) });

/** Gets a token for XOAUTH2, with the refresh token or else with the client's own credentials. Throws `TokenError`. */
export async function fetchAccessToken(settings: OAuthSettings): Promise<string> {
  const { tokenUrl, clientId, clientSecret, refreshToken, scope } = settings;
  const body = new URLSearchParams({
    grant_type: refreshToken ? "refresh_token" : "client_credentials",
    client_id: clientId,
    client_secret: clientSecret,
    ...(refreshToken && { refresh_token: refreshToken }),
    ...(scope && { scope }),
  });
  const signal = AbortSignal.timeout(TIMEOUT_MS);
  // A redirect would pass the secrets on.
  const response = await fetch(tokenUrl, { method: "POST", body, redirect: "manual", signal }).catch(() => null);
  if (!response) throw new TokenError("no response");
  const answer: unknown = await response.json().catch(() => null);
  const token = Granted.safeParse(answer).data?.access_token;
  if (response.ok && token) return token;
  throw new TokenError(Refused.safeParse(answer).data?.error ?? `HTTP ${response.status}`);
}

export class TokenError extends Error {
  constructor(readonly tokenProblem: string) {
    super(`The token endpoint gives no token (${tokenProblem}).`);
  }
}
