import { hash } from "node:crypto";
import { errors, jwtVerify, SignJWT } from "jose";
import { isUuid } from "../kernel/ids.js";
import type { Keys } from "./keys.js";

/** The content of an access token. The server also checks at each request that the session has not ended. */
export interface TokenClaims {
  readonly accountId: string;
  readonly sessionId: string;
  /** The id of the refresh token that the client exchanged for this token; null after a sign-in. */
  readonly exchangedTokenId: string | null;
  readonly expiresAt: Date;
}

export const ACCESS_TOKEN_SECONDS = 600;
const ISSUER = "rotunda";
const AUDIENCE = "rotunda-api";
const TYPE = "at+jwt";
const TOLERANCE_SECONDS = 5;
/** How long a session lasts at most. */
const SESSION_SECONDS = 12 * 3_600;
/** How many verified tokens are cached. Verifying a signature takes a fifth of the time of a cheap request. */
const MAX_VERIFIED = 5_000;

/**
 * Signs and verifies access tokens: JWT, EdDSA, ten minutes. Their times are those of the database. By its own clock, a server
 * whose clock is ahead would reject all tokens of the other servers.
 */
export class AccessTokens {
  /** By hash, so that the tokens themselves are not kept in memory. */
  private readonly verified = new Map<string, TokenClaims>();

  constructor(private readonly keys: Keys) {}

  async issue(
    accountId: string,
    sessionId: string,
    exchangedTokenId: string | null,
    now: Date,
  ): Promise<{ token: string; expiresAt: Date }> {
    const issued = Math.floor(now.getTime() / 1000);
    const token = await new SignJWT({ sid: sessionId, ...(exchangedTokenId && { rti: exchangedTokenId }) })
      .setProtectedHeader({ alg: "EdDSA", typ: TYPE })
      .setSubject(accountId)
      .setIssuer(ISSUER)
      .setAudience(AUDIENCE)
      .setIssuedAt(issued)
      .setExpirationTime(issued + ACCESS_TOKEN_SECONDS)
      .sign(this.keys.signing);
    return { token, expiresAt: new Date((issued + ACCESS_TOKEN_SECONDS) * 1000) };
  }

  /**
   * Returns the claims of a token that this server or another one has issued; null for any other text. Usually the same object
   * for the same token. The token may have expired (see `hasExpired`), though not longer ago than a session lasts.
   */
  async verifyIssuer(token: string): Promise<TokenClaims | null> {
    if (token.length > 2_000) return null;
    const digest = hash("sha256", token, "base64");
    const known = this.verified.get(digest);
    if (known) return known;
    const claims = await this.verifySignature(token);
    if (!claims) return null;
    if (this.verified.size >= MAX_VERIFIED) this.verified.delete(this.verified.keys().next().value!);
    this.verified.set(digest, claims);
    return claims;
  }

  private async verifySignature(token: string): Promise<TokenClaims | null> {
    try {
      const { payload } = await jwtVerify(token, this.keys.verifying, {
        algorithms: ["EdDSA"],
        issuer: ISSUER,
        audience: AUDIENCE,
        typ: TYPE,
        requiredClaims: ["sub", "sid", "exp", "iat"],
        clockTolerance: SESSION_SECONDS,
      });
      if (typeof payload.sub !== "string" || typeof payload["sid"] !== "string" || typeof payload.exp !== "number")
        return null;
      if (!isUuid(payload.sub) || !isUuid(payload["sid"])) return null;
      return {
        accountId: payload.sub,
        sessionId: payload["sid"],
        exchangedTokenId: typeof payload["rti"] === "string" ? payload["rti"] : null,
        expiresAt: new Date(payload.exp * 1000),
      };
    } catch (error) {
      if (error instanceof errors.JOSEError || error instanceof TypeError) return null;
      throw error;
    }
  }
}

/** `now` is the time of the database. */
export function hasExpired({ expiresAt }: TokenClaims, now: Date): boolean {
  return expiresAt.getTime() + TOLERANCE_SECONDS * 1_000 <= now.getTime();
}

/**
 * Returns the token of an `Authorization: Bearer …` header; null without a header; undefined if the header is
 * malformed.
 */
export function bearerToken(value: unknown): string | null | undefined {
  if (value === undefined || value === null || value === "") return null;
  if (typeof value !== "string") return undefined;
  return /^Bearer +([A-Za-z0-9._~+/-]+=*)$/i.exec(value)?.[1];
}
