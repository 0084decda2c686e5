// Covers: releases/ platform/kernel/text.ts domain/identity/ domain/repeating/ domain/recommendation/ clients/playground/inputs.mjs
// Covers: domain/*/module.ts extensions/*/module.ts
import { rmSync } from "node:fs";
import { afterEach, expect, it } from "@jest/globals";
import { assertInputObjectType, buildSchema, getNamedType } from "graphql";
import { buildRelease } from "../../releases/build.mjs";
import { query } from "../support/chaos-database.js";
import { Client } from "../support/client.js";
import { buildConference } from "../support/conference.js";
import { emptyDatabase } from "../support/database.mjs";
import { STEPS } from "../support/live-round-table/every-mutation.js";
import { Player } from "../support/live-round-table/player.js";
import { hasCommit, isAtLeast, isExtended, readReleaseFile, RELEASES, restoreRelease } from "../support/releases.js";
import { type Send, sendRetryableRequests } from "../support/retryable-requests.js";
import { rulesWith } from "../support/rules.js";
import { freePort, startServer } from "../support/server-process.js";
import { databaseOnServer } from "../support/services.js";
import { validInput, type Values } from "../support/valid-input.js";

/** These store no hash of their input. */
const WITHOUT_HASH = ["castSecretVote", "signIn"];

const KEYS = ["idempotencyKey", "clientMutationId"];

interface Request {
  readonly by: Client;
  readonly mutation: string;
  readonly input: Record<string, unknown>;
  readonly fields: string;
}

const cleanups: (() => unknown)[] = [];
afterEach(async () => {
  for (const cleanup of cleanups.splice(0).reverse()) await cleanup();
});

it.each(RELEASES)(
  "each request that release %s has executed gets its first result after the upgrade",
  async (version) => {
    const commit = readReleaseFile(version, "commit").trim();
    if (!hasCommit(commit)) return;
    const { start, databaseUrl, adminCode } = await install(version, await emptyDatabase());
    const inputFields = inputFieldsOf(version);
    const keyOf = (mutation: string): string | undefined =>
      KEYS.find((key) => inputFields.get(mutation)!.includes(key));
    const ids: Values = {};
    const results = new Map<Request, object>();
    const send: Send = async (by, mutation, changes = {}, fields = "__typename") => {
      const known = inputFields.get(mutation);
      if (!known) return null;
      const example = Object.entries(validInput(mutation, ids)).filter(([name]) => known.includes(name));
      const [values, key] = [{ ...Object.fromEntries(example), ...changes }, keyOf(mutation)];
      const request: Request = {
        by,
        mutation,
        fields,
        input: { ...(key && { [key]: `key-${results.size}` }), ...values },
      };
      const result = await execute(request);
      if (result.code) throw new Error(`${mutation}: ${result.message}`);
      for (const [name, object] of Object.entries<any>(result)) if (object?.id) ids[`${name}Id`] = object.id;
      // A retry does not show access codes again.
      const hidden = { ...(result.access && { access: [] }), ...(result.accessCode && { accessCode: null }) };
      if (key && request.input[key]) results.set(request, { ...result, ...hidden });
      return result;
    };
    const old = await start(await buildRelease(commit, { withPages: false }));
    const { chair, head, agendaItemId } = await sendRetryableRequests(
      send,
      ids,
      await new Client(old.url).signIn(adminCode),
    );
    // One paragraph for these releases, and too many for later ones.
    const lines = { agendaItemId, title: "Lines", text: "Acts.\n".repeat(1_001) };
    if (!isExtended(version)) await send(head, "proposeRecommendation", lines, "recommendation { id }");
    const tried = [...WITHOUT_HASH, ...[...results.keys()].map(({ mutation }) => mutation)];
    // 0.5.0 gave a key to nearly all other mutations, which the next test plays.
    for (const [mutation, fields] of inputFieldsOf(isAtLeast(version, "0.5.0") ? "0.4.0" : version))
      if (KEYS.some((key) => fields.includes(key)) && !tried.includes(mutation)) await send(chair, mutation);
    await old.stop();

    await start();
    const countKeys = (): Promise<unknown> => query(databaseUrl, "SELECT count(*) FROM client_mutation");
    const keys = await countKeys();
    for (const [request, result] of results) {
      const { mutation, input } = request;
      expect([mutation, await execute(request)]).toEqual([mutation, result]);
      const field = ["text", "body", "title", "name", "question"].find((name) => input[name]);
      if (!field) continue;
      const { code } = await execute({ ...request, input: { ...input, [field]: "Asks for something else." } });
      expect([mutation, code]).toEqual([mutation, "IDEMPOTENCY_CONFLICT"]);
    }
    expect(await countKeys()).toEqual(keys);
  },
  600_000,
);

