// Covers: platform/sealing/ domain/ballot/secret/
import { randomUUID } from "node:crypto";
import { afterAll, beforeAll, expect, it } from "@jest/globals";
import { readSeed } from "../../support/seed.js";
import { SeededRandom } from "../../support/seeded-random.js";
import { startAttackedCluster, type AttackedCluster } from "./attacked-cluster.js";
import { ActivitySampler } from "./capture/activity.js";
import { collectEvidence, currentPosition, statisticsOf } from "./capture/evidence.js";
import { rowsSince } from "./capture/rows.js";
import { linkDatabase } from "./attacks/database.js";
import { FileSearch } from "./attacks/files.js";
import { featuresOf, linkFrames } from "./attacks/frames.js";
import { guessWithClassifier } from "./attacks/classifier.js";
import { linkMetrics } from "./attacks/metrics.js";
import { readRows, ROW_ATTACKS } from "./attacks/rows.js";
import { linesOfPostgres, linkLines } from "./attacks/logs.js";
import { NaiveServer, type Traces } from "./naive-server.js";
import { CHOICES, randomChoices, shuffled, type TestBallot } from "./test-ballot.js";
import { EvidenceReader } from "./evidence-reader.js";
import { Scoreboard } from "./scoreboard.js";

const BALLOTS = 3;

/** The attacks that must succeed in each phase. Otherwise their failure on the real tables would prove nothing. */
const SUCCESSFUL_ATTACKS: Readonly<Record<string, readonly string[]>> = {
  open: [
    ...Object.keys(ROW_ATTACKS).filter((name) => name !== "one row"),
    "dead tuples, made together",
    "WAL, same transaction",
    "WAL, order",
    "dump",
    "fingerprints, keys known",
    "fingerprints, keys guessed",
    "other bytes, classifier",
    "PostgreSQL log",
    "server log",
    "metrics",
    "frames, in clear",
    "frames, by their form",
    "activity",
  ],
  notices: ["one row", "statistics"],
  closed: ["dead tuples, made together", "WAL, same transaction", "WAL, order", "fingerprints, keys known"],
  vacuumed: ["WAL, same transaction", "WAL, order"],
  backup: ["files"],
};

let cluster: AttackedCluster;
let server: NaiveServer;
const scoreboard = new Scoreboard();
const random = new SeededRandom(readSeed({ variable: "SECRET_SEED", fixed: 20 }));
const ballots: TestBallot[] = [];

beforeAll(async () => {
  cluster = await startAttackedCluster(false);
  server = await NaiveServer.open(cluster.url);
});
afterAll(async () => {
  await server.end();
  await cluster.close();
});

function createBallot(size: number): TestBallot {
  const voters = shuffled(random, randomChoices(random, size)).map((choice) => {
    const id = randomUUID();
    return { id, ids: [id], clientKey: `k-${randomUUID()}`, choice };
  });
  const ids = CHOICES.map((choice) => [choice, randomUUID()] as const);
  return {
    id: randomUUID(),
    name: `${size}`,
    voters,
    optionIds: Object.fromEntries(ids) as TestBallot["optionIds"],
    decryptedPapers: new Map(),
  };
}

function linkTraces(
  ballot: TestBallot,
  traces: Traces,
  log: readonly string[],
  order: readonly { voter: string; at: number }[],
): void {
  const reader = new EvidenceReader([ballot]);
  scoreboard.record("PostgreSQL log", "open", ballot, linkLines(linesOfPostgres(log), reader));
  scoreboard.record("server log", "open", ballot, linkLines(traces.serverLog, reader));
  scoreboard.record("metrics", "open", ballot, linkMetrics(traces.scrapes, order, reader));
  scoreboard.record("frames, in clear", "open", ballot, linkFrames(traces.frames, reader));
  const { others, guess } = guessWithClassifier(ballot, featuresOf(traces.frames));
  scoreboard.record("frames, by their form", "open", others, guess);
}

async function playOne(size: number): Promise<void> {
  const ballot = createBallot(size);
  ballots.push(ballot);
  const since = await currentPosition(cluster.client);
  const from = cluster.log.length;
  const order = shuffled(random, ballot.voters);
  const traces = await server.castAll(ballot, order);
  await cluster.settle();
  const log = cluster.log.slice(from);
  linkDatabase(scoreboard, "open", ballot, await collectEvidence(cluster.client, since));
  linkTraces(
    ballot,
    traces,
    log,
    order.map(({ id }, at) => ({ voter: id, at })),
  );
  await server.close(ballot);
  linkDatabase(scoreboard, "closed", ballot, await collectEvidence(cluster.client, since));
  await cluster.client.query("VACUUM");
  linkDatabase(scoreboard, "vacuumed", ballot, await collectEvidence(cluster.client, since));
}

it("voters and votes in separate tables are not secret: the attacks find nearly every choice", async () => {
  for (let number = 0; number < BALLOTS; number += 1) await playOne(random.int(60, 190));
  await attackActivity();
  await attackNotices();
  const search = new FileSearch(ballots, new EvidenceReader(ballots));
  for await (const { name, content } of cluster.baseBackup()) search.search(name, content);
  for (const ballot of ballots) scoreboard.record("files", "backup", ballot, search.guess(ballot.id));
  console.info(scoreboard.table("The naive tables"));
  const missed = Object.entries(SUCCESSFUL_ATTACKS).flatMap(([phase, attacks]) =>
    attacks
      .filter((attack) => scoreboard.rate(attack, phase) <= 0.95)
      .map((attack) => `${attack} / ${phase}: ${scoreboard.rate(attack, phase)}`),
  );
  expect(missed).toEqual([]);
});

/** If the values are inside the statements, an attacker can read them in the list of active sessions. */
async function attackActivity(): Promise<void> {
  const ballot = createBallot(30);
  const sampler = new ActivitySampler(cluster.url);
  await cluster.client.query("SELECT attack.pg_stat_statements_reset()");
  await server.castAll(ballot, shuffled(random, ballot.voters), () => sampler.nextSample());
  scoreboard.record("activity", "open", ballot, linkLines(await sampler.stop(), new EvidenceReader([ballot]), 0));
}

/** A server that stores a notice for each voter, in statements whose text the database keeps with the values. */
async function attackNotices(): Promise<void> {
  const ballot = createBallot(60);
  const since = await currentPosition(cluster.client);
  await cluster.client.query("CREATE TABLE naive.notice (delegation_id uuid, body text)");
  for (const { id, choice } of ballot.voters)
    await cluster.client.query(`DO 'BEGIN INSERT INTO naive.notice VALUES (''${id}'', ''${choice}''); END'`);
  const rows = await rowsSince(cluster.client, since.xid);
  const reader = new EvidenceReader([ballot]);
  scoreboard.record("one row", "notices", ballot, ROW_ATTACKS["one row"]!(readRows(rows, reader)));
  scoreboard.record("statistics", "notices", ballot, linkLines(await statisticsOf(cluster.client), reader, 0));
}
