// Covers: platform/sealing/ domain/ballot/secret/
import { afterAll, beforeAll, expect, it } from "@jest/globals";
import { linesWith } from "../../support/request-log.js";
import { readSeed } from "../../support/seed.js";
import { SeededRandom } from "../../support/seeded-random.js";
import { type AttackedCluster, startAttackedCluster } from "./attacked-cluster.js";
import { ActivitySampler } from "./capture/activity.js";
import { collectEvidence, currentPosition, type Evidence } from "./capture/evidence.js";
import { linkDatabase } from "./attacks/database.js";
import { FileSearch } from "./attacks/files.js";
import { featuresOf, linkFrames } from "./attacks/frames.js";
import { guessWithClassifier } from "./attacks/classifier.js";
import { linkMetrics } from "./attacks/metrics.js";
import { type Line, linesOfPostgres, linkLines } from "./attacks/logs.js";
import type { TestBallot } from "./test-ballot.js";
import { causeDatabaseErrors } from "./database-errors.js";
import { EvidenceReader } from "./evidence-reader.js";
import { Scoreboard } from "./scoreboard.js";
import { type ObservedTraffic, SecretVoting } from "./secret-voting.js";

const BALLOTS = Number(process.env["SECRET_BALLOTS"] ?? 12);
const SEED = readSeed({ variable: "SECRET_SEED", fixed: 1 });
/** The first ballots have the largest and the smallest size, the others a random one. */
const SIZES = [190, 12];

let cluster: AttackedCluster;
let voting: SecretVoting;
const random = new SeededRandom(SEED);
const scoreboard = new Scoreboard();
const withKey = new Scoreboard();
const ballots: TestBallot[] = [];

beforeAll(async () => {
  cluster = await startAttackedCluster(true);
  voting = await SecretVoting.open(cluster.url);
});
afterAll(async () => {
  await voting.close();
  await cluster.close();
});

const serverLines = (from: number): Line[] => voting.app.logged.slice(from).map((text) => ({ group: "server", text }));

function linkLogs(phase: string, ballot: TestBallot, postgres: readonly string[], server: readonly Line[]): void {
  const reader = new EvidenceReader([ballot]);
  scoreboard.record("PostgreSQL log", phase, ballot, linkLines(linesOfPostgres(postgres), reader));
  scoreboard.record("server log", phase, ballot, linkLines(server, reader));
}

/** The database shows who voted when. So the lines of the votes must differ in nothing that could depend on a choice. */
function expectEqualLines(ballot: TestBallot, logged: readonly string[]): void {
  const lines = linesWith({ logged }, { operationName: "(confidential)", outcome: "ok" });
  expect(lines.length).toBeGreaterThanOrEqual(ballot.voters.length);
  expect(new Set(lines.map((line) => JSON.stringify({ ...line, time: 0, requestId: 0, durationMs: 0 }))).size).toBe(1);
}

function linkShown(ballot: TestBallot, shown: ObservedTraffic, activity: readonly Line[], evidence: Evidence): void {
  const reader = new EvidenceReader([ballot]);
  const marks = evidence.rows.flatMap((row) => {
    const { voter } = reader.read(row.text);
    return voter !== null && row.table.endsWith("ballot_eligibility") ? [{ voter, at: row.xid }] : [];
  });
  scoreboard.record("activity", "open", ballot, linkLines(activity, reader, 0));
  scoreboard.record("metrics", "open", ballot, linkMetrics(shown.scrapes, marks, reader));
  scoreboard.record("frames, in clear", "open", ballot, linkFrames(shown.frames, reader));
  const { others, guess } = guessWithClassifier(ballot, featuresOf(shown.frames));
  scoreboard.record("frames, by their form", "open", others, guess);
}

async function playOne(number: number): Promise<void> {
  await voting.renewTokens();
  const since = await currentPosition(cluster.client);
  const [postgresFrom, serverFrom] = [cluster.log.length, voting.app.logged.length];
  const ballot = await voting.openBallot(random, SIZES[number] ?? random.int(12, 190));
  const sampler = new ActivitySampler(cluster.url);
  const atOnce = number % 2 === 0 ? 1 : random.int(2, 8);
  const provoked = number === 0 ? causeDatabaseErrors(cluster, ballot.id) : Promise.resolve();
  const shown = await voting.cast(random, ballot, atOnce);
  await provoked;
  const activity = await sampler.stop();
  await cluster.settle();
  const evidence = await collectEvidence(cluster.client, since);
  linkDatabase(scoreboard, "open", ballot, evidence);
  linkLogs("open", ballot, cluster.log.slice(postgresFrom), serverLines(serverFrom));
  linkShown(ballot, shown, activity, evidence);
  if (atOnce === 1) linkDatabase(withKey, "open", await voting.decryptPapers(ballot), evidence);
  ballots.push(ballot);
  if (number === BALLOTS - 1) await searchFiles("backup, open");
  await voting.closeBallot(ballot);
  await cluster.settle();
  linkDatabase(scoreboard, "closed", ballot, await collectEvidence(cluster.client, since));
  linkLogs("closed", ballot, cluster.log.slice(postgresFrom), serverLines(serverFrom));
  expectEqualLines(ballot, voting.app.logged.slice(serverFrom));
  await cluster.client.query("VACUUM");
  linkDatabase(scoreboard, "vacuumed", ballot, await collectEvidence(cluster.client, since));
}

async function searchFiles(phase: string): Promise<void> {
  const search = new FileSearch(ballots, new EvidenceReader(ballots));
  for await (const { name, content } of cluster.baseBackup()) search.search(name, content);
  for (const ballot of ballots) scoreboard.record("files", phase, ballot, search.guess(ballot.id));
}

it(`${BALLOTS} secret ballots: the database, its WAL, backups and all logs reveal no more about the votes than the tally (SECRET_SEED=${SEED})`, async () => {
  for (let number = 0; number < BALLOTS; number += 1) await playOne(number);
  await searchFiles("backup");
  console.info(scoreboard.table("Secret ballots"));
  console.info(withKey.table("The same with the key, for votes cast one after the other: protected only by the key"));
  expect(scoreboard.betterThanChance()).toEqual([]);
  // With the key these attacks must succeed. Otherwise they would not read the tables correctly.
  for (const attack of ["xmin, equal", "WAL, same transaction", "dead tuples, made together"]) {
    expect([attack, withKey.rate(attack, "open") > 0.95]).toEqual([attack, true]);
    expect(withKey.betterThanChance()).toContainEqual(expect.stringContaining(`${attack}\topen:`));
  }
}, 2_400_000);
