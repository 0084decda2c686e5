// Covers: platform/database/
import { setTimeout as sleep } from "node:timers/promises";
import { afterAll, afterEach, beforeAll, describe, expect, it } from "@jest/globals";
import pg from "pg";
import { DataSource } from "typeorm";
import { dataSourceOptions } from "../../../src/server/data-source.js";
import { Database } from "../../../src/platform/database/database.js";
import { isTemporary } from "../../../src/platform/database/errors.js";
import { eventually } from "../../support/eventually.js";
import { expectMetrics, readMetrics } from "../../support/metrics.js";
import { openBallot } from "../../support/open-round-table.js";
import { propose } from "../../support/plenary.js";
import { readBallot } from "../../support/secret-ballots.js";
import { createWebhook, Receiver } from "../../support/webhooks.js";
import { Installation } from "./installation.js";
import { type PrivatePostgres, startPrivatePostgres } from "./private-postgres.js";
import { RECOVERY_MS, Traffic } from "./traffic.js";

/** Longer than a query and the ROLLBACK after it may take (5 s each), an idle transaction, and the wait for a connection (10 s). */
const FROZEN_MS = 12_000;

let postgres: PrivatePostgres;
let installation: Installation;
let traffic: Traffic | undefined;
const receiver = new Receiver();
beforeAll(async () => {
  postgres = await startPrivatePostgres();
  installation = new Installation(postgres.url);
  await installation.startNode();
  await receiver.open();
});
afterEach(async () => {
  postgres.resume();
  await traffic?.stop();
});
afterAll(async () => {
  receiver.close();
  await installation?.close();
  await postgres?.close();
});

describe("a frozen PostgreSQL", () => {
  it("makes the server refuse everything in time, and all its work continues afterwards", async () => {
    const { conference, roundTable } = (traffic = await Traffic.start(installation));
    const input = { conferenceId: conference.id, url: receiver.url, eventTypes: ["BALLOT_OPENED", "BALLOT_CLOSED"] };
    const webhook = await createWebhook(await conference.as("secretariat"), input);
    const recommendationId = await propose(roundTable, "head-zm", { title: "Timed", text: "A text." });
    receiver.status = null;
    const ballotId = await openBallot({ ...roundTable, recommendationId });
    await receiver.until(1);
    await roundTable.chair.mutate("lockBallot", { ballotId, seconds: 5 });

    await postgres.freeze();
    const refusals = traffic.refusals.length;
    const frozenLongEnough = sleep(FROZEN_MS);
    // The server cannot store that this delivery has succeeded.
    receiver.requests[0]!.response.writeHead(204).end();
    receiver.status = 204;
    const askedAt = performance.now();
    expect(await installation.nodes[0]!.readiness()).toBe("503 unavailable");
    const metrics = Object.fromEntries(await readMetrics(installation));
    expect(metrics).toMatchObject({ ready: 0, webhooks_failing: NaN, trail_lag_seconds: NaN });
    expect(performance.now() - askedAt).toBeLessThan(RECOVERY_MS);
    await eventually(() => traffic!.refusals.length >= refusals + 4, 30_000, "refusals");
    const { acknowledged } = traffic;
    await frozenLongEnough;
    expect(traffic.acknowledged).toBe(acknowledged);

    postgres.resume();
    const isClosed = async (): Promise<boolean> =>
      (await readBallot(roundTable.chair, ballotId).catch(() => null))?.decision != null;
    await Promise.all([
      traffic.expectRecovery(),
      eventually(isClosed, RECOVERY_MS, "the scheduled close"),
      eventually(() => receiver.requests.length >= 2, RECOVERY_MS, "the next webhook"),
      expectNotifications(),
    ]);
    await webhook.delivered(2);
    await expectMetrics(installation, { ready: 1, webhooks_failing: 0, health_checks_failed: 0 });
    expect(new Set(receiver.ids).size).toBe(receiver.ids.length);
    await traffic.finish();
  });

  it("never gets a COMMIT for the first half of a transaction that timed out", async () => {
    await installation.sql("CREATE TABLE half (id int)");
    const options = dataSourceOptions(postgres.url, { pool: 1 });
    const source = await new DataSource({ ...options, extra: { ...options.extra, query_timeout: 1_000 } }).initialize();
    try {
      const database = new Database(source, 1);
      const failed = database.transaction(async (tx) => {
        await tx.query("INSERT INTO half VALUES (1)");
        await postgres.freeze();
        await tx.query("INSERT INTO half VALUES (2)");
      });
      expect(await failed.catch(isTemporary)).toBe(true);
      postgres.resume();
      await eventually(() => database.transaction((tx) => tx.query("SELECT")).then(Boolean, () => false));
      expect(await installation.sql("SELECT id FROM half")).toEqual([]);
    } finally {
      postgres.resume();
      await source.destroy();
    }
  });
});

describe("a connection that is lost between two statements of a transaction", () => {
  it("counts as a temporary error", async () => {
    const source = await new DataSource(dataSourceOptions(postgres.url)).initialize();
    const failed = new Database(source, 1).transaction(async (tx) => {
      const [{ pid }] = await tx.query("SELECT pg_backend_pid() AS pid");
      await installation.sql("SELECT pg_terminate_backend($1)", [pid]);
      await eventually(() => tx.queryRunner!.isReleased);
      await tx.query("SELECT");
    });
    expect(await failed.catch(isTemporary).finally(() => source.destroy())).toBe(true);
  });
});

/** A server sends notifications only on a connection on which it also listens. */
async function expectNotifications(): Promise<void> {
  const client = new pg.Client({ connectionString: postgres.url });
  let count = 0;
  client.on("notification", () => (count += 1));
  await client.connect();
  try {
    await client.query("LISTEN rotunda_live");
    await eventually(() => count >= 3, RECOVERY_MS, "notifications");
  } finally {
    await client.end();
  }
}
