// Covers: audit-trail/ event-log/ platform/database/
import { afterEach, beforeEach, expect, it } from "@jest/globals";
import type { Client } from "../support/client.js";
import { runCommand } from "../support/command.js";
import { buildConference } from "../support/conference.js";
import { eventually } from "../support/eventually.js";
import { Follower } from "../support/follower.js";
import { openBallot, type OpenRoundTable, openRoundTable } from "../support/open-round-table.js";
import { type Forwarder, type OwnPostgres, OwnServers, sql, urlAt } from "../support/own-postgres.js";
import type { OpenServer } from "../support/server.js";
import { step } from "../support/step.js";
import { verifiedTrail, waitForCompleteTrail } from "../support/verified-trail.js";

/** docs/operating/faults.md promises this. */
const RECOVERY_MS = 10_000;
const CURSOR = "query C($id: ID!) { roundTable(id: $id) { liveCursor } }";

let servers: OwnServers;
let primary: OwnPostgres;
let standby: OwnPostgres;
/** The way from the standby to the primary. */
let replication: Forwarder;
/** What DATABASE_URL names. */
let address: Forwarder;
let node: OpenServer;
let conferenceId: string;
let roundTable: OpenRoundTable;
const followers: Follower[] = [];

beforeEach(async () => {
  servers = await OwnServers.create();
  primary = await servers.startPostgres();
  replication = await servers.forward(primary.port);
  standby = await servers.startPostgres({ primaryPort: replication.port });
  address = await servers.forward(primary.port);
  node = await servers.startNode(urlAt(address.port));
  const conference = await buildConference(node);
  conferenceId = conference.id;
  roundTable = await openRoundTable(conference);
  await waitForCompleteTrail(node, conferenceId);
});
afterEach(async () => {
  for (const follower of followers.splice(0)) follower.stop();
  await servers.close();
});

it("two nodes continue after a failover that loses changes, record it once, and still notice a rewrite", async () => {
  const other = await servers.startNode(urlAt(address.port));
  const ballotId = await openBallot(roundTable);
  const heads = [...roundTable.heads.values()];
  for (const head of heads.slice(0, 3)) await head.execute("CastVote", { ballotId, choice: "FOR" });
  await waitForCompleteTrail(node, conferenceId);
  const survivingHead = await newestEntry();
  await waitForStandby(primary, standby);
  replication.cut();
  const follower = await follow(other);
  for (const at of [node, other, node, other]) {
    await comment(at, "lost");
    await waitForCompleteTrail(node, conferenceId);
  }
  const lostHead = await newestEntry();
  const lostCursor = await liveCursor(node);
  await eventually(() => follower.events.length === 4);

  await step("the address leads to the standby before it is promoted", async () => {
    await primary.crash();
    address.leadTo(standby.port);
    await eventually(() => node.logged.some((line) => line.includes("the database server is a standby")));
    expect(await readiness(node)).toBe(503);
    await expect(comment(node, "refused")).rejects.toThrow('"code":"UNAVAILABLE"');
  });
  await step("the promotion", async () => {
    await sql(standby.url, "SELECT pg_promote()");
    await Promise.all([node, other].map((at) => expectService(at, "after")));
    for (const head of heads.slice(3)) await head.execute("CastVote", { ballotId, choice: "AGAINST" });
    const closed = await roundTable.chair.mutate("closeBallot", { ballotId }, "ballot { tally { for against } }");
    expect(closed.ballot.tally).toEqual({ for: 3, against: 3 });
    expect(await comments()).toEqual(["after"]);
  });
  await step("subscribers reload instead of mixing both histories", async () => {
    await eventually(() => follower.errorCode !== null);
    expect([follower.errorCode, follower.events.length]).toEqual(["EPOCH_CHANGED", 4]);
    await eventually(
      async () => (await node.sql("SELECT FROM live_incarnation WHERE identity ~ ':00000002:'")).length > 0,
    );
    const resumed = await follow(node, lostCursor);
    await eventually(() => resumed.errorCode !== null);
    expect([resumed.errorCode, resumed.events]).toEqual(["EPOCH_CHANGED", []]);
    const reloaded = await follow(other);
    await comment(node, "seen");
    await eventually(() => reloaded.events.length === 1);
  });
  await step("the audit trail", async () => {
    const { findings, notes } = await verifiedTrail(node, conferenceId);
    expect(findings).toEqual([]);
    expect(notes).toContainEqual(expect.stringMatching(/PostgreSQL was on a new timeline, 2,/));
    expect(await timelineEntries()).toEqual([expect.objectContaining({ previousTimeline: 1, timeline: 2 })]);
    expect([...node.logged, ...other.logged].filter((line) => /was rewritten|INTERNAL_SERVER/.test(line))).toEqual([]);
    const verify = (head: string) => runCommand(node, "audit", ["verify", conferenceId, "--since", head]);
    expect(await verify(survivingHead)).toMatchObject({ code: 0 });
    expect(await verify(lostHead)).toMatchObject({ code: 1, out: expect.stringContaining("head that was kept") });
  });
  await step("the failover excuses no second loss", async () => {
    await other.close();
    await comment(node, "known");
    await waitForCompleteTrail(node, conferenceId);
    await cutTrailAt(Number(survivingHead.split(":")[0]));
    await expectStuck();
  });
});

