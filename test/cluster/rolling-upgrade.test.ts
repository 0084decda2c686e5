// Covers: migrations/ releases/
import { rmSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { afterAll, beforeAll, expect, it } from "@jest/globals";
import pg from "pg";
import type { QueryRunner } from "typeorm";
import { Client as UrqlClient, fetchExchange, gql } from "urql";
import { sendWithKey } from "../../clients/web/src/api/send-with-key.js";
import { MIGRATIONS } from "../../migrations/index.js";
import { dataSourceOptions } from "../../src/server/data-source.js";
import { buildRelease } from "../../releases/build.mjs";
import { migrate } from "../../src/platform/database/migrate.js";
import { packageRoot } from "../../src/platform/package-root.js";
import { query } from "../support/chaos-database.js";
import { Client } from "../support/client.js";
import { runCommand } from "../support/command.js";
import { eventually } from "../support/eventually.js";
import { Follower } from "../support/follower.js";
import { isInstalled, ReverseProxy } from "../support/proxy.js";
import { volume } from "../support/quick.mjs";
import { eventsInLog, firstDifference, seqOf } from "../support/received-events.js";
import {
  ballotCountOf,
  hasCommit,
  readReleaseFile,
  RELEASES,
  type RestoredRelease,
  restoreRelease,
} from "../support/releases.js";
import { castSecretVote, optionsOf } from "../support/secret-ballots.js";
import { freePort, type ServerProcess, startServer } from "../support/server-process.js";
import { databaseOnServer } from "../support/services.js";
import { step } from "../support/step.js";
import { change } from "../support/structure.js";

const VERSION = RELEASES.at(-1)!;
const WRITES_PER_SECOND = volume({ full: 50, quick: 15 });
/** A phase lasts until each node has confirmed this many writes. */
const WRITES_PER_PHASE = volume({ full: 40, quick: 12 });
/** Comments on one text wait for each other. On a busy machine, a long queue would reach the lock timeout. */
const WRITES_AT_ONCE = volume({ full: 10, quick: 2 });
const PATIENCE = 90_000;
const COMMENT = "mutation ($input: PostCommentInput!) { postComment(input: $input) { __typename } }";
const ROUND_TABLE =
  "{ viewer { facilitatedRoundTables { id liveCursor agendaItems { recommendations { id title } } } } }";

let database: Awaited<ReturnType<typeof databaseOnServer>>;
let release: RestoredRelease;
let oldCode: string;
let proxy: ReverseProxy;
let ports: number[];
const nodes: ServerProcess[] = [];
const followers: Follower[] = [];
let writers: Writers | undefined;

beforeAll(async () => {
  const commit = readReleaseFile(VERSION, "commit").trim();
  database = isInstalled("nginx") && hasCommit(commit) ? await databaseOnServer() : null;
  if (!database) return;
  oldCode = await buildRelease(commit, { withPages: false });
  release = await restoreRelease(VERSION, database.url);
  ports = [await freePort(), await freePort()];
  for (const index of [0, 1]) await startNode(index, oldCode);
  // Otherwise a node that happens to have more subscribers would get none of the few writes.
  proxy = await ReverseProxy.start("nginx", ports, { roundRobin: true });
}, 600_000);

afterAll(async () => {
  await writers?.stop();
  for (const follower of followers) follower.stop();
  await proxy?.stop();
  for (const node of nodes) node.signal("SIGKILL");
  await Promise.all(nodes.map(({ exited }) => exited));
  await database?.drop();
  if (release) rmSync(release.keyDir, { recursive: true });
});

it(`two nodes of release ${VERSION} are replaced under load without an error or a lost event`, async () => {
  if (!database) return;
  const { url } = nodes[0]!;
  const { Chair: chairCode, Secretariat: secretariatCode, ...headCodes } = release.accessCodes;
  const chair = new Client(url, await new Client(url).accessToken(chairCode!));
  const tokens = await Promise.all(Object.values(headCodes).map((code) => new Client(url).accessToken(code)));
  const [{ id, liveCursor, agendaItems }] = (await chair.send(ROUND_TABLE)).data.viewer.facilitatedRoundTables;
  const textId = (title: string): string => agendaItems[0].recommendations.find((one: any) => one.title === title).id;
  // The texts of the dump are in only one of its working languages.
  const secretariat = await new Client(url).signIn(secretariatCode!);
  const conferenceId: string = (await secretariat.send("{ conferences { nodes { id } } }")).data.conferences.nodes[0]
    .id;
  await change(secretariat, "changeRules", { conferenceId, bodies: [{ hasLanguageGate: false }] });
  const ballotId = (
    await chair.mutate("openBallot", { recommendationId: textId("Fish ladders"), mode: "SECRET" }, "ballot { id }")
  ).ballot.id;
  const options = await optionsOf(chair, ballotId);
  const voters = [...tokens];

  /** Connects four more subscribers, casts a secret vote on each node, and waits until both have served the writers. */
  const serveSideBySide = async (): Promise<void> => {
    const before = ports.map(writesOn);
    for (const token of voters.slice(0, 2).flatMap((one) => [one, one]))
      followers.push(new Follower(() => `${proxy.origin}/graphql`, token, id, liveCursor, { ca: proxy.ca }));
    for (const node of nodes) {
      const choice = voters.length % 3 === 0 ? options.AGAINST : options.FOR;
      const result = await castSecretVote(new Client(node.url, voters.shift()), ballotId, choice);
      expect(result.__typename).toBe("CastSecretVoteSuccess");
    }
    await until(() => ports.every((port, index) => writesOn(port) >= before[index]! + WRITES_PER_PHASE), "the writes");
    await untilSubscribed();
  };

  writers = new Writers(tokens, textId("Flood warnings"));
  await step("two old nodes", serveSideBySide);
  await step("a new node beside an old one", async () => {
    await replaceNode(0, packageRoot());
    // The old node sends no event for these, but must pass on those of the new one.
    await change(secretariat, "setOrganisationName", { conferenceId, names: [{ locale: "EN", text: "Rivers" }] });
    const staff = { conferenceId, name: "Ada Banda", isSecretariat: true };
    const { participation } = await secretariat.mutate("addStaff", staff, "participation { id }");
    await change(secretariat, "anonymisePerson", { participationId: participation.id });
    await serveSideBySide();
  });
  await step("a new page on the old node", async () => {
    const fetchOptions = { headers: { authorization: `Bearer ${tokens[0]}` } };
    const page = new UrqlClient({ url: nodes[1]!.url, fetchOptions, exchanges: [fetchExchange] });
    const checkIn = gql("mutation ($input: CheckInInput!) { checkIn(input: $input) { __typename } }");
    const { data } = await sendWithKey(page, checkIn, { input: { roundTableId: id } }, true);
    expect(data).toEqual({ checkIn: { __typename: "CheckInSuccess" } });
  });
  await step("future migrations during a backup", async () => {
    await addColumnsDuringBackup(database!.url);
    await serveSideBySide();
  });
  await step("the old node restarts on the newer database", async () => {
    await replaceNode(1, oldCode);
    await serveSideBySide();
  });
  await step("two new nodes", async () => {
    await replaceNode(1, packageRoot());
    await serveSideBySide();
  });
  const { perSecond, slowestMs } = await writers.stop();
  expect(writers.errors).toEqual([]);
  const closed = await chair.mutate("closeBallot", { ballotId }, "ballot { decision { paperCount } }");
  expect(closed.ballot.decision.paperCount).toBe(tokens.length);

  const stored = await query<{ body: string }>(database.url, "SELECT body FROM comment WHERE body LIKE 'Write %'");
  expect(stored.map(({ body }) => body).sort()).toEqual(writers.confirmed.toSorted());
  const log = await eventsInLog(database.url, id, seqOf(liveCursor));
  expect(log.map(({ seq }) => seq)).toEqual(log.map((_, index) => seqOf(liveCursor) + 1 + index));
  expect(log.filter(({ kind }) => kind === "COMMENT_POSTED")).toHaveLength(stored.length);
  await until(() => followers.every(({ events }) => events.length >= log.length), "the last event");
  expect(followers.map(({ events }) => firstDifference(events, log))).toEqual(followers.map(() => null));
  // The only reason to connect again is the request of a node that stops.
  const closeCodes = followers.flatMap((follower) => follower.closeCodes);
  expect(new Set(closeCodes)).toEqual(new Set([1012]));

  for (const index of [0, 1]) await stopNode(index);
  expect(await runCommand(release, "recount", [])).toMatchObject({
    code: 0,
    out: expect.stringContaining(`${ballotCountOf(VERSION) + 1} ballots`),
  });
  expect(await runCommand(release, "audit", ["verify"])).toMatchObject({ code: 0 });
  console.info(
    `${stored.length} writes, ${perSecond.toFixed(1)} per second, the slowest in ${slowestMs.toFixed(0)} ms;`,
    `${followers.length} subscribers with ${log.length} events each, ${closeCodes.length} resumed connections`,
  );
}, 600_000);

async function startNode(index: number, code: string): Promise<void> {
  const shared = { NODE_ENV: "production", DATABASE_URL: release.databaseUrl, KEY_DIR: release.keyDir };
  nodes[index] = await startServer(
    { ...shared, DATABASE_POOL: "10", TRUST_PROXY: "on", PORT: String(ports[index]) },
    code,
  );
}

async function stopNode(index: number): Promise<void> {
  const node = nodes[index]!;
  node.signal("SIGTERM");
  expect(await node.exited).toBe(0);
  expect(node.output()).not.toMatch(/"level":[56]0/); // errors
}

/** Follows the steps in docs/operating/upgrading.md. It waits for running requests instead of DRAIN_SECONDS. */
async function replaceNode(index: number, code: string): Promise<void> {
  await proxy.markDown(ports[index]!);
  await writers!.finishRunning();
  await stopNode(index);
  await startNode(index, code);
  await proxy.markDown(null);
  await untilSubscribed();
}

/** Adds a column to every table, with a migration for each. At first, one table is locked as by pg_dump. */
async function addColumnsDuringBackup(url: string): Promise<void> {
  const rows = await query<{ name: string }>(
    url,
    "SELECT tablename AS name FROM pg_tables WHERE schemaname = 'public'",
  );
  const future = rows.map(
    ({ name }, index) =>
      class {
        name = `AddColumn${9_000_000_000_000 + index}`;
        up = (runner: QueryRunner): Promise<void> => runner.query(`ALTER TABLE "${name}" ADD added_later text`);
      },
  );
  const backup = new pg.Client({ connectionString: url });
  await backup.connect();
  let migrating: Promise<string[]>;
  try {
    await backup.query("BEGIN; LOCK comment IN ACCESS SHARE MODE");
    migrating = migrate({ ...dataSourceOptions(url), migrations: [...MIGRATIONS, ...future] });
    const waiting = "SELECT FROM pg_locks WHERE NOT granted AND pg_backend_pid() = ANY (pg_blocking_pids(pid))";
    await until(async () => (await backup.query(waiting)).rowCount! > 0, "the migration of the locked table");
    const before = writers!.confirmed.length;
    await until(() => writers!.confirmed.length > before + 2 * WRITES_PER_SECOND, "writes while the migration waits");
    expect(await migrate(dataSourceOptions(url))).toEqual([]); // a node that has nothing to migrate can start
  } finally {
    await backup.end();
  }
  expect(await migrating).toEqual(future.map((migration) => new migration().name));
}

/** Returns how many operations a node has answered, according to the access log of nginx. */
function writesOn(port: number): number {
  return proxy.log.match(new RegExp(`"POST /graphql" 200 \\S+ 127.0.0.1:${port} 200$`, "gm"))?.length ?? 0;
}

function untilSubscribed(): Promise<void> {
  return until(() => followers.every((one) => one.resumes === one.closeCodes.length), "the subscriptions");
}

/** Waits for a condition, but fails as soon as a client has had an error. */
function until(condition: () => boolean | Promise<boolean>, what: string): Promise<void> {
  const check = async (): Promise<boolean> => {
    expect([...writers!.errors, ...followers.flatMap(({ errorCode }) => errorCode ?? [])]).toEqual([]);
    await sleep(40); // reading the access log more often would slow down the writers
    return condition();
  };
  return eventually(check, PATIENCE, what);
}

/**
 * People who together post comments at a fixed rate through the proxy, and never repeat a request. They take turns, with
 * a limit on running requests, so a slow machine lowers the rate instead of overloading the nodes.
 */
class Writers {
  readonly confirmed: string[] = [];
  readonly errors: string[] = [];
  private readonly running = new Set<Promise<unknown>>();
  private readonly startedAt = performance.now();
  private readonly loops: Promise<void>[];
  private count = 0;
  private slowestMs = 0;
  private isStopped = false;

  constructor(
    tokens: readonly string[],
    private readonly recommendationId: string,
  ) {
    this.loops = Array.from({ length: WRITES_AT_ONCE }, () => this.write(tokens));
  }

  async finishRunning(): Promise<void> {
    await Promise.all(this.running);
  }

  async stop(): Promise<{ perSecond: number; slowestMs: number }> {
    this.isStopped = true;
    await Promise.all(this.loops);
    const seconds = (performance.now() - this.startedAt) / 1_000;
    return { perSecond: this.confirmed.length / seconds, slowestMs: this.slowestMs };
  }

  private async write(tokens: readonly string[]): Promise<void> {
    while (!this.isStopped) {
      const number = (this.count += 1);
      await sleep(Math.max(0, this.startedAt + (number * 1_000) / WRITES_PER_SECOND - performance.now()));
      const token = tokens[number % tokens.length]!;
      const request = this.post(token, `Write ${number}`).catch((error) => this.errors.push(String(error)));
      this.running.add(request);
      await request;
      this.running.delete(request);
    }
  }

  private async post(token: string, body: string): Promise<void> {
    const sentAt = performance.now();
    const input = { recommendationId: this.recommendationId, body };
    const { postComment } = await proxy.graphql(token, COMMENT, { input });
    if (postComment.__typename !== "PostCommentSuccess") throw new Error(postComment.__typename);
    this.confirmed.push(body);
    this.slowestMs = Math.max(this.slowestMs, performance.now() - sentAt);
  }
}
