import { randomBytes } from "node:crypto";
import * as openid from "openid-client";
import type { Keys } from "./keys.js";

type AuthMethod = "client_secret_post" | "client_secret_basic";

export interface ProviderSettings {
  /** In the form of `URL.href`. */
  readonly issuer: string;
  readonly clientId: string;
  readonly clientSecret: string;
  /** How the client secret is sent. */
  readonly clientAuth: "auto" | AuthMethod;
  readonly redirectUri: string;
  /** The claim of the ID token by which the secretariat names people. */
  readonly subjectClaim: string;
  /** What the sign-in button calls the provider. */
  readonly name: string;
}

/** A person whom the provider has confirmed. */
export interface Identity {
  readonly issuer: string;
  /** The value of `subjectClaim`. No other claim may stand in for it, because it can have the same value for somebody else. */
  readonly subject: string;
  /** Null unless the provider says that it has verified the address. */
  readonly email: string | null;
  /** True if an outage has kept the provider from telling the address. */
  readonly isEmailUnknown: boolean;
}

/** The provider cannot be reached or is not working. The message can be logged. */
export class ProviderUnavailable extends Error {}
/** The provider has refused, or its response does not belong to this attempt. The message can be logged. */
export class ResponseRejected extends Error {}

type Tokens = Awaited<ReturnType<typeof openid.authorizationCodeGrant>>;

const TIMEOUT_SECONDS = 5;

/**
 * The authorization code flow of OpenID Connect. State, nonce and PKCE verifier are keyed hashes of a secret that only the
 * client keeps. So only this client can finish its attempt, it can do so on any node, and the server stores nothing.
 */
export class IdentityProvider {
  /** By whether they use the fallback method. */
  private readonly discovering = new Map<boolean, Promise<openid.Configuration>>();
  /** Whether the provider has last accepted the client secret with the second of `methodsFor()`. */
  private usesFallback = false;

  constructor(
    readonly settings: ProviderSettings,
    private readonly keys: Keys,
  ) {}

