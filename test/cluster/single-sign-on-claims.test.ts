// Covers: extensions/single-sign-on/
import { randomUUID } from "node:crypto";
import type { ServerResponse } from "node:http";
import { afterAll, beforeAll, beforeEach, describe, expect, it } from "@jest/globals";
import type { Client } from "../support/client.js";
import { buildConference } from "../support/conference.js";
import { participationOf } from "../support/delegations.js";
import { TestProvider } from "../support/identity-provider.js";
import { type OpenServer, openServer } from "../support/server.js";

const provider = new TestProvider("https://rotunda.example.org/");
let server: OpenServer;
let secretariat: Client;
let participationId: string, sub: string, oid: string, email: string;

beforeAll(async () => {
  server = await openServer({ ...(await provider.start()), OIDC_SUBJECT_CLAIM: "oid" });
  const conference = await buildConference(server, { africanDelegations: 2 });
  secretariat = await conference.as("secretariat");
  participationId = await participationOf(await conference.as("head-zm"));
});
afterAll(async () => {
  provider.close();
  await server?.close();
});
beforeEach(() => {
  provider.intercept = null;
  [sub, oid, email] = [randomUUID(), randomUUID(), `${randomUUID()}@example.org`];
  provider.accounts.set(sub, { oid, email, email_verified: true });
});

async function post(step: string, body: object = {}): Promise<any> {
  const url = new URL(`/single-sign-on/${step}`, server.url);
  const response = await fetch(url, { method: "POST", body: JSON.stringify(body) });
  return { status: response.status, ...((await response.json()) as object) };
}

async function finish(): Promise<any> {
  const { authorizationUrl, secret } = await post("start");
  return post("finish", { secret, query: await provider.authorize(authorizationUrl, sub) });
}

const link = (values: object): Promise<any> =>
  secretariat.mutate("linkIdentities", { links: [{ participationId, ...values }] });
const signOn = async (): Promise<string> =>
  participationOf(await server.signIn((await finish()).participations[0].accessCode));

describe("with OIDC_SUBJECT_CLAIM", () => {
  it("a person without a verified address is linked in advance by this claim", async () => {
    provider.accounts.set(sub, { oid, email });
    expect(await finish()).toEqual({ status: 200, subject: oid, email: null, participations: [] });
    await link({ subject: oid });
    expect(await signOn()).toBe(participationId);
  });

  it("links by address work", async () => {
    await link({ email });
    expect([await signOn(), await signOn()]).toEqual([participationId, participationId]);
  });

  it("a person does not get the link of somebody whose claim is the same as the own `sub`", async () => {
    await link({ subject: sub });
    expect(await finish()).toMatchObject({ status: 200, participations: [] });
  });

  it.each([undefined, "", 7])("the sign-in is rejected and the log says why if the claim is %j", async (value) => {
    provider.accounts.set(sub, { oid: value });
    await link({ subject: sub });
    expect((await finish()).status).toBe(401);
    expect(server.logged.join()).toContain("the ID token has no text in the claim oid");
  });
});

describe.each<[string, boolean, (response: ServerResponse) => unknown]>([
  ["refuses the token", false, (response) => response.writeHead(401, { "www-authenticate": "Bearer" }).end()],
  ["describes somebody else", false, (response) => sendJson(response, { sub: "other", email, email_verified: true })],
  ["responds with 429", true, (response) => response.writeHead(429).end()],
  ["cannot be reached", true, (response) => response.destroy()],
])("if userinfo %s", (_title, isOutage, respond) => {
  beforeEach(() => {
    provider.intercept = ({ url }, response) => url === "/me" && !!respond(response);
  });

  it("the ID token is enough for a link by subject, and to show the subject", async () => {
    await link({ subject: oid });
    expect(await signOn()).toBe(participationId);
    await link({ subject: "somebody else" });
    expect(await finish()).toEqual({ status: 200, subject: oid, email: null, participations: [] });
    expect(server.logged.join()).toContain("userinfo failed");
  });

  it(`a link by address ${isOutage ? "gives UNAVAILABLE" : "is not offered"}`, async () => {
    await link({ email });
    expect(await finish()).toMatchObject(isOutage ? { status: 503 } : { status: 200, participations: [] });
  });
});

function sendJson(response: ServerResponse, body: object): ServerResponse {
  return response.setHeader("content-type", "application/json").end(JSON.stringify(body));
}
