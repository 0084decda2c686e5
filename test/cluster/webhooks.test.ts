// Covers: docs/api/webhooks.md extensions/webhooks/
import { spawn } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, it } from "@jest/globals";
import { packageRoot } from "../../src/platform/package-root.js";
import type { Client } from "../support/client.js";
import { buildConference, type TestConference } from "../support/conference.js";
import { eventually } from "../support/eventually.js";
import { faultsLogged } from "../support/faults.js";
import { openBallot, openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { expectSuccess } from "../support/presentation.js";
import { mutateTwice } from "../support/repeater.js";
import { castSecretVotes, openSecretBallot } from "../support/secret-ballots.js";
import { freePort } from "../support/server-process.js";
import { useServer } from "../support/server.js";
import { columnsContaining } from "../support/sql.js";
import { verifiedTrail } from "../support/verified-trail.js";
import { PROCEEDING_TYPES } from "../support/webhook-types.js";
import { createWebhook, Receiver, WEBHOOKS_ON } from "../support/webhooks.js";
import { openMotion, voteAndDeclare } from "../support/motions.js";

// With this pool, a single connection is left for all transactions.
const server = useServer(
  { ...WEBHOOKS_ON, DATABASE_POOL: "2" },
  { pollWebhooks: 30, pruneDeliveries: 200, webhookTimeout: 600_000 },
);
const read = (path: string): string => readFileSync(join(packageRoot(), path), "utf8");

let conference: TestConference;
let secretariat: Client;
let receiver: Receiver;
beforeEach(async () => {
  conference = await buildConference(server, { africanDelegations: 6 });
  secretariat = await conference.as("secretariat");
  receiver = await new Receiver().open();
});
afterEach(async () => {
  await server.sql("DELETE FROM webhook");
  receiver.close();
  expect(faultsLogged(server).filter((line) => !line.includes("too far behind"))).toEqual([]);
});

const create = (eventTypes = PROCEEDING_TYPES, url = receiver.url) =>
  createWebhook(secretariat, { conferenceId: conference.id, url, eventTypes });
const act = (mutation: string, input: object) => expectSuccess(secretariat.mutate(mutation, input));
const open = (name = "africa") => act("openRoundTable", { roundTableId: conference.roundTableIds.get(name) });

async function decide(roundTable: OpenRoundTable, terms = {}): Promise<string> {
  const ballotId = await openBallot(roundTable, terms);
  for (const head of roundTable.heads.values()) await head.execute("CastVote", { ballotId, choice: "FOR" });
  await act("closeBallot", { ballotId });
  await act("declareDecision", { ballotId });
  return ballotId;
}

describe("the management of webhooks", () => {
  it("deletes a webhook when the access code of its creator is replaced", async () => {
    const { id } = await create();
    const replaceCodeOf = async (person: Client): Promise<unknown[]> => {
      const { data } = await person.send("{ viewer { participations { id } } }");
      await act("reissueAccessCode", { participationId: data.viewer.participations[0].id });
      return server.sql("SELECT id FROM webhook");
    };
    expect(await replaceCodeOf(await conference.as("head-zm"))).toEqual([{ id }]);
    expect(await replaceCodeOf(secretariat)).toEqual([]);
  });

  it("is only for the secretariat of the conference", async () => {
    const webhook = await create();
    await open();
    const [delivery] = await webhook.delivered(1);
    const other = await buildConference(server);
    for (const [client, code] of [
      [await conference.as("facilitator-africa"), "NOT_ENTITLED"],
      [await conference.as("head-zm"), "NOT_ENTITLED"],
      [await other.as("secretariat"), "NOT_FOUND"],
      [await server.administrator(), "NOT_FOUND"],
    ] as const) {
      const input = { conferenceId: conference.id, url: receiver.url, eventTypes: PROCEEDING_TYPES };
      expect((await client.mutate("createWebhook", input)).code).toBe(code);
      expect((await client.mutate("deleteWebhook", { webhookId: webhook.id })).code).toBe("NOT_FOUND");
      expect((await client.mutate("redeliverWebhook", { deliveryId: delivery.id })).code).toBe("NOT_FOUND");
      const { data } = await client.send(`{ conference(id: "${conference.id}") { webhooks { url } } }`);
      expect(data.conference?.webhooks ?? null).toBeNull();
    }
  });

  it("is not for API tokens", async () => {
    const { id } = await create();
    const { token } = await secretariat.mutate(
      "createApiToken",
      { conferenceId: conference.id, name: "Board" },
      "token",
    );
    const program = server.client(token);
    const { data } = await program.send(`{ conference(id: "${conference.id}") { webhooks { url } } }`);
    expect(data.conference.webhooks).toBeNull();
    await expect(program.mutate("deleteWebhook", { webhookId: id })).rejects.toThrow("FORBIDDEN");
  });

  it("rejects bad input and an eleventh webhook, and creates nothing for a retry", async () => {
    const input = { conferenceId: conference.id, url: receiver.url, eventTypes: PROCEEDING_TYPES };
    const send = (change: object) => secretariat.mutate("createWebhook", { ...input, ...change }, "secret");
    for (const url of ["nonsense", "ftp://example.org", "https://a:b@example.org"])
      expect((await send({ url })).reason).toBe("WEBHOOK_URL_INVALID");
    expect((await send({ url: "https://[::ffff:10.0.0.1]" })).reason).toBe("WEBHOOK_URL_REFUSED");
    expect((await send({ eventTypes: [] })).reason).toBe("VALUE_MISSING");
    const first = await send({ idempotencyKey: "a" });
    const others = await Promise.all(Array.from({ length: 10 }, () => send({})));
    expect(others.flatMap(({ reason }) => reason ?? [])).toEqual(["TOO_MANY_WEBHOOKS"]);
    expect(others).not.toContainEqual(first);
    expect(await send({ idempotencyKey: "a" })).toEqual(first);
  });

  it("stores no secret, and records creating and deleting in the audit trail", async () => {
    const { id, secret } = await create();
    const key = secret.replace("whsec_", "");
    expect(await columnsContaining(server, [key, Buffer.from(key, "base64").toString("hex")])).toEqual([]);
    receiver.status = null;
    await open();
    await receiver.until(1);
    await expectSuccess(mutateTwice(secretariat, "deleteWebhook", { webhookId: id }));
    receiver.requests[0]!.response.end();
    expect((await verifiedTrail(server, conference.id)).findings).toEqual([]);
    const entries = await server.sql(
      "SELECT kind FROM trail_entry WHERE scope_id = $1 AND kind LIKE 'WEBHOOK%' ORDER BY number",
      [conference.id],
    );
    expect(entries).toEqual([{ kind: "WEBHOOK_CREATED" }, { kind: "WEBHOOK_DELETED" }]);
    expect(await columnsContaining(server, ["private-path", receiver.ids[0]!])).toEqual([]);
  });
});

describe("the payloads of webhooks", () => {
  it("are signed, ordered and as documented, and contain a result only when it is announced", async () => {
    await open("americas"); // before the webhook exists
    const webhook = await create();
    await openRoundTable(await buildConference(server), "africa", []);
    const roundTableId = conference.roundTableIds.get("plenary");
    await open("plenary");
    await act("undoRoundTableOpening", { roundTableId });
    const plenary = await openRoundTable(conference, "plenary");
    const { recommendationId } = plenary;
    for (const locale of ["AR", "FR", "ES"])
      await act("fileTranslation", { recommendationId, expectedVersion: 1, locale, text: locale, isConformed: true });
    await act("cancelBallot", { ballotId: (await openMotion(plenary, recommendationId)).ballotId, reason: "Unmoved" });
    const motion = await openMotion(plenary, recommendationId);
    await voteAndDeclare(plenary, motion.ballotId, ["FOR"]);
    await expectSuccess(plenary.chair.mutate("proposeAnnulment", { ballotId: motion.ballotId, reason: "Misheard" }));
    await act("confirmAnnulment", { ballotId: motion.ballotId });
    await act("cancelBallot", { ballotId: await openBallot(plenary), reason: "Too early" });
    const ballotId = await decide(plenary);
    await expectSuccess(plenary.chair.mutate("proposeAnnulment", { ballotId, reason: "Wrong text" }));
    await act("confirmAnnulment", { ballotId });
    await decide(plenary);
    const conferenceId = conference.id;
    await act("arrangeConclusions", {
      conferenceId,
      preamble: [],
      expectedVersion: 0,
      recommendationIds: [recommendationId],
    });
    await act("publishConclusions", { conferenceId });
    for (const verb of ["suspend", "resume", "close"]) await act(`${verb}RoundTable`, { roundTableId });

    const log = (await webhook.delivered(22)).reverse();
    const payloads = receiver.verified(webhook.secret);
    expect(receiver.ids).toEqual(log.map(({ id }) => id));
    expect(payloads.map(({ data }) => data.roundTable.id)).toEqual(Array(22).fill(roundTableId));
    expect(payloads).toEqual([...payloads].sort((a, b) => a.data.seq - b.data.seq));
    expect(new Set(log.map(({ eventType }) => eventType))).toEqual(new Set(PROCEEDING_TYPES));
    const guide = read("docs/api/webhooks.md");
    for (const [index, { type, data }] of payloads.entries()) {
      const further = Object.keys(data).slice(3).join(", ");
      expect(guide.replaceAll("`", "")).toContain(
        `| ${type} | ${log[index].eventType} | ${further} |`.replace("  ", " "),
      );
    }
    const example = JSON.parse(/```json\n([^`]*)/.exec(guide)![1]!);
    const { data } = payloads.find(({ type }) => type === "decision.declared");
    for (const part of ["roundTable", "ballot", "decision"])
      expect(Object.keys(data[part])).toEqual(Object.keys(example.data[part]));
    expect(data.decision).toMatchObject({ outcome: "ADOPTED", tally: { for: 6, against: 0, abstain: 0 } });
    expect(JSON.stringify(payloads)).not.toContain(motion.ballotId);
    expect(payloads.find(({ type }) => type === "motion.declared").data).toMatchObject({
      motion: { id: motion.id, kind: "NO_ACTION", recommendationId, paragraphIds: null },
      result: { outcome: "CARRIED", tally: { for: 1 } },
    });
  });

  it("leave out the withheld counts of a secret ballot", async () => {
    const webhook = await create(["DECISION_DECLARED"]);
    const roundTable = await openRoundTable(conference);
    const { ballotId } = await openSecretBallot(roundTable);
    await castSecretVotes(roundTable, ballotId, Array(6).fill("FOR"));
    await act("closeBallot", { ballotId });
    await act("declareDecision", { ballotId });
    await webhook.delivered(1);
    const observer = await conference.as("observer-africa");
    const { data } = await observer.send(`{ ballot(id: "${ballotId}") { decision { outcome explanation } } }`);
    expect(receiver.verified(webhook.secret).map((one) => one.data.decision)).toEqual([
      { ...data.ballot.decision, tally: null },
    ]);
  });
});

