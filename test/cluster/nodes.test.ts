// Covers: event-log/ server/
import { setTimeout as sleep } from "node:timers/promises";
import { afterAll, beforeAll, describe, expect, it } from "@jest/globals";
import { CONNECTION_INTERVALS } from "../../src/platform/http/limits.js";
import { query } from "../support/chaos-database.js";
import { Client } from "../support/client.js";
import { type Cluster, startCluster } from "../support/cluster.js";
import { eventually } from "../support/eventually.js";
import { Follower } from "../support/follower.js";
import { metricOf } from "../support/metrics.js";
import { followRoundTable } from "../support/open-round-table.js";
import { random } from "../support/seed.js";
import { openServer } from "../support/server.js";
import { redisUrl } from "../support/services.js";
import { seqOf } from "../support/received-events.js";

const HEADS = "fr de es it pt be nl at pl se fi dk gr cz hu ie lu ro bg hr sk si ee lv lt mt cy ch no is"
  .split(" ")
  .map((code) => `demo-delegate-${code}`);
const range = (from: number, to: number): number[] => Array.from({ length: to - from + 1 }, (_, index) => from + index);

describe.each(["postgres", "redis"])("three nodes that are connected by %s", (transport) => {
  let cluster: Cluster | null;
  const tokens = new Map<string, string>();
  let tableId: string;
  let recommendationId: string;
  let agendaItemId: string;
  let environment: Record<string, string>;
  beforeAll(async () => {
    const redis = transport === "redis" ? await redisUrl() : "";
    environment = { TRANSPORT: transport, ...(redis && { REDIS_URL: redis }) };
    cluster = redis === null ? null : await startCluster(3, environment);
    if (!cluster) return;
    const chair = await at(0, "demo-facilitator-europe");
    tableId = (await chair.run("Me")).data.viewer.facilitatedRoundTables[0].id;
    await chair.execute("OpenRoundTable", { roundTableId: tableId });
    const roundTable = (await chair.run("Room", { roundTableId: tableId })).data.roundTable;
    const item = roundTable.agendaItems.find((one: any) => one.recommendations.length > 0);
    agendaItemId = item.id;
    recommendationId = item.recommendations[0].id;
  });
  afterAll(() => cluster?.close(), 30_000);

  /** Returns the client of a person on a node. The same token works on all nodes. */
  const at = async (node: number, code: string): Promise<Client> => {
    const { url } = cluster!.nodes[node]!;
    if (!tokens.has(code)) tokens.set(code, await new Client(url).accessToken(code));
    return new Client(url, tokens.get(code)!);
  };
  const cursor = async (): Promise<string> =>
    (await (await at(0, "demo-facilitator-europe")).run("Room", { roundTableId: tableId })).data.roundTable.liveCursor;

  it("send the events of one node to the clients of all nodes, through the transport and not only by polling", async () => {
    if (!cluster) return;
    const withoutPolling = await openServer(
      { ...environment, DEMO: "on", DATABASE_URL: cluster.databaseUrl, KEY_DIR: cluster.keyDir },
      { pollEvents: 3_600_000 },
    );
    const after = await cursor();
    const { token } = await at(0, "demo-delegate-fr");
    const followers = [...cluster.nodes, withoutPolling].map(
      ({ url }) => new Follower(() => url, token!, tableId, after),
    );
    try {
      const author = await at(0, "demo-delegate-de");
      for (let n = 1; n <= 12; n += 1) {
        await author.execute("PostComment", { recommendationId, body: `${n}` });
        await eventually(() => followers.every((one) => one.seqs.length >= n), 20_000, `event ${n} on all nodes`);
      }
      for (const one of followers) expect(one.seqs).toEqual(range(seqOf(after) + 1, seqOf(after) + 12));
      const counter = transport === "redis" ? "live_copies_total" : "live_tail_reads_total";
      expect(await metricOf(withoutPolling, counter)).toBeGreaterThan(6);
    } finally {
      for (const one of followers) one.stop();
      await withoutPolling.close();
    }
  });

  it("show the person who acted on every node", async () => {
    if (!cluster) return;
    const author = await at(0, "demo-delegate-de");
    const { data } = await author.send("{ viewer { participations { id } } }");
    const watches = await Promise.all(
      [0, 1, 2].map(async (node) => followRoundTable(await at(node, "demo-delegate-fr"), tableId, "actor { id }")),
    );
    await author.execute("PostComment", { recommendationId, body: "remark" });
    for (const watch of watches) {
      await watch.until(1);
      expect(watch.messages[0].data.roundTableEvents.actor).toEqual(data.viewer.participations[0]);
      watch.stop();
    }
  });

  it("count each delegation once and close the ballot at the same moment on all nodes", async () => {
    if (!cluster) return;
    for (const [index, code] of HEADS.entries())
      await (await at(index % 3, code)).execute("CheckIn", { roundTableId: tableId });
    const chair = await at(2, "demo-facilitator-europe");
    await chair.execute("TakeUpAgendaItem", { agendaItemId });
    const ballotId = (await chair.execute("OpenBallot", { recommendationId })).ballot.id as string;
    const cast = async (code: string, node: number): Promise<[code: string, type: string]> => {
      await sleep(random.next() * 150);
      const input = { ballotId, choice: "FOR", idempotencyKey: `${code} ${ballotId}` };
      return [code, (await (await at(node, code)).execute("CastVote", input)).__typename];
    };
    // Each head votes on two nodes. The close starts with the first response, and one head votes on all nodes after it.
    const votes = HEADS.slice(1).flatMap((code, index) => [0, 1].map((turn) => cast(code, (index + turn) % 3)));
    const closing = Promise.race(votes).then(() => chair.execute("CloseBallot", { ballotId }));
    const afterClose = [0, 1, 2].map((node) => closing.then(() => cast(HEADS[0]!, node)));
    const answers = await Promise.all([...votes, ...afterClose]);
    const { ballot } = await closing;
    const accepted = answers.filter(([, type]) => type === "CastVoteSuccess").map(([code]) => code);
    const late = answers.filter(([, type]) => type === "BallotClosed");
    const counted = [...new Set(accepted)].sort();
    expect(accepted.length + late.length).toBe(answers.length);
    expect(ballot.tally).toEqual({ for: counted.length, against: 0, abstain: 0 });
    const kept = await query<{ code: string }>(
      cluster!.databaseUrl,
      `SELECT 'demo-delegate-' || lower(d.country_code) AS code FROM vote v JOIN delegation d ON d.id = v.delegation_id
       WHERE v.ballot_id = $1 AND v.choice = 'FOR' AND v.cast_at <= (SELECT closed_at FROM ballot WHERE id = $1)`,
      [ballotId],
    );
    expect(kept.map(({ code }) => code).sort()).toEqual(counted);
    expect(counted.length).toBeGreaterThan(0);
    expect(counted).not.toContain(HEADS[0]);
  });

  it("close the WebSockets of a session on every node within five seconds after its end", async () => {
    if (!cluster) return;
    const token = await new Client(cluster.nodes[0]!.url).accessToken("demo-delegate-fr");
    const after = await cursor();
    const followers = [0, 1, 2].map((node) => new Follower(() => cluster!.nodes[node]!.url, token, tableId, after));
    await eventually(() => followers.every((one) => one.resumes >= 0));
    await new Client(cluster.nodes[1]!.url, token).send("mutation { signOut { __typename } }");
    expect(CONNECTION_INTERVALS.checkSockets).toBeLessThan(5_000);
    // With room for a busy machine. Without that check, the sockets would stay open.
    await eventually(() => followers.every((one) => one.closeCode === 4401), 15_000, "the end of all sockets");
    expect(followers.map((one) => one.resumes)).toEqual([0, 0, 0]);
  });
});
