import { createHash } from "node:crypto";
import { afterAll, beforeAll, describe, expect, it } from "@jest/globals";
import { readConfig } from "../../src/config.js";
import { IdentityProvider, ProviderUnavailable, ResponseRejected } from "../../src/platform/auth/identity-provider.js";
import type { Keys } from "../../src/platform/auth/keys.js";
import { TestProvider } from "../support/identity-provider.js";

const [BASIC, POST] = ["client_secret_basic", "client_secret_post"];
const JSON_TYPE = { "content-type": "application/json" };
const keys = {
  hash: (purpose: string, text: string) =>
    createHash("sha256")
      .update(purpose + text)
      .digest(),
} as Keys;

const provider = new TestProvider("https://rotunda.example.org/");
let environment: Record<string, string>;
let metadata: object;
beforeAll(async () => {
  environment = await provider.start();
  metadata = (await (await fetch(`${environment["OIDC_ISSUER"]}/.well-known/openid-configuration`)).json()) as object;
});
afterAll(() => provider.close());

const clientWith = (settings: Record<string, string> = {}): IdentityProvider =>
  new IdentityProvider(readConfig({ ...environment, ...settings }).identityProvider!, keys);

async function signIn(client: IdentityProvider): Promise<string> {
  const { authorizationUrl, secret } = await client.start();
  return (await client.finish(secret, await provider.authorize(authorizationUrl, "ada"), () => undefined)).subject;
}

describe("the client secret", () => {
  /** Lets the provider announce some methods and accept some. Returns the list of the methods that clients use. */
  function allow(offered: string[] | undefined, accepted: string[], status = 401): string[] {
    const used: string[] = [];
    provider.intercept = ({ url, headers }, response) => {
      const respond = (code: number, body: object): boolean =>
        !!response.writeHead(code, JSON_TYPE).end(JSON.stringify(body));
      if (url!.startsWith("/.well-known/"))
        return respond(200, { ...metadata, token_endpoint_auth_methods_supported: offered });
      if (url !== "/token") return false;
      used.push(headers.authorization ? BASIC : POST);
      return !accepted.includes(used.at(-1)!) && respond(status, { error: "invalid_client" });
    };
    return used;
  }

  it.each([
    ["offers both methods but refuses Basic, like Google", [BASIC, POST], POST],
    ["offers only POST", [POST], POST],
    ["offers only Basic", [BASIC], BASIC],
    ["names no methods", undefined, BASIC],
  ])("is sent in the right way to a provider that %s", async (_title, offered, accepted) => {
    const used = allow(offered, [accepted]);
    expect([await signIn(clientWith()), used]).toEqual(["ada", [accepted]]);
  });

  it.each([400, 401])("is sent with Basic once a provider has refused POST with the status %d", async (status) => {
    const used = allow([BASIC, POST], [BASIC], status);
    const client = clientWith();
    expect([await signIn(client), await signIn(client), used]).toEqual(["ada", "ada", [POST, BASIC, BASIC]]);
  });

  it.each([
    [BASIC, POST],
    [POST, BASIC],
  ])("is sent only with %s if the setting says so", async (method, other) => {
    const used = allow([other], [other]);
    await expect(signIn(clientWith({ OIDC_CLIENT_AUTH: method }))).rejects.toThrow(ResponseRejected);
    expect(used).toEqual([method]);
  });

  it("is not sent again if the provider refuses the code", async () => {
    const used = allow([BASIC, POST], [BASIC, POST]);
    const client = clientWith();
    const { authorizationUrl, secret } = await client.start();
    const query = new URLSearchParams(await provider.authorize(authorizationUrl, "ada"));
    query.set("code", "wrong");
    await expect(client.finish(secret, query.toString(), () => undefined)).rejects.toThrow("invalid_grant");
    expect(used).toEqual([POST]);
  });
});

it.each([
  ["/token", "an error in JSON", JSON_TYPE],
  ["/token", "a page", { "content-type": "text/html" }],
  ["/token", "a challenge", { "www-authenticate": 'Basic realm="provider"' }],
  ["/jwks", "an error in JSON", JSON_TYPE],
])("the status 429 of %s with %s is an outage", async (path, _body, headers) => {
  provider.intercept = ({ url }, response) =>
    url === path && !!response.writeHead(429, headers).end('{"error":"too_many_requests"}');
  await expect(signIn(clientWith())).rejects.toThrow(ProviderUnavailable);
});
