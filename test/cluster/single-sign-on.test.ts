// Covers: extensions/single-sign-on/
import { randomUUID } from "node:crypto";
import { readFileSync } from "node:fs";
import type { ServerResponse } from "node:http";
import { join } from "node:path";
import { afterAll, beforeAll, beforeEach, describe, expect, it } from "@jest/globals";
import { packageRoot } from "../../src/platform/package-root.js";
import type { Client } from "../support/client.js";
import { buildConference, type TestConference } from "../support/conference.js";
import { participationOf } from "../support/delegations.js";
import { eventually } from "../support/eventually.js";
import { TestProvider } from "../support/identity-provider.js";
import { RawSocket } from "../support/raw-requests.js";
import { mutateTwice } from "../support/repeater.js";
import { linesWith } from "../support/request-log.js";
import { type OpenServer, openServer } from "../support/server.js";
import { columnsContaining } from "../support/sql.js";
import { verifiedTrail } from "../support/verified-trail.js";

const provider = new TestProvider("https://rotunda.example.org/");
const switchOffProvider = (): void => void (provider.intercept = ({ socket }) => socket.destroy().destroyed);
/** Every sign-in starts on the first node and finishes on the second. */
let first: OpenServer, second: OpenServer;
let conference: TestConference;
let secretariat: Client, head: Client;
/** `participationId` is that of the head of Zambia. The provider knows `subject` with the verified address `email`. */
let participationId: string, subject: string, email: string;

beforeAll(async () => {
  const environment = await provider.start();
  switchOffProvider(); // the nodes must start without it
  first = await openServer(environment);
  second = await openServer(
    { ...environment, DATABASE_URL: first.databaseUrl, KEY_DIR: first.keyDir },
    { checkSockets: 300 },
  );
});
afterAll(async () => {
  provider.close();
  await second?.close();
  await first?.close();
});
beforeEach(async () => {
  provider.intercept = null;
  conference = await buildConference(first, { africanDelegations: 2 });
  [secretariat, head] = [await conference.as("secretariat"), await conference.as("head-zm")];
  participationId = await participationOf(head);
  email = `k${randomUUID()}@example.org`;
  subject = newSubject(email, true);
});

function newSubject(address: string, isVerified: unknown): string {
  const created = randomUUID();
  provider.accounts.set(created, { email: address, email_verified: isVerified });
  return created;
}

async function post(node: OpenServer, step: string, body: object | string = {}): Promise<any> {
  const response = await fetch(new URL(`/single-sign-on/${step}`, node.url), {
    method: "POST",
    headers: { "x-forwarded-for": node.client().address! },
    body: typeof body === "string" ? body : JSON.stringify(body),
  });
  return { status: response.status, ...((await response.json()) as object) };
}

/** Returns what a browser has when it comes back. `changes` replaces parameters on the way to the provider. */
async function attempt(as = subject, changes: Record<string, string> = {}): Promise<{ secret: string; query: string }> {
  const { authorizationUrl, secret } = await post(first, "start");
  const url = new URL(authorizationUrl);
  for (const [name, value] of Object.entries(changes)) url.searchParams.set(name, value);
  return { secret, query: await provider.authorize(url.href, as) };
}

const finish = (body: object | string): Promise<any> => post(second, "finish", body);
const offers = async (as = subject): Promise<any[]> => (await finish(await attempt(as))).participations;
const signIn = ({ accessCode }: any): Promise<any> =>
  first.client().mutate("signIn", { accessCode }, "accessToken refreshToken newAccessCodes { issuedBy identity }");
const signOn = async (as = subject): Promise<Client> => second.signIn((await offers(as))[0].accessCode);
const link = (values: object, client = secretariat): Promise<any> =>
  client.mutate("linkIdentities", { links: [{ participationId, ...values }] }, "linkedCount");
const REJECTED = { code: "ACCESS_CODE_REJECTED" };

