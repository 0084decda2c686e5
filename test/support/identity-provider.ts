import { generateKeyPairSync } from "node:crypto";
import { createServer, type IncomingMessage, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import Provider from "oidc-provider";

const CLIENT = { client_id: "rotunda", client_secret: "the-secret-of-the-client" };
const LOGIN_PAGE = '<!doctype html><form><label>Account <input name="subject"></label><button>Continue</button></form>';

const newKey = () => ({
  ...generateKeyPairSync("rsa", { modulusLength: 2048 }).privateKey.export({ format: "jwk" }),
  kid: "key",
});

/** A real OpenID Connect provider on this machine. Its login page accepts any subject without a password. */
export class TestProvider {
  /** The claims, by subject. As with Entra ID, `oid` is in the ID token if the client asks for the scope `profile`. */
  readonly accounts = new Map<string, { email?: string; email_verified?: unknown; oid?: unknown }>();
  /** All access tokens and ID tokens that were issued. */
  readonly tokens: string[] = [];
  /** Simulates faults. If it returns true, the provider does not see the request. */
  intercept: ((request: IncomingMessage, response: ServerResponse) => boolean) | null = null;
  private readonly server = createServer();
  private issuer = "";

  constructor(private readonly redirectUri: string) {}

  /** Returns the environment variables for a server that uses this provider. */
  async start(): Promise<Record<string, string>> {
    await new Promise<void>((resolve) => this.server.listen(0, "127.0.0.1", resolve));
    this.issuer = `http://127.0.0.1:${(this.server.address() as AddressInfo).port}`;
    const provider = new Provider(this.issuer, {
      clients: [{ ...CLIENT, redirect_uris: [this.redirectUri] }],
      jwks: { keys: [newKey()] },
      cookies: { keys: ["a key for cookies"] },
      claims: { email: ["email", "email_verified"], profile: ["oid"] },
      conformIdTokenClaims: false,
      pkce: { required: () => true },
      features: { devInteractions: { enabled: false } },
      ttl: { AccessToken: 600, AuthorizationCode: 600, Grant: 600, IdToken: 600, Interaction: 600, Session: 600 },
      findAccount: (_context, sub) => ({
        accountId: sub,
        claims: (use) => {
          const { oid, ...email } = this.accounts.get(sub) ?? {};
          return use === "id_token" ? { sub, oid } : { sub, ...email };
        },
      }),
    });
    provider.on("grant.success", ({ body }: any) => this.tokens.push(body.access_token, body.id_token));
    const handle = provider.callback();
    this.server.on("request", (request, response) => {
      response.setHeader("connection", "close"); // so that no request meets a connection that is just timing out
      if (this.intercept?.(request, response)) return;
      void (request.url!.startsWith("/interaction/") ? logIn(provider, request, response) : handle(request, response));
    });
    return {
      OIDC_ISSUER: this.issuer,
      OIDC_CLIENT_ID: CLIENT.client_id,
      OIDC_CLIENT_SECRET: CLIENT.client_secret,
      OIDC_REDIRECT_URI: this.redirectUri,
      OIDC_NAME: "Staff account",
    };
  }

  /** Signs in like a new browser; an empty subject cancels. Returns the query string with which the browser is sent back. */
  async authorize(authorizationUrl: string, subject: string): Promise<string> {
    const cookies = new Set<string>();
    let url = new URL(authorizationUrl);
    while (url.origin === this.issuer) {
      if (url.pathname.startsWith("/interaction/")) url.searchParams.set("subject", subject);
      const response = await fetch(url, { redirect: "manual", headers: { cookie: [...cookies].join("; ") } });
      const [text, location] = [await response.text(), response.headers.get("location")];
      if (!location) throw new Error(text);
      for (const cookie of response.headers.getSetCookie()) cookies.add(cookie.split(";")[0]!);
      url = new URL(location, url);
    }
    return url.search;
  }

  /** Publishes another key than the one that signs, until `intercept` is reset. */
  publishWrongKey(): void {
    const { kty, n, e, kid } = newKey();
    this.intercept = ({ url }, response) => {
      if (url !== "/jwks") return false;
      response.setHeader("content-type", "application/json").end(JSON.stringify({ keys: [{ kty, n, e, kid }] }));
      return true;
    };
  }

  close(): void {
    this.server.close().closeAllConnections();
  }
}

async function logIn(provider: Provider, request: IncomingMessage, response: ServerResponse): Promise<void> {
  const accountId = new URL(request.url!, provider.issuer).searchParams.get("subject");
  if (accountId === null) return void response.setHeader("content-type", "text/html").end(LOGIN_PAGE);
  if (accountId === "") return provider.interactionFinished(request, response, { error: "access_denied" });
  const grant = new provider.Grant({ accountId, clientId: CLIENT.client_id });
  grant.addOIDCScope("openid email profile");
  await provider.interactionFinished(request, response, {
    login: { accountId },
    consent: { grantId: await grant.save() },
  });
}
