// Covers: event-log/ platform/database/
import { setTimeout as sleep } from "node:timers/promises";
import { afterAll, beforeAll, describe, expect, it } from "@jest/globals";
import { loseNotifications, query, readChaosCounts, rollBackTransactions } from "../support/chaos-database.js";
import { type ChaosRedis, startChaosRedis } from "../support/chaos-redis.js";
import { type Cluster, startCluster } from "../support/cluster.js";
import { eventually } from "../support/eventually.js";
import { Follower } from "../support/follower.js";
import { DemoPeople } from "../support/demo-people.js";
import { volume } from "../support/quick.mjs";
import { redisUrl } from "../support/services.js";
import { eventsInLog, firstDifference, seqOf } from "../support/received-events.js";

/** The test stops after this many events. A node that is frozen during a mutation blocks the round table for a while. */
const EVENTS = Number(process.env["CHAOS_EVENTS"] ?? 120);
const RECONNECTS = 3 * EVENTS;
/** A person may have five WebSockets per node. */
const FOLLOWERS = ["fr", "de", "es", "it", "pt", "be", "nl", "at", "pl", "se"].map((code) => `delegate-${code}`);
const PINNED = ["fi", "dk", "gr"].map((code) => `delegate-${code}`);
const AUTHORS = ["cz", "hu", "ie"].map((code) => `delegate-${code}`);
const VISITORS = ["ro", "bg"].map((code) => `delegate-${code}`);