it("records the head that a failover has lost, and a node that starts later records the next failover", async () => {
  const second = await servers.startPostgres({ primaryPort: standby.port });
  await waitForStandby(primary, standby);
  replication.cut();
  await comment(node, "lost");
  await waitForCompleteTrail(node, conferenceId);
  const [number, hash] = (await newestEntry()).split(":");
  await failOver(primary, standby);
  await eventually(async () => (await timelineEntries()).length > 0, RECOVERY_MS, "the entry, without any new event");
  const first = { previousTimeline: 1, timeline: 2, lostHead: { number: Number(number), hash } };
  expect(await timelineEntries()).toEqual([first]);
  expect((await verifiedTrail(node, conferenceId)).notes.join()).toContain(`up to ${number}:${hash}`);

  await node.close();
  await waitForStandby(standby, second);
  await failOver(standby, second);
  node = await servers.startNode(urlAt(address.port));
  await comment(node, "after");
  expect((await verifiedTrail(node, conferenceId)).findings).toEqual([]);
  expect(await timelineEntries()).toEqual([first, { previousTimeline: 2, timeline: 3, lostHead: null }]);
});

it("leaves a primary that has become read-only, loses nothing, and takes no later loss for that failover", async () => {
  await Promise.all(Array.from({ length: 12 }, () => comment(node, "before"))); // opens several connections
  await waitForCompleteTrail(node, conferenceId);
  await sql(primary.url, "ALTER SYSTEM SET default_transaction_read_only = on");
  await sql(primary.url, "SELECT pg_reload_conf()");
  await eventually(async () => (await readiness(node)) === 503, RECOVERY_MS, "the status 503");
  await expect(comment(node, "refused")).rejects.toThrow('"code":"UNAVAILABLE"');
  const [known] = (await newestEntry()).split(":");
  await waitForStandby(primary, standby);
  await sql(standby.url, "SELECT pg_promote()");
  address.leadTo(standby.port); // the former primary keeps running, and so would its connections
  await eventually(async () => (await readiness(node)) === 200, RECOVERY_MS, "the status 200, without any request");
  await expectService(node, "after");
  expect(await node.sql("SELECT FROM comment WHERE body = 'before'")).toHaveLength(12);
  const remaining =
    "SELECT FROM pg_stat_activity WHERE datname = current_database() AND application_name LIKE 'rotunda % notify'";
  await eventually(async () => (await sql(primary.url, remaining)).length === 0, RECOVERY_MS, "the end of LISTEN");
  await waitForCompleteTrail(node, conferenceId);
  expect(await timelineEntries()).toEqual([{ previousTimeline: 1, timeline: 2, lostHead: null }]);
  await cutTrailAt(Number(known) - 1);
  await expectStuck();
});

it("stays stuck if the owner of the database feigns a failover with a function of their own", async () => {
  await node.sql(`
    CREATE FUNCTION public.pg_walfile_name(pg_lsn) RETURNS text LANGUAGE sql AS $$ SELECT '000000090000000000000001' $$;
    ALTER ROLE CURRENT_USER SET search_path = public, pg_catalog`);
  await cutTrailAt(1);
  await node.sql(
    "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname = current_database() AND application_name ~ '^rotunda [0-9]+$'",
  );
  await expectService(node, "after");
  await expectStuck();
  expect(await timelineEntries()).toEqual([]);
});