describe("the delivery of webhooks", () => {
  it("continues when a receiver that was down is back, even if the event was deleted meanwhile", async () => {
    receiver.isDown = true;
    const webhook = await create();
    await open();
    expect(await webhook.log(([one]) => one?.attemptCount > 0)).toMatchObject([
      { state: "PENDING", failure: "CONNECTION_FAILED" },
    ]);
    await verifiedTrail(server, conference.id);
    await server.sql("DELETE FROM live_event WHERE scope_id = $1", [conference.id]);
    receiver.isDown = false;
    await server.advanceClock(40);
    expect(await webhook.delivered(1)).toMatchObject([{ failure: null, responseStatus: 204 }]);
    expect(receiver.verified(webhook.secret)).toMatchObject([{ type: "round_table.opened" }]);
  });

  it("is repeated with growing pauses after the status 500, ends, and can be started again", async () => {
    receiver.status = 500;
    const webhook = await create();
    await open();
    let [delivery] = await webhook.log(([one]) => one?.attemptCount > 0);
    for (let before = 4; delivery.state === "PENDING";) {
      const pause = (Date.parse(delivery.nextAttemptAt) - Date.parse(delivery.lastAttemptAt)) / 1_000;
      expect(pause).toBeGreaterThan(before);
      before = pause;
      // Moving the clock by days would end the session of the secretariat.
      await server.sql("UPDATE webhook_delivery SET next_attempt_at = now() WHERE attempt_count = $1", [
        delivery.attemptCount,
      ]);
      [delivery] = await webhook.log(([one]) => one.attemptCount > delivery.attemptCount);
    }
    expect(delivery).toMatchObject({ state: "FAILED", attemptCount: 12, responseStatus: 500 });
    receiver.status = 200;
    await expectSuccess(mutateTwice(secretariat, "redeliverWebhook", { deliveryId: delivery.id }));
    await webhook.delivered(1);
    expect(receiver.ids).toEqual(Array(13).fill(delivery.id));
    expect(new Set(receiver.verified(webhook.secret).map((one) => JSON.stringify(one))).size).toBe(1);
  });

  it("does not wait for slow receivers of other webhooks, and holds no database connection for them", async () => {
    const slow = await new Receiver().open();
    slow.status = null;
    for (let count = 0; count < 9; count += 1) await create(PROCEEDING_TYPES, slow.url);
    const webhook = await create();
    await open();
    await slow.until(9);
    await open("americas");
    await webhook.delivered(2);
    expect(slow.requests).toHaveLength(9);
    slow.close();
  });

  it("has a log with pages and a limited size", async () => {
    const { id } = await create();
    await server.sql(
      `WITH counted AS (UPDATE webhook SET last_delivery = 10001)
       INSERT INTO webhook_delivery (id, webhook_id, number, event_type, payload, state, last_attempt_at, next_attempt_at)
       SELECT gen_random_uuid(), $1, number, 'BALLOT_OPENED', number, state, now() - make_interval(days => age),
              CASE state WHEN 'PENDING' THEN now() + interval '1 day' END
       FROM (VALUES (1, 'PENDING', 0), (2, 'PENDING', 31), (9001, 'DELIVERED', 0), (9002, 'DELIVERED', 0),
                    (9003, 'FAILED', 31), (9004, 'FAILED', 29)) v(number, state, age)`,
      [id],
    );
    const page = async (args: string) => {
      const fields = `deliveries(${args}) { totalCount nodes { payload } pageInfo { endCursor } }`;
      const { data } = await secretariat.send(`{ conference(id: "${conference.id}") { webhooks { ${fields} } } }`);
      return data.conference.webhooks[0].deliveries;
    };
    await eventually(async () => (await page("first: 1")).totalCount === 3);
    const notice = `the webhook ${id} is too far behind; deliveries that were dropped: 1`;
    await eventually(() => server.logged.some((line) => line.includes(notice)));
    const { nodes, pageInfo } = await page("first: 2");
    expect(nodes).toEqual([{ payload: "9004" }, { payload: "9002" }]);
    expect((await page(`after: "${pageInfo.endCursor}"`)).nodes).toEqual([{ payload: "2" }]);
    expect((await page(`last: 1, before: "${pageInfo.endCursor}"`)).nodes).toEqual([{ payload: "9004" }]);
  });
});