it("lets in the people of a back end, with the operations of the guides", async () => {
  const guides = ["docs/api/api-tokens.md", "docs/operating/single-sign-on.md"]
    .map((path) => readFileSync(join(packageRoot(), path), "utf8"))
    .join("");
  const operations = [...guides.matchAll(/```graphql\n(\w+ (\w+)[^`]+)```/g)];
  const conferenceId = conference.id;
  const run = async (client: Client, name: string, variables: object = {}): Promise<any> => {
    const { data, errors } = await client.send(operations.find((one) => one[2] === name)![1]!, {
      conferenceId,
      ...variables,
    });
    return errors?.[0]?.extensions.code ?? Object.values(data)[0];
  };
  const { token } = await secretariat.mutate(
    "createApiToken",
    { conferenceId, name: "Registration", scopes: ["DELEGATES"] },
    "token",
  );
  const program = first.client(token);
  await run(program, "Enrol", { name: "Ada Banda" });
  expect(await offers("u-1042")).toEqual([]);

  const links = (await run(secretariat, "People")).participants.nodes
    .filter((one: any) => one.externalId && one.delegation && !one.identityLink)
    .map((one: any) => ({ participationId: one.id, subject: one.externalId }));
  expect(await run(program, "Link", { links })).toBe("FORBIDDEN");
  expect(await run(secretariat, "Link", { links })).toEqual({ linkedCount: 1 });
  expect(await run(program, "Enrol", { name: "Ada Banda-Phiri" })).toEqual({
    rows: [{ action: "CHANGE_NAME", nameBefore: "Ada Banda" }],
  });
  const ada = await signOn("u-1042");
  const ME = "{ viewer { displayName } }";
  expect((await ada.send(ME)).data.viewer.displayName).toBe("Ada Banda-Phiri");

  const delegateId = (await run(program, "Find")).participantByExternalId.delegate.id;
  expect(await run(program, "Withdraw", { delegateId })).toHaveProperty("delegate.withdrawnAt");
  expect((await ada.send(ME)).status).toBe(401);
  await run(program, "Enrol", { name: "Ada Banda-Phiri" });
  expect(await offers("u-1042")).toEqual([]);
});

describe("signing in", () => {
  it("offers each linked participation of a subject, and nothing without a link", async () => {
    expect(await finish(await attempt())).toEqual({ status: 200, subject, email, participations: [] });
    const other = await (await buildConference(first)).as("secretariat");
    const otherId = await participationOf(other);
    await link({ subject });
    await link({ participationId: otherId, email }, other);
    const clients = await Promise.all((await offers()).map(({ accessCode }) => first.signIn(accessCode)));
    expect(await Promise.all(clients.map(participationOf))).toEqual([otherId, participationId]);
  });

  it("ignores addresses that are not verified or only look alike", async () => {
    await link({ email });
    for (const isVerified of [false, "false", undefined])
      expect(await offers(newSubject(email, isVerified))).toEqual([]);
    expect(await offers(newSubject(email.replace("k", "\u212a"), true))).toEqual([]);
    expect(await offers(newSubject(email.toUpperCase(), true))).toHaveLength(1);
  });

  it("gives a link by address to the first subject for good", async () => {
    await link({ email: email.toUpperCase() });
    const successor = newSubject(email, true);
    const [late] = await offers(successor);
    await signOn();
    expect(await signIn(late)).toMatchObject(REJECTED);
    expect(await link({ email })).toMatchObject({ linkedCount: 0 });
    expect(await offers(successor)).toEqual([]);
    provider.accounts.delete(subject);
    expect(await participationOf(await signOn())).toBe(participationId);
  });

  it.each(["issuer = 'https://other.example.org/'", "expires_at = now()"])("ignores a link with %s", async (change) => {
    await link({ subject });
    await first.sql(`UPDATE access_code SET ${change} WHERE subject = $1`, [subject]);
    expect(await offers()).toEqual([]);
  });

  it("accepts a response once, and only from the browser that began", async () => {
    const [victim, attacker] = [await attempt(), await attempt("attacker")];
    expect(await finish({ ...victim, query: attacker.query })).toMatchObject({ status: 401 });
    const injected = new URLSearchParams(attacker.query);
    injected.set("code", new URLSearchParams((await attempt()).query).get("code")!);
    expect(await finish({ ...attacker, query: injected.toString() })).toMatchObject({ status: 401 });
    expect([(await finish(victim)).status, (await finish(victim)).status]).toEqual([200, 401]);
  });

  it("rejects a wrong state, nonce, PKCE challenge or signature, a cancelled sign-in and malformed requests", async () => {
    for (const name of ["state", "nonce", "code_challenge"])
      expect([name, (await finish(await attempt(subject, { [name]: "x".repeat(43) }))).status]).toEqual([name, 401]);
    expect(await finish(await attempt(""))).toMatchObject({ errors: [{ extensions: { code: "UNAUTHENTICATED" } }] });
    for (const body of ["", "{", "null", { secret: 1, query: "" }, { secret: "", query: "x".repeat(20_000) }])
      expect(await finish(body)).toMatchObject({ status: 400 });
    provider.publishWrongKey();
    expect(await finish(await attempt())).toMatchObject({ status: 401 });
  });

  it("logs a rejected response, an identity without a link and a used one-time code as failed sign-ins", async () => {
    const failures = (): number =>
      [first, second].flatMap((node) =>
        linesWith(node, { signInMethod: "single_sign_on", clientAddress: node.client().address }),
      ).length;
    const before = failures();
    await finish(await attempt(subject, { nonce: "wrong" }));
    await offers();
    await link({ subject });
    const [offer] = await offers();
    await signIn(offer);
    expect(failures()).toBe(before + 2);
    await signIn(offer);
    expect(failures()).toBe(before + 3);
  });

  it("accepts a one-time code once, and for five minutes", async () => {
    await link({ subject });
    const [[raced], [late]] = [await offers(), await offers()];
    const results = await Promise.all([raced, raced, raced].map(signIn));
    expect(results.filter(({ accessToken }) => accessToken)).toHaveLength(1);
    await first.advanceClock(301);
    expect(await signIn(late)).toMatchObject(REJECTED);
  });

  it("keeps secrets out of logs and the database, and identities out of logs and events", async () => {
    await link({ email });
    await finish(await attempt(subject, { nonce: "wrong" }));
    const { secret, query } = await attempt();
    const { accessCode } = (await finish({ secret, query })).participations[0];
    await signOn();
    const secrets = [secret, accessCode, new URLSearchParams(query).get("code")!, ...provider.tokens.slice(-6)];
    await eventually(() => second.logged.some((line) => /single sign-on failed.*nonce/.test(line)));
    const log = [...first.logged, ...second.logged].join();
    expect([...secrets, subject, email].filter((one) => log.includes(one))).toEqual([]);
    expect(await columnsContaining(first, secrets)).toEqual([]);
    expect(await columnsContaining(first, [subject, email])).toEqual([
      "access_code.email",
      "access_code.subject",
      "one_time_code.subject",
    ]);
  });

  it("accepts access codes while the provider hangs or is down, and recovers", async () => {
    const begun = await attempt();
    const waiting: ServerResponse[] = [];
    provider.intercept = ({ url }, response) => url === "/token" && waiting.push(response) > 0;
    // More requests than the queue of `signIn` runs for one address.
    const hanging = Promise.all(Array.from({ length: 12 }, () => finish(begun)));
    await eventually(() => waiting.length === 12);
    await second.signIn(conference.codes.get("head-ke")!);
    waiting[0]!.writeHead(502).end();
    waiting[1]!.destroy();
    expect((await hanging).filter(({ status }) => status !== 503)).toEqual([]);
    switchOffProvider();
    expect(await post(first, "start")).toMatchObject({
      status: 503,
      errors: [{ extensions: { code: "UNAVAILABLE" } }],
    });
    await conference.as("head-ke");
    provider.intercept = null;
    expect(await finish(begun)).toMatchObject({ subject });
  });
});

describe("identity links", () => {
  it("can be changed and seen only by the secretariat of the conference", async () => {
    await link({ subject });
    const query = "query($id: ID!) { node(id: $id) { ... on Participation { identityLink { subject } } } }";
    const seenBy = async (client: Client) =>
      (await client.send(query, { id: participationId })).data.node?.identityLink ?? null;
    for (const [client, code] of [
      [await first.administrator(), "NOT_FOUND"],
      [await (await buildConference(first)).as("secretariat"), "NOT_FOUND"],
      [await conference.as("facilitator-africa"), "NOT_ENTITLED"],
      [head, "NOT_ENTITLED"],
    ] as const) {
      expect(await link({ subject: "attacker" }, client)).toMatchObject({ code });
      expect(await client.mutate("unlinkIdentity", { participationId })).toMatchObject({ code });
      expect(await seenBy(client)).toBeNull();
    }
    expect(await seenBy(secretariat)).toEqual({ subject });
  });

  it("are refused for bad values, hall screens and an identity that somebody else has", async () => {
    for (const values of [
      {},
      { subject, email },
      { email: "name" },
      { subject: "\u0000" },
      { subject: "x".repeat(256) },
    ])
      expect(await link(values)).toMatchObject({ code: "INVALID_INPUT" });
    const screen = await secretariat.mutate(
      "openHallScreen",
      { roundTableId: conference.roundTableIds.get("africa") },
      "accessCode",
    );
    const screenId = await participationOf(await first.signIn(screen.accessCode));
    expect(await link({ participationId: screenId, subject })).toMatchObject({ reason: "IS_HALL_SCREEN" });
    const links = [participationId, await participationOf(secretariat)].map((id) => ({ participationId: id, email }));
    expect(await secretariat.mutate("linkIdentities", { links })).toMatchObject({ reason: "IDENTITY_IN_USE" });
    for (let round = 0; round < 10; round += 1) {
      const raced = await Promise.all(links.map((one) => link(one)));
      expect(raced.map(({ linkedCount, reason }) => reason ?? linkedCount).sort()).toEqual([1, "IDENTITY_IN_USE"]);
      for (const one of links) await secretariat.mutate("unlinkIdentity", { participationId: one.participationId });
    }
  });

  it("are made for 300 people with one request", async () => {
    const large = await buildConference(first, { africanDelegations: 100, furtherDelegates: ["DELEGATE", "ADVISER"] });
    const links = await first.sql(
      `SELECT id AS "participationId", id AS subject FROM participation WHERE conference_id = $1 LIMIT 300`,
      [large.id],
    );
    expect(await mutateTwice(await large.as("secretariat"), "linkIdentities", { links }, "linkedCount")).toMatchObject({
      linkedCount: 300,
    });
    expect(await participationOf(await signOn(links[299].subject))).toBe(links[299].participationId);
  });

  it("show in the audit trail and to the person, even after they were removed", async () => {
    await link({ email });
    await signOn();
    await secretariat.mutate("unlinkIdentity", { participationId });
    const { newAccessCodes } = await signIn({ accessCode: conference.codes.get("head-zm") });
    expect(newAccessCodes).toEqual([{ issuedBy: "Secretariat", identity: email }]);
    expect((await verifiedTrail(first, conference.id)).findings).toEqual([]);
    const query =
      "query($id: ID!) { conference(id: $id) { trail { entries(first: 100) { edges { node { kind } } } } } }";
    const { data } = await secretariat.send(query, { id: conference.id });
    expect(JSON.stringify(data).match(/IDENTITY_\w+/g)).toEqual(["IDENTITY_LINKED", "IDENTITY_UNLINKED"]);
  });

  it("cannot be made by API tokens, and leave none behind", async () => {
    const own = { participationId: await participationOf(secretariat) };
    await link({ ...own, subject });
    const { token } = await (
      await signOn()
    ).mutate("createApiToken", { conferenceId: conference.id, name: "Chat" }, "token");
    await expect(link({ email }, first.client(token))).rejects.toThrow("FORBIDDEN");
    await secretariat.mutate("unlinkIdentity", own);
    expect((await first.client(token).run("Me")).status).toBe(401);
  });

  it("do not count as badges, and their owner learns about new badges", async () => {
    await secretariat.mutate("revokeAccessCodes", { participationId });
    await link({ subject });
    await signOn();
    const query = "query($id: ID!) { node(id: $id) { ... on Participation { hasAccessCode } } }";
    expect((await secretariat.send(query, { id: participationId })).data.node.hasAccessCode).toBe(false);
    await secretariat.mutate("issueAccessCode", { participationId });
    expect((await signIn((await offers())[0])).newAccessCodes).toEqual([{ issuedBy: "Secretariat", identity: null }]);
  });

  it.each([
    ["unlinkIdentity", 200],
    ["linkIdentities", 200],
    ["revokeAccessCodes", 401],
    ["reissueAccessCode", 401],
  ])("end through %s, with their sessions, sockets and calendar on another node", async (mutation, statusWithBadge) => {
    await link({ subject });
    const [unused] = await offers();
    const { accessToken, refreshToken } = await signIn((await offers())[0]);
    const client = second.client(accessToken);
    const socket = await RawSocket.open(second, { token: accessToken });
    const { path } = await client.mutate("createCalendar", { conferenceId: conference.id, locale: "EN" }, "path");
    const calendarStatus = async () => (await fetch(new URL(path, second.url))).status;
    expect([socket.isOpen, await calendarStatus()]).toEqual([true, 200]);
    await (mutation === "linkIdentities"
      ? link({ subject: randomUUID() })
      : secretariat.mutate(mutation, { participationId }));
    expect([(await client.run("Me")).status, await calendarStatus()]).toEqual([401, 404]);
    expect(await second.client().mutate("refreshSession", { refreshToken })).toMatchObject({
      code: "REFRESH_TOKEN_REJECTED",
    });
    expect(await signIn(unused)).toMatchObject(REJECTED);
    expect(await offers()).toEqual([]);
    expect((await socket.closed).code).toBe(4401);
    expect((await head.run("Me")).status).toBe(statusWithBadge);
  });
});