it("stays stuck, and doctor fails, if the audit trail was cut before the failover", async () => {
  const doctor = () => runCommand(node, "doctor", [], { PORT: "0" });
  await cutTrailAt(1);
  await expectStuck();
  await waitForStandby(primary, standby);
  await failOver(primary, standby);
  await expectService(node, "after");
  await expectStuck();
  await node.sql("SET session_replication_role = replica; UPDATE live_event SET at = at - interval '1 minute'");
  expect(await doctor()).toMatchObject({
    code: 1,
    out: expect.stringMatching(/error +audit trail: Changes of conference .* although a server runs/),
  });
  await node.close();
  await eventually(
    async () =>
      (
        await node.sql(
          "SELECT FROM pg_stat_activity WHERE datname = current_database() AND application_name ~ '^rotunda [0-9]+$'",
        )
      ).length === 0,
  );
  expect((await doctor()).out).toMatch(/warning audit trail: .* The next server that starts adds them/);
});

it("does not take a changed entry for the loss of a failover", async () => {
  const [known] = (await newestEntry()).split(":");
  await waitForStandby(primary, standby);
  await primary.crash();
  await sql(standby.url, "SELECT pg_promote()");
  await sql(
    standby.url,
    `SET session_replication_role = replica; UPDATE trail_entry SET hash = sha256(hash) WHERE number = ${known}`,
  );
  address.leadTo(standby.port);
  await expectService(node, "after");
  await expectStuck();
});

async function failOver(from: OwnPostgres, to: OwnPostgres): Promise<void> {
  await from.crash();
  await sql(to.url, "SELECT pg_promote()");
  address.leadTo(to.port);
}

async function waitForStandby(from: OwnPostgres, to: OwnPostgres): Promise<void> {
  const [{ position }] = await sql(from.url, "SELECT pg_current_wal_flush_lsn() AS position");
  const replayed = "SELECT WHERE pg_last_wal_replay_lsn() >= $1";
  await eventually(async () => (await sql(to.url, replayed, [position])).length > 0, 60_000, "the replication");
}

/** Expects that a node accepts a comment and is ready in the promised time. */
async function expectService(at: OpenServer, body: string): Promise<void> {
  const isServing = async (): Promise<boolean> =>
    (await comment(at, body).then(
      () => true,
      () => false,
    )) && (await readiness(at)) === 200;
  await eventually(isServing, RECOVERY_MS, "the service");
}

/** Expects that the node reports a rewrite after a new event, and adds nothing to the audit trail. */
async function expectStuck(): Promise<void> {
  const head = await newestEntry();
  await comment(node, "waits");
  const reports = (): number => node.logged.filter((line) => line.includes("was rewritten")).length;
  const before = reports();
  await eventually(() => reports() > before + 1, 30_000, "two reports of the rewrite");
  expect(await newestEntry()).toBe(head);
}

/** Deletes the entries after this one, as a superuser can. */
async function cutTrailAt(number: number): Promise<void> {
  await node.sql(`SET session_replication_role = replica;
    DELETE FROM trail_head WHERE number > ${number}; DELETE FROM trail_entry WHERE number > ${number}`);
}

async function comment(at: OpenServer, body: string): Promise<void> {
  const { recommendationId } = roundTable;
  expect((await chairAt(at).execute("PostComment", { recommendationId, body })).__typename).toBe("PostCommentSuccess");
}

const chairAt = (at: OpenServer): Client => at.client(roundTable.chair.token);
const readiness = async (at: OpenServer): Promise<number> => (await fetch(new URL("/readyz", at.url))).status;
const liveCursor = async (at: OpenServer): Promise<string> =>
  (await chairAt(at).send(CURSOR, { id: roundTable.id })).data.roundTable.liveCursor;
const comments = async (): Promise<string[]> =>
  (await node.sql("SELECT DISTINCT body FROM comment")).map(({ body }) => body);

async function follow(at: OpenServer, after?: string): Promise<Follower> {
  followers.push(new Follower(() => at.url, roundTable.chair.token!, roundTable.id, after ?? (await liveCursor(at))));
  return followers.at(-1)!;
}

/** Returns NUMBER:HASH. */
async function newestEntry(): Promise<string> {
  const newest = "SELECT number || ':' || encode(hash, 'hex') AS head FROM trail_entry ORDER BY number DESC LIMIT 1";
  return (await node.sql(newest))[0].head;
}

async function timelineEntries(): Promise<unknown[]> {
  const rows = await node.sql("SELECT content FROM trail_entry WHERE kind = 'TRAIL_TIMELINE_CHANGED' ORDER BY number");
  return rows.map(({ content }) => JSON.parse(content).body);
}