  /** Returns where to send the browser, and the secret for `finish`. Throws `ProviderUnavailable`. */
  async start(): Promise<{ authorizationUrl: string; secret: string }> {
    const secret = randomBytes(32).toString("base64url");
    const checks = this.checksFor(secret);
    const url = openid.buildAuthorizationUrl(await this.discover(this.usesFallback), {
      redirect_uri: this.settings.redirectUri,
      // Entra ID sends `oid` only with the scope `profile`.
      scope: this.settings.subjectClaim === "sub" ? "openid email" : "openid email profile",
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
   * this method. `warn` receives problems that do not prevent the sign-in. Throws `ProviderUnavailable` or `ResponseRejected`.
   */
  async finish(secret: string, query: string, warn: (message: string) => void): Promise<Identity> {
    const { usesFallback } = this;
    const configuration = await this.discover(usesFallback);
    const tokens = await this.redeemCode(secret, query, configuration, usesFallback).catch((error: unknown) => {
      throw isOutage(error) ? new ProviderUnavailable(describe(error)) : new ResponseRejected(describe(error));
    });
    const claims = tokens.claims()!; // an expected nonce makes the ID token mandatory
    const { subjectClaim } = this.settings;
    const subject = claims[subjectClaim];
    if (typeof subject !== "string" || subject === "")
      throw new ResponseRejected(`the ID token has no text in the claim ${subjectClaim}`);
    const person = { issuer: new URL(claims.iss).href, subject };
    try {
      const { email, email_verified: isVerified } =
        ("email" in claims && "email_verified" in claims) || !configuration.serverMetadata().userinfo_endpoint
          ? claims
          : await openid.fetchUserInfo(configuration, tokens.access_token, claims.sub);
      return {
        ...person,
        email: isVerified === true && typeof email === "string" ? email : null,
        isEmailUnknown: false,
      };
    } catch (error) {
      warn(`userinfo failed, so the email address is not known: ${describe(error)}`);
      return { ...person, email: null, isEmailUnknown: isOutage(error) };
    }
  }

  /**
   * A provider may offer both methods, but accept from each client only the one that it was registered with. The code stays
   * valid if the client is refused, so the other method can be tried.
   */
  private async redeemCode(
    secret: string,
    query: string,
    configuration: openid.Configuration,
    isFallback: boolean,
  ): Promise<Tokens> {
    const url = new URL(this.settings.redirectUri);
    url.search = query;
    const checks = this.checksFor(secret);
    try {
      return await openid.authorizationCodeGrant(configuration, url, checks);
    } catch (error) {
      if (!isClientRefused(error) || methodsFor(this.settings, configuration.serverMetadata()).length < 2) throw error;
      const tokens = await openid.authorizationCodeGrant(await this.discover(!isFallback), url, checks);
      this.usesFallback = !isFallback;
      return tokens;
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
  private discover(isFallback: boolean): Promise<openid.Configuration> {
    const running =
      this.discovering.get(isFallback) ??
      discoverProvider(this.settings, isFallback).finally(() => this.discovering.delete(isFallback));
    this.discovering.set(isFallback, running);
    return running;
  }
}

/** Asks the provider for its configuration. Throws `ProviderUnavailable`. */
export function discoverProvider(settings: ProviderSettings, isFallback = false): Promise<openid.Configuration> {
  const { issuer, clientId } = settings;
  // The configuration allows HTTP only for a provider on this machine.
  const execute = [
    openid.enableNonRepudiationChecks,
    ...(issuer.startsWith("http:") ? [openid.allowInsecureRequests] : []),
  ];
  return openid
    .discovery(new URL(issuer), clientId, undefined, authenticateWith(settings, isFallback), {
      execute,
      timeout: TIMEOUT_SECONDS,
    })
    .catch((error: unknown) => Promise.reject(new ProviderUnavailable(describe(error))));
}

function authenticateWith(settings: ProviderSettings, isFallback: boolean): openid.ClientAuth {
  return (server, ...request) => {
    const isPost = methodsFor(settings, server).at(isFallback ? -1 : 0) === "client_secret_post";
    return (isPost ? openid.ClientSecretPost : openid.ClientSecretBasic)(settings.clientSecret)(server, ...request);
  };
}

/**
 * Returns one or two ways to send the client secret. POST comes first, because Basic credentials are percent-encoded, and
 * Google does not decode them. Basic is the default of the standard.
 */
function methodsFor({ clientAuth }: ProviderSettings, server: openid.ServerMetadata): AuthMethod[] {
  if (clientAuth !== "auto") return [clientAuth];
  const offered = server.token_endpoint_auth_methods_supported ?? ["client_secret_basic"];
  if (!offered.includes("client_secret_basic")) return ["client_secret_post"];
  return offered.includes("client_secret_post")
    ? ["client_secret_post", "client_secret_basic"]
    : ["client_secret_basic"];
}

function isClientRefused(error: unknown): boolean {
  const code = error instanceof openid.ResponseBodyError ? error.error : "";
  return statusOf(error) === 401 || ["invalid_client", "unauthorized_client", "invalid_request"].includes(code);
}

function isOutage(error: unknown): boolean {
  // fetch reports network errors as a TypeError.
  if (error instanceof TypeError || error instanceof ProviderUnavailable) return true;
  if (error instanceof openid.ClientError && error.code === "OAUTH_TIMEOUT") return true;
  const status = statusOf(error) ?? 0;
  return status === 429 || status >= 500;
}

/** Returns the HTTP status of the response that has caused an error; null if there is none. */
function statusOf(error: unknown): number | null {
  if (error instanceof openid.ResponseBodyError || error instanceof openid.WWWAuthenticateChallengeError)
    return error.status;
  return error instanceof openid.ClientError && error.cause instanceof Response ? error.cause.status : null;
}

/** Returns only messages and error codes, because the errors of openid-client also contain tokens and claims. */
function describe(error: unknown): string {
  if (error instanceof openid.ResponseBodyError) return `the provider responded with ${error.error}`;
  if (error instanceof openid.WWWAuthenticateChallengeError)
    return `the provider responded with ${error.cause[0]?.parameters.error ?? error.status}`;
  const status = statusOf(error);
  if (status !== null && status >= 400) return `the provider responded with ${status}`;
  // The message of a SyntaxError quotes the response.
  if (!(error instanceof Error) || error instanceof SyntaxError) return "the response cannot be read";
  return error.cause instanceof Error ? `${error.message}: ${describe(error.cause)}` : error.message;
}