it.each(RELEASES.filter((version) => isAtLeast(version, "0.5.0")))(
  "each step of a whole conference on release %s is repeated after the upgrade as it was before",
  async (version) => {
    const commit = readReleaseFile(version, "commit").trim();
    // Secret ballots need fsync, which the embedded PostgreSQL of the tests lacks.
    const database = hasCommit(commit) ? await databaseOnServer() : null;
    if (!database) return;
    const { start, databaseUrl, adminCode } = await install(version, database);
    const old = await start(await buildRelease(commit, { withPages: false }));
    const inputFields = inputFieldsOf(version);
    const executed = new Map<unknown, () => Promise<[string, any]>>();
    class RecordingClient extends Client {
      override async mutate(name: string, values: object, fields?: string): Promise<any> {
        const input = Object.fromEntries(
          Object.entries(values).filter(([key]) => inputFields.get(name)!.includes(key)),
        );
        const send = (): Promise<any> => super.mutate(name, input, fields);
        const result = await send();
        if (input.idempotencyKey && !result.code) executed.set(input.idempotencyKey, async () => [name, await send()]);
        return result;
      }
    }
    const signIn = (accessCode: string): Promise<Client> => new RecordingClient(old.url).signIn(accessCode);
    const sql = (text: string, values?: any): Promise<any[]> => query(databaseUrl, text, values);
    const rules = rulesWith({ code: "RETRIES", languageGate: false, lateAdmission: true });
    const options = { rules, africanDelegations: 3, credentialsOfficer: true, state: "PLANNED" } as const;
    const player = await Player.at(
      await buildConference({ signIn, sql, administrator: () => signIn(adminCode) }, options),
    );
    for (const step of STEPS) if (inputFields.has(step.name)) await player.play(step);

    // A repeat shows the objects as they are now, and later steps have changed or removed many.
    const repeatAll = async (): Promise<[string, any][]> => {
      const results: [string, any][] = [];
      for (const repeat of executed.values()) results.push(await repeat());
      return results.map(([name, result]) => [name, result.code ?? result]);
    };
    const countKeys = (): Promise<unknown> =>
      sql("SELECT (SELECT count(*) FROM used_key) + (SELECT count(*) FROM client_mutation) AS keys");
    const [keys, before] = [await countKeys(), await repeatAll()];
    expect(new Set(before.flatMap(([name, result]) => (result.__typename ? name : []))).size).toBeGreaterThan(150);
    await old.stop();
    await start();
    expect(await repeatAll()).toEqual(before);
    expect(await countKeys()).toEqual(keys);
  },
  600_000,
);

/** Loads the database of a release. Its servers have the same address, one after the other. */
async function install(version: string, database: { url: string; drop(): Promise<unknown> }) {
  cleanups.push(() => database.drop());
  const { keyDir, accessCodes } = await restoreRelease(version, database.url);
  cleanups.push(() => rmSync(keyDir, { recursive: true }));
  // The administrator's own code is not recorded.
  await query(database.url, "UPDATE access_code SET account_id = (SELECT id FROM account WHERE is_admin)");
  const port = await freePort();
  // Nobody has an e-mail address and no event fits the webhook, so nothing is sent.
  const environment = {
    NODE_ENV: "production",
    DATABASE_URL: database.url,
    KEY_DIR: keyDir,
    PORT: String(port),
    WEBHOOKS: "on",
    WEBHOOK_ALLOWED_NETWORKS: "127.0.0.1/32",
    SMTP_URL: `smtp://127.0.0.1:${port}`,
    SMTP_FROM: "rotunda@example.org",
    PUBLIC_URL: `http://127.0.0.1:${port}`,
  };
  const start = async (root?: string) => {
    const server = await startServer(environment, root);
    const stop = (): Promise<unknown> => (server.signal("SIGKILL"), server.exited);
    cleanups.push(stop);
    return { url: server.url, stop };
  };
  return { start, databaseUrl: database.url, adminCode: accessCodes["Chair"]! };
}

/** Returns the mutations of a release, each with the fields of its input. */
function inputFieldsOf(version: string): Map<string, string[]> {
  const mutations = buildSchema(readReleaseFile(version, "schema.graphql")).getMutationType()!.getFields();
  return new Map(
    Object.values(mutations).map(({ name, args: [input] }) => {
      const fields = input ? assertInputObjectType(getNamedType(input.type)).getFields() : {};
      return [name, Object.keys(fields)];
    }),
  );
}

/** `Client.mutate` selects fields that the first release lacks. */
async function execute({ by, mutation, input, fields }: Request): Promise<any> {
  const type = mutation.charAt(0).toUpperCase() + mutation.slice(1);
  const selection = `... on ${type}Success { ${fields} } ... on DomainError { code message }`;
  const { data, errors } = await by.send(
    `mutation ($input: ${type}Input!) { ${mutation}(input: $input) { ${selection} } }`,
    { input },
  );
  if (errors) throw new Error(`${mutation}: ${JSON.stringify(errors)}`);
  return data[mutation];
}
