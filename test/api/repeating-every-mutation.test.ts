import { randomUUID } from "node:crypto";
import { readdirSync, readFileSync } from "node:fs";
import { afterAll, beforeAll, expect, it } from "@jest/globals";
import { assertInputObjectType, getNamedType } from "graphql";
import type { Client } from "../support/client.js";
import { buildConference, type TestConference } from "../support/conference.js";
import { eventually } from "../support/eventually.js";
import { STEPS } from "../support/live-round-table/every-mutation.js";
import { Player } from "../support/live-round-table/player.js";
import { countsArePublished } from "../support/live-round-table/screen.js";
import { publishedSchema } from "../support/published-schema.js";
import { rulesWith } from "../support/rules.js";
import { useServer } from "../support/server.js";
import { TestSmtpServer } from "../support/smtp-server.js";
import { validInput } from "../support/valid-input.js";
import { WEBHOOKS_ON } from "../support/webhooks.js";

const environment = { ...WEBHOOKS_ON };
const smtp = new TestSmtpServer();
beforeAll(async () => void Object.assign(environment, (await smtp.start()).environment()));
const server = useServer(environment);
afterAll(() => smtp.stop());

/** The key of `signIn` only lets the link of a mail work again. */
const KEYED = Object.values(publishedSchema.getMutationType()!.getFields())
  .filter(
    ({ args: [input] }) => input && "idempotencyKey" in assertInputObjectType(getNamedType(input.type)).getFields(),
  )
  .flatMap(({ name }) => (name === "signIn" ? [] : name));

/** What a repeat returns in place of a report or a secret. */
const NOT_REPEATED: Record<string, object> = {
  changeProgramme: { clashes: [] },
  createConference: { accessCode: null },
  enrolDelegates: { rows: [] },
  importConference: { access: [] },
  reviseRecommendation: { notes: [] },
  startRoundTable: { accessCode: null },
};

/** Jobs and sign-ins write these tables. */
const OWN_LIFE = "^(trail_|live_taken|live_topic|webhook$|sign_in_session|refresh_token|one_time_code)";

/** A repeat of `startRoundTable` signs in again, which the audit trail records. */
const SIGN_IN_TABLES = ["access_code", "live_event"];

const repeated = new Set<string>();
/** `Player` repeats each step too, which needs no second check. */
const checkedKeys = new Set<string>();
let tables: string[];

it("each mutation with a key has one effect, and its repeat gives the same result", async () => {
  const rows = await server.sql("SELECT tablename FROM pg_tables WHERE schemaname = 'public' AND tablename !~ $1", [
    OWN_LIFE,
  ]);
  tables = rows.map(({ tablename }) => tablename);
  const administrator = repeating(await server.administrator());
  const signIn = async (accessCode: string) => repeating(await server.signIn(accessCode));
  const rules = rulesWith({ code: "REPEAT", languageGate: false, lateAdmission: true });
  const conference = await buildConference(
    { signIn, sql: server.sql, administrator: () => Promise.resolve(administrator) },
    { rules, africanDelegations: 3, credentialsOfficer: true, state: "PLANNED" },
  );
  await playConference(conference, administrator);

  const inOtherTests = ["test/api", "test/cluster"]
    .flatMap((folder) => readdirSync(folder).flatMap((file) => (file.endsWith(".test.ts") ? `${folder}/${file}` : [])))
    .flatMap((path) => [...readFileSync(path, "utf8").matchAll(/mutateTwice\(.*?, "(\w+)"/g)].map(([, name]) => name));
  expect(KEYED.filter((name) => !repeated.has(name) && !inOtherTests.includes(name))).toEqual([]);

  const results = JSON.stringify(
    await server.sql("SELECT jsonb_path_query(result, 'strict $.**') AS value FROM used_key"),
  );
  expect(results.match(/"value":"(?![\da-f-]{36}")[^"]*"/g)).toBeNull(); // no word and no secret
}, 600_000);

/** Plays all steps, and the mutations that are neither a step nor repeated in another test. */
async function playConference(conference: TestConference, administrator: Client): Promise<void> {
  const player = await Player.at(conference);
  const [secretariat, head] = [await conference.as("secretariat"), await conference.as("head-zm")];
  const send = async (by: Client, name: string, changes: object = {}, fields?: string): Promise<any> => {
    const result = await by.mutate(name, { ...validInput(name, player.ids), ...changes }, fields);
    expect([name, result.message]).toEqual([name, undefined]);
    return result;
  };
  await send(administrator, "createConference", {}, "conference { id } accessCode");
  await send(administrator, "startRoundTable", {}, "conference { id } roundTable { id } viewer { id } accessCode");
  await send(secretariat, "makeAnnouncement", {}, "announcement { id }");
  await send(secretariat, "deleteCalendar", {}, "viewer { id }");
  const receiver = { url: server.url, eventTypes: ["BALLOT_ANNULLED"] };
  const { webhook } = await send(secretariat, "createWebhook", receiver, "webhook { id } secret");
  await send(secretariat, "deleteWebhook", { webhookId: webhook.id });
  const { participation } = await send(secretariat, "addStaff", {}, "participation { id }");
  player.ids.participationId = participation.id;
  await send(secretariat, "setContact", {}, "recipient { address }");
  await send(secretariat, "sendInvitations", {}, "queuedCount");
  await smtp.waitForMail("amina.banda@example.org");
  await send(secretariat, "sendReminders", {}, "queuedCount");
  await send(secretariat, "revokeAccessCodes");

  for (const step of STEPS) await player.play(step);
  const { action } = await send(head, "planAction", { conclusionId: player.ids.recommendationId }, "action { id }");
  await send(head, "reportProgress", { actionId: action.id }, "action { id }");
}

/** Makes a client send each successful mutation again with the same key, and check that this changes nothing. */
function repeating(client: Client): Client {
  const mutate = client.mutate.bind(client);
  client.mutate = async (name, values, fields) => {
    const input = { idempotencyKey: randomUUID(), ...values };
    if (!KEYED.includes(name) || checkedKeys.has(input.idempotencyKey)) return mutate(name, values, fields);
    const first = await mutate(name, input, fields);
    if (first.code) return first;
    const before = await readWrites();
    const second = await mutate(name, input, fields);
    const left = Object.entries(NOT_REPEATED[name] ?? {}).filter(([field]) => field in first);
    expect([name, second]).toEqual([name, { ...first, ...Object.fromEntries(left) }]);
    const changed = Object.entries(await readWrites()).flatMap(([table, now]) => (now === before[table] ? [] : table));
    expect([name, changed.sort()]).toEqual([name, name === "startRoundTable" ? SIGN_IN_TABLES : []]);
    repeated.add(name);
    checkedKeys.add(input.idempotencyKey);
    return first;
  };
  return client;
}

/** Waits until counts are published and mails are sent. Returns a text for each table that changes with any write to it. */
async function readWrites(): Promise<Record<string, string>> {
  await countsArePublished(server);
  await eventually(async () => (await server.sql("SELECT FROM mail WHERE next_attempt_at IS NOT NULL")).length === 0);
  const columns = tables.map(
    (table) => `(SELECT count(*) || ' ' || sum(xmin::text::bigint) FROM "${table}") AS "${table}"`,
  );
  return (await server.sql(`SELECT ${columns.join(", ")}`))[0];
}
