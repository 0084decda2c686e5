// Covers: platform/database/ server/health-metrics.ts
import { setTimeout as sleep } from "node:timers/promises";
import { beforeAll, describe, expect, it } from "@jest/globals";
import { BreakableProxy } from "../client/breakable-proxy.js";
import type { Client, Watch } from "../support/client.js";
import { buildConference, type TestConference } from "../support/conference.js";
import { expectMetrics } from "../support/metrics.js";
import { restoreTopic } from "../support/restore.js";
import { followRoundTable, openBallot, openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { openServer, useServer } from "../support/server.js";
import { TestSmtpServer } from "../support/smtp-server.js";
import { WEBHOOKS_ON } from "../support/webhooks.js";

const COMMENTS = "seq ... on CommentPostedEvent { comment { id body } }";

const server = useServer({}, { pollEvents: 100 });
let conference: TestConference;
let roundTable: OpenRoundTable;
let watcher: Client;
beforeAll(async () => {
  conference = await buildConference(server, { africanDelegations: 12 });
  roundTable = await openRoundTable(conference);
  watcher = await conference.as("rapporteur-africa");
});

const post = async (body: string): Promise<string> =>
  (await roundTable.chair.execute("PostComment", { recommendationId: roundTable.recommendationId, body })).comment.id;
const follow = (): Promise<Watch> => followRoundTable(watcher, roundTable.id, COMMENTS);
const eventsOf = (watch: Watch): any[] => watch.messages.map(({ data }) => data.roundTableEvents);
const textsOf = (watch: Watch): unknown[] => eventsOf(watch).map(({ comment }) => comment.body);
/** The error code with which a subscription ended. */
const endOf = async (watch: Watch): Promise<string> => ((await watch.ended) as any)[0].extensions.code;

describe("a database that closes all connections repeatedly", () => {
  const dropConnections = (): Promise<unknown> =>
    server.sql(
      `SELECT pg_terminate_backend(pid) FROM pg_stat_activity
       WHERE datname = current_database() AND application_name ~ '^rotunda [0-9]+$'`,
    );

  it("keeps every confirmed mutation, applies it once, and sends each event once", async () => {
    const ballotId = await openBallot(roundTable);
    const events = await follow();
    await post("The subscription has started.");
    await events.until(1);
    let failures = 0;
    const enough = 10;
    /** Sends a mutation again with the same idempotency key until the server confirms it, as the API documentation requires. */
    const untilAcknowledged = async (send: () => Promise<any>): Promise<any> => {
      for (let attempt = 0; attempt < 200; attempt += 1) {
        const answer = await send().catch((error: Error) => error);
        if (!(answer instanceof Error)) return answer;
        expect(answer.message).toMatch(/UNAVAILABLE|UNAUTHENTICATED|INTERNAL/);
        failures += 1;
        await sleep(40);
      }
      throw new Error("The server never confirmed the mutation.");
    };
    const heads = [...roundTable.heads];
    const working = Promise.all(
      heads.map(async ([ref, head]) => {
        const ids: string[] = [];
        while (ids.length < 8 || failures < enough) {
          const body = `${ref} ${ids.length}`;
          const input = { recommendationId: roundTable.recommendationId, body, idempotencyKey: body };
          ids.push((await untilAcknowledged(() => head.execute("PostComment", input))).comment.id);
        }
        const vote = { ballotId, choice: "FOR", idempotencyKey: ref };
        const voted = await untilAcknowledged(() => head.execute("CastVote", vote));
        expect(voted.__typename).toBe("CastVoteSuccess");
        return ids;
      }),
    );
    while (failures < enough) {
      await dropConnections();
      await sleep(100);
    }
    const ids = (await working).flat();
    const stored = await server.sql<{ id: string }>(
      "SELECT id FROM comment WHERE round_table_id = $1 AND body ~ '^head-'",
      [roundTable.id],
    );
    expect(stored.map(({ id }) => id).sort()).toEqual(ids.sort());
    const closed = await untilAcknowledged(() => roundTable.chair.execute("CloseBallot", { ballotId }));
    expect(closed.ballot.tally).toEqual({ for: heads.length, against: 0, abstain: 0 });
    // The first comment, these comments, the votes and the closing of the ballot.
    const count = 1 + ids.length + heads.length + 1;
    await events.until(count, 20_000);
    const [{ seq: first }] = eventsOf(events);
    expect(eventsOf(events).map(({ seq }) => seq)).toEqual(Array.from({ length: count }, (_, index) => first + index));
    events.stop();
  });
});

describe("a database that fails while the server loads the data of an event", () => {
  /** Makes the next reads of comments fail with a connection error, except in the transaction that writes them. */
  async function failReads(times: number): Promise<void> {
    await server.sql(`
      CREATE SEQUENCE comment_reads;
      CREATE FUNCTION read_comment() RETURNS boolean LANGUAGE plpgsql AS $$
        BEGIN
          IF nextval('comment_reads') <= ${times} THEN RAISE 'planted' USING ERRCODE = 'connection_failure'; END IF;
          RETURN true;
        END $$;
      ALTER TABLE comment RENAME TO stored_comment;
      CREATE VIEW comment AS SELECT * FROM stored_comment
        WHERE CASE WHEN xmin = pg_current_xact_id_if_assigned()::xid THEN true ELSE read_comment() END`);
  }
  const readsThatFailed = async (): Promise<number> =>
    (await server.sql("SELECT last_value::int AS reads FROM comment_reads"))[0].reads;
  const repair = (): Promise<unknown> =>
    server.sql(`
      DROP VIEW comment;
      ALTER TABLE stored_comment RENAME TO comment;
      DROP FUNCTION read_comment;
      DROP SEQUENCE comment_reads`);

  it("only delays the event if it recovers soon", async () => {
    const events = await follow();
    await failReads(3);
    try {
      const id = await post("delayed");
      await events.until(1);
      expect(events.messages.map(({ errors }) => errors)).toEqual([undefined]);
      expect(eventsOf(events)).toMatchObject([{ comment: { id, body: "delayed" } }]);
      expect(await readsThatFailed()).toBeGreaterThan(3);
    } finally {
      await repair();
    }
    events.stop();
  });

  it("ends the subscription with UNAVAILABLE if it does not recover, and a new subscription gets the event", async () => {
    const query = `subscription E($id: ID!, $after: String) { roundTableEvents(roundTableId: $id, after: $after) { ${COMMENTS} } }`;
    const { data } = await roundTable.chair.run("Room", { roundTableId: roundTable.id });
    const variables = { id: roundTable.id, after: data.roundTable.liveCursor };
    const events = watcher.subscribe(query, variables);
    await failReads(1_000_000);
    let id: string;
    try {
      id = await post("unavailable");
      expect(await endOf(events)).toBe("UNAVAILABLE");
      expect(events.messages).toEqual([]);
    } finally {
      await repair();
    }
    const again = watcher.subscribe(query, variables);
    await again.until(1);
    expect(eventsOf(again)).toMatchObject([{ comment: { id, body: "unavailable" } }]);
    again.stop();
  });
});

describe("the metrics of a node without requests", () => {
  const HEALTHY = { ready: 1, health_checks_failed: 0, ballot_keys_missing: 0, webhooks_failing: 0, mails_waiting: 0 };

  it("show a database that is away, and no value from before", async () => {
    const url = new URL(server.databaseUrl);
    const proxy = new BreakableProxy(new URL(url));
    url.port = String(await proxy.open());
    const parts = { ...WEBHOOKS_ON, ...new TestSmtpServer().environment() };
    const node = await openServer({ ...parts, DATABASE_URL: url.href, KEY_DIR: server.keyDir });
    try {
      await expectMetrics(node, { ...HEALTHY, redis_lost: 0, disk_full_age_seconds: Infinity });
      proxy.isDown = true;
      proxy.cut();
      const unknown = { ballot_keys_missing: NaN, webhooks_failing: NaN, mails_waiting: NaN, trail_lag_seconds: NaN };
      await expectMetrics(node, { ...unknown, ready: 0, health_checks_failed: 4 });
      proxy.isDown = false;
      await expectMetrics(node, HEALTHY);
    } finally {
      await node.close();
      await proxy.close();
    }
  });

  it("show a database that answers, but has lost its tables", async () => {
    await server.sql("ALTER TABLE live_event RENAME TO hidden_event");
    try {
      await expectMetrics(server, { ready: 0 });
      expect((await fetch(new URL("/readyz", server.url))).status).toBe(503);
    } finally {
      await server.sql("ALTER TABLE hidden_event RENAME TO live_event");
    }
    await expectMetrics(server, HEALTHY);
  });

  it("show a check that fails although the database answers", async () => {
    await server.sql("ALTER TABLE ballot_seal RENAME TO hidden_seal");
    try {
      await expectMetrics(server, { ...HEALTHY, health_checks_failed: 1, ballot_keys_missing: NaN });
      expect(server.logged.join()).toContain("a metric could not be read");
    } finally {
      await server.sql("ALTER TABLE hidden_seal RENAME TO ballot_seal");
    }
    await expectMetrics(server, HEALTHY);
  });
});

describe("a database that was restored", () => {
  const newest = async (): Promise<number> =>
    (await server.sql("SELECT last_seq::int AS seq FROM live_topic WHERE topic_id = $1", [roundTable.id]))[0].seq;

  it("ends subscriptions with EPOCH_CHANGED if it is a different database, and clients can load everything again", async () => {
    const events = await follow();
    await post("before");
    await events.until(1);
    await server.sql("UPDATE live_incarnation SET identity = 'of another database'");
    expect(await endOf(events)).toBe("EPOCH_CHANGED");
    const after = events.messages[0].extensions.live.cursor;
    const query =
      "subscription E($id: ID!, $after: String) { roundTableEvents(roundTableId: $id, after: $after) { seq } }";
    const resumed = watcher.subscribe(query, { id: roundTable.id, after });
    await resumed.until(1);
    expect(resumed.messages[0].errors[0].extensions.code).toBe("EPOCH_CHANGED");
    const reloaded = await follow();
    await post("after");
    await reloaded.until(1);
    expect(textsOf(reloaded)).toEqual(["after"]);
    reloaded.stop();
  });

  it("ends subscriptions with EPOCH_CHANGED if events are missing, and clients can load everything again", async () => {
    const events = await follow();
    await post("kept");
    await post("undone");
    await events.until(2);
    await restoreTopic(server, roundTable.id, (await newest()) - 1);
    expect(await endOf(events)).toBe("EPOCH_CHANGED");
    const reloaded = await follow();
    await post("after");
    await reloaded.until(1);
    expect(textsOf(reloaded)).toEqual(["after"]);
    reloaded.stop();
  });

  it("ends subscriptions with EPOCH_CHANGED if other events have replaced those that were sent", async () => {
    const events = await follow();
    for (const body of ["one", "two", "three"]) await post(body);
    await events.until(3);
    await restoreTopic(server, roundTable.id, (await newest()) - 2);
    for (const body of ["another two", "another three", "four"]) await post(body);
    expect(await endOf(events)).toBe("EPOCH_CHANGED");
    expect(textsOf(events)).toEqual(["one", "two", "three"]);
  });
});