it("the program in docs/api/webhooks.md has at most 30 lines and posts each decision to a chat once", async () => {
  const [, program] = /^## Post each decision to a chat$.*?^```js\n(.*?)\n```$/ms.exec(read("docs/api/webhooks.md"))!;
  expect(program!.split("\n").length).toBeLessThanOrEqual(30);
  const chat = receiver;
  const roundTable = await openRoundTable(conference);
  const PORT = String(await freePort());
  const url = `http://127.0.0.1:${PORT}/`;
  const webhook = await create(PROCEEDING_TYPES, url);
  const env = { PORT, WEBHOOK_SECRET: webhook.secret, CHAT_URL: chat.url };
  const child = spawn(process.execPath, ["--input-type=module", "-e", program!], { cwd: packageRoot(), env });
  try {
    await eventually(() => child.stdout.read() !== null, 30_000, "the start of the program");
    expect((await fetch(url, { method: "POST", body: '{"type":"decision.declared"}' })).status).toBe(401);
    chat.status = 503;
    await decide(roundTable, { question: "Agreed, <!channel>?" });
    const [{ id: deliveryId }] = await webhook.log(([newest]) => newest?.responseStatus === 500);
    chat.status = 200;
    chat.requests.length = 0;
    for (let count = 0; count < 2; count += 1) {
      await act("redeliverWebhook", { deliveryId });
      await webhook.delivered(3);
    }
    expect(chat.requests.map(({ body }) => JSON.parse(body))).toEqual([
      { text: expect.stringMatching(/^Africa: Agreed, !channel\? Adopted/) },
    ]);
  } finally {
    child.kill();
  }
});
