import { randomBytes } from "node:crypto";
import * as openid from "openid-client";
import type { Keys } from "./keys.js";

export interface ProviderSettings {
  /** In the form of `URL.href`. */
  readonly issuer: string;
  readonly clientId: string;
  readonly clientSecret: string;
  readonly redirectUri: string;
  /** What the sign-in button calls the provider. */
  readonly name: string;
}

/** A person whom the provider has confirmed. */
export interface Identity {
  readonly issuer: string;
  readonly subject: string;
  /** Null unless the provider says that it has verified the address. */
  readonly email: string | null;
}

/** The provider cannot be reached or is not working. The message can be logged. */
export class ProviderUnavailable extends Error {}
/** The provider has refused, or its response does not belong to this attempt. The message can be logged. */
export class ResponseRejected extends Error {}

const TIMEOUT_SECONDS = 5;

/**
 * The authorization code flow of OpenID Connect. State, nonce and PKCE verifier are keyed hashes of a secret that only the
 * client keeps. So only this client can finish its attempt, it can do so on any node, and the server stores nothing.
 */
export class IdentityProvider {
  private discovering: Promise<openid.Configuration> | null = null;

  constructor(
    readonly settings: ProviderSettings,
    private readonly keys: Keys,
  ) {}

  /** Returns where to send the browser, and the secret for `finish`. Throws `ProviderUnavailable`. */
  async start(): Promise<{ authorizationUrl: string; secret: string }> {
    const secret = randomBytes(32).toString("base64url");
    const checks = this.checksFor(secret);
    const url = openid.buildAuthorizationUrl(await this.discover(), {
      redirect_uri: this.settings.redirectUri,
      scope: "openid email",
      // Computers at a conference are shared, and the previous person may still be signed in at the provider.
      prompt: "login",
      state: checks.expectedState,
      nonce: checks.expectedNonce,
      code_challenge: await openid.calculatePKCECodeChallenge(checks.pkceCodeVerifier),
      code_challenge_method: "S256",
    });
    return { authorizationUrl: url.href, secret };
  }

  /**
   * Returns who has signed in. `query` is the query string with which the browser came back. The provider's tokens never leave
   * this method. Throws `ProviderUnavailable` or `ResponseRejected`.
   */
  async finish(secret: string, query: string): Promise<Identity> {
    const configuration = await this.discover();
    const url = new URL(this.settings.redirectUri);
    url.search = query;
    try {
      const tokens = await openid.authorizationCodeGrant(configuration, url, this.checksFor(secret));
      const claims = tokens.claims()!; // an expected nonce makes the ID token mandatory
      const { email, email_verified: isVerified } =
        ("email" in claims && "email_verified" in claims) || !configuration.serverMetadata().userinfo_endpoint
          ? claims
          : await openid.fetchUserInfo(configuration, tokens.access_token, claims.sub);
      return {
        issuer: new URL(claims.iss).href,
        subject: claims.sub,
        email: isVerified === true && typeof email === "string" ? email : null,
      };
    } catch (error) {
      throw isOutage(error) ? new ProviderUnavailable(describe(error)) : new ResponseRejected(describe(error));
    }
  }

  private checksFor(secret: string) {
    const derive = (purpose: string): string => this.keys.hash(purpose, secret).toString("base64url");
    return {
      expectedState: derive("oidc-state"),
      expectedNonce: derive("oidc-nonce"),
      pkceCodeVerifier: derive("oidc-verifier"),
    };
  }

  /**
   * Reads the provider's metadata. Simultaneous calls share one request. Nothing is cached, so that nobody is sent to a provider
   * that is down, and new signing keys work at once.
   */
  private discover(): Promise<openid.Configuration> {
    return (this.discovering ??= discoverProvider(this.settings).finally(() => (this.discovering = null)));
  }
}

/** Asks the provider for its configuration. Throws `ProviderUnavailable`. */
export function discoverProvider({ issuer, clientId, clientSecret }: ProviderSettings): Promise<openid.Configuration> {
  // The configuration allows HTTP only for a provider on this machine.
  const execute = [
    openid.enableNonRepudiationChecks,
    ...(issuer.startsWith("http:") ? [openid.allowInsecureRequests] : []),
  ];
  return openid
    .discovery(new URL(issuer), clientId, undefined, authenticateWith(clientSecret), {
      execute,
      timeout: TIMEOUT_SECONDS,
    })
    .catch((error: unknown) => Promise.reject(new ProviderUnavailable(describe(error))));
}

/** Sends the client secret with HTTP Basic, the default of the standard, unless the provider does not support this. */
function authenticateWith(clientSecret: string): openid.ClientAuth {
  return (server, ...request) => {
    const hasBasic = server.token_endpoint_auth_methods_supported?.includes("client_secret_basic") ?? true;
    return (hasBasic ? openid.ClientSecretBasic : openid.ClientSecretPost)(clientSecret)(server, ...request);
  };
}

function isOutage(error: unknown): boolean {
  if (error instanceof TypeError) return true; // how fetch reports network errors
  if (!(error instanceof openid.ClientError)) return false;
  return error.code === "OAUTH_TIMEOUT" || (error.cause instanceof Response && error.cause.status >= 500);
}

/** Returns only messages and error codes, because the errors of openid-client also contain tokens and claims. */
function describe(error: unknown): string {
  if (error instanceof openid.ResponseBodyError) return `the provider responded with ${error.error}`;
  if (error instanceof openid.WWWAuthenticateChallengeError)
    return `the provider responded with ${error.cause[0]?.parameters.error ?? error.status}`;
  // The message of a SyntaxError quotes the response.
  if (!(error instanceof Error) || error instanceof SyntaxError) return "the response cannot be read";
  return error.cause instanceof Error ? `${error.message}: ${describe(error.cause)}` : error.message;
}