describe.each(["postgres", "redis"])("three nodes with an unreliable %s transport", (name) => {
  let cluster: Cluster | null;
  let redis: ChaosRedis | null = null;
  let people: DemoPeople;
  let tableId: string;
  let recommendationId: string;
  /** The texts of all comments that were sent, and of those that the server confirmed. */
  const sent = new Set<string>();
  const acknowledged = new Set<string>();
  const followers: Follower[] = [];
  let writing = true;

  beforeAll(async () => {
    const url = name === "redis" ? await redisUrl() : "";
    if (url) redis = await startChaosRedis(url);
    const environment = { TRANSPORT: name, ...(redis && { REDIS_URL: redis.url }) };
    cluster = url === null ? null : await startCluster(3, environment, loseNotifications);
    if (!cluster) return;
    people = new DemoPeople(cluster);
    const [row] = await query<{ table: string; text: string }>(
      cluster.databaseUrl,
      `SELECT t.id AS table, r.id AS text FROM round_table t JOIN recommendation r ON r.round_table_id = t.id WHERE t.code = 'EUR' LIMIT 1`,
    );
    [tableId, recommendationId] = [row!.table, row!.text];
    for (const code of [...FOLLOWERS, ...PINNED, ...AUTHORS, ...VISITORS]) await people.token(code);
    await rollBackTransactions(cluster.databaseUrl);
  });
  afterAll(async () => {
    writing = false;
    for (const one of followers) one.stop();
    await cluster?.close();
    await redis?.close();
  });

  /** Posts unique comments on any node. If the node is stopped, a comment without a response may or may not be stored. */
  const write = async (code: string): Promise<void> => {
    for (let n = 1; writing; n += 1) {
      const body = `${code} ${n}`;
      sent.add(body);
      const posting = people.client(code).then((author) => author.execute("PostComment", { recommendationId, body }));
      await posting.then(
        () => acknowledged.add(body),
        () => undefined,
      );
      await sleep(20);
    }
  };
  const comeAndGo = async (code: string): Promise<void> => {
    for (let n = 0; writing; n += 1) {
      const mutation = n % 2 === 0 ? "checkIn" : "checkOut";
      await people
        .client(code)
        .then((delegate) => delegate.mutate(mutation, { roundTableId: tableId }))
        .catch(() => undefined);
      await sleep(40);
    }
  };
  const resumes = (some: readonly Follower[]): number => some.reduce((sum, one) => sum + one.resumes, 0);
  /** Breaks one connection after the other. Each client reconnects to any running node. */
  const breakConnections = async (movable: readonly Follower[]): Promise<void> => {
    const isEnough = (): boolean => resumes(movable) >= RECONNECTS && movable[0]!.events.length >= EVENTS;
    for (let turn = 0; !isEnough() && turn < 4_000; turn += 1) {
      // Further reconnections take processor time from the writers, whose events the test still waits for.
      await sleep(resumes(movable) < RECONNECTS ? 10 : volume({ full: 10, quick: 200 }));
      movable[turn % movable.length]!.disconnect();
    }
  };
  const killOneAndFreezeOne = async (): Promise<void> => {
    const { nodes } = cluster!;
    await sleep(1_500);
    people.runningNodes.delete(2);
    nodes[2]!.signal("SIGKILL");
    await sleep(500);
    people.runningNodes.delete(1);
    nodes[1]!.signal("SIGSTOP");
    const thawing = sleep(10_000).then(() => nodes[1]!.signal("SIGCONT"));
    await sleep(1_500);
    await cluster!.restart(2);
    people.runningNodes.add(2);
    await thawing;
    people.runningNodes.add(1);
  };

  it("send each event exactly once to every client, and none of a mutation that was rolled back", async () => {
    if (!cluster) return;
    const result = await (await people.client(AUTHORS[0]!)).run("Room", { roundTableId: tableId });
    const after = result.data.roundTable.liveCursor as string;
    const follow = async (code: string, node: () => number): Promise<Follower> => {
      const one = new Follower(() => people.urlOf(node()), await people.token(code), tableId, after);
      followers.push(one);
      return one;
    };
    const movable = await Promise.all(
      FOLLOWERS.flatMap((code) => [1, 2, 3].map(() => follow(code, () => people.anyNode()))),
    );
    // These connections are not cut. One client follows the node that is killed, another the node that is frozen.
    const pinned = await Promise.all(PINNED.map((code, node) => follow(code, () => node)));
    const writers = [...AUTHORS.map(write), ...VISITORS.map(comeAndGo)];
    // A subscription that is still starting when its node freezes ends with UNAVAILABLE, and these clients do not retry.
    await eventually(() => pinned.every(({ events }) => events.length > 0), 60_000, "the first event on each node");
    await Promise.all([killOneAndFreezeOne(), breakConnections(movable)]);
    writing = false;
    await Promise.all(writers);

    const log = await eventsInLog(cluster.databaseUrl, tableId, seqOf(after));
    const all = [...movable, ...pinned];
    const behind = (): Follower[] => all.filter((one) => one.events.length < log.length);
    await eventually(() => behind().length === 0, 20_000, "the end of the log everywhere").catch((error: unknown) => {
      const states = behind().map(({ events, errorCode, eventsAfterEnd }) => ({
        events: events.length,
        errorCode,
        eventsAfterEnd,
      }));
      throw new Error(`${String(error)}; of ${log.length} events: ${JSON.stringify(states)}`, { cause: error });
    });
    expect(log.map((event) => event.seq)).toEqual(log.map((_, index) => seqOf(after) + 1 + index));
    expect(all.map((one) => firstDifference(one.events, log))).toEqual(all.map(() => null));
    expect(all.map((one) => one.errorCode ?? one.eventsAfterEnd)).toEqual(all.map(() => 0));

    const kept = new Set(log.filter((event) => event.kind === "COMMENT_POSTED").map((event) => event.about!));
    const seen = new Set(all.flatMap((one) => one.events.flatMap((event) => event.about ?? [])));
    const undone = [...sent].filter((body) => !kept.has(body));
    expect(undone.filter((body) => seen.has(body) || acknowledged.has(body))).toEqual([]);
    expect([...kept].filter((body) => !seen.has(body) || !sent.has(body))).toEqual([]);
    expect(new Set(log.map((event) => event.kind)).size).toBe(3);

    // Without enough failures the checks above would prove nothing.
    const chaos = await readChaosCounts(cluster.databaseUrl);
    const pauses = log.map((event, index) => Date.parse(event.at) - Date.parse(log[index - 1]?.at ?? event.at));
    const hints = redis?.counts ?? chaos;
    console.info(
      `${name}: ${resumes(movable)} resumed connections, ${all.length} clients, ${log.length} events, ${chaos.rolledBack} mutations rolled back, longest pause ${Math.max(...pauses)} ms;`,
      `of ${hints.sent} ${redis ? "copies" : "hints"} ${hints.dropped} dropped and ${hints.duplicated} duplicated`,
    );
    expect(resumes(movable)).toBeGreaterThanOrEqual(RECONNECTS);
    expect(log.length).toBeGreaterThanOrEqual(EVENTS);
    expect(undone.length).toBeGreaterThan(0);
    expect(chaos.rolledBack).toBeGreaterThan(0);
    expect(hints.dropped).toBeGreaterThan(0);
    expect(hints.duplicated).toBeGreaterThan(0);
  });
});
