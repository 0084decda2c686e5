import { randomUUID } from "node:crypto";
import pg from "pg";
import { type Build, CURRENT } from "../builds.js";
import { Device } from "../device.js";
import { Failures } from "../failures.js";
import { type Child, withChild } from "../processes.js";
import { logProgress, type Outcome, type Scenario } from "../scenario.js";
import type { BaselineOptions } from "../servers/requests/baseline.js";
import type { Settings } from "../settings.js";
import { alternateOrder, medianRows, percentile, ratio, roundTo } from "../statistics.js";
import { Crowd, LOCALES, Room } from "./sitting-room.js";
import { type Cpu, cpuOf, type Environment, withSittingServer } from "./sitting-server.js";

interface Plan {
  readonly rounds: number;
  readonly voters: number;
  readonly voteMilliseconds: number;
  readonly readers: number;
  readonly comments: number;
  readonly commentMilliseconds: number;
}

const FULL: Plan = {
  rounds: 3,
  voters: 190,
  voteMilliseconds: 10_000,
  readers: 49,
  comments: 60,
  commentMilliseconds: 60_000,
};
const SHORT: Plan = {
  rounds: 1,
  voters: 20,
  voteMilliseconds: 300,
  readers: 10,
  comments: 10,
  commentMilliseconds: 300,
};

/** What a room does, on Rotunda and on the baseline. */
interface Job {
  readonly name: string;
  readonly region: string;
  readonly phones: number;
  /** Prepares a round, and returns the work that is measured. */
  prepare(room: Room): Promise<() => Promise<void>>;
  onBaseline(crowd: Crowd): Promise<void>;
}

interface Cost extends Cpu {
  /** What all phones have received. */
  readonly megabytes: number;
}

interface Sample {
  readonly job: string;
  readonly version: string;
  /** Round 0 runs on servers that have just started. */
  readonly round: number;
  readonly rotunda: Cost;
  readonly baseline: Cost;
  /** Of each vote, in milliseconds. */
  readonly delays: readonly number[];
}

function voteJob({ voters, voteMilliseconds }: Plan): Job {
  return {
    name: `a plenary vote, ${voters} phones`,
    region: "plenary",
    phones: voters,
    prepare: async (room) => {
      const textId = await room.propose();
      await room.translate(textId);
      return () => room.holdBallot(textId, voteMilliseconds);
    },
    onBaseline: (crowd) => crowd.vote(randomUUID(), voteMilliseconds),
  };
}

function commentJob({ readers, comments, commentMilliseconds }: Plan): Job {
  return {
    name: `${comments} comments, ${readers} readers`,
    region: "africa",
    phones: readers,
    prepare: async (room) => {
      const textId = await room.propose();
      await room.read(textId);
      return () => room.comment(textId, comments, commentMilliseconds);
    },
    onBaseline: (crowd) => crowd.comment(randomUUID(), comments, commentMilliseconds),
  };
}

async function runJob(jobOf: (plan: Plan) => Job, settings: Settings): Promise<Outcome> {
  const plan = settings.short ? SHORT : FULL;
  const job = jobOf(plan);
  const failures = new Failures();
  const samples: Sample[] = [];
  for (const build of settings.against ? [CURRENT, settings.against] : [CURRENT])
    await failures.run(`${job.name}, ${build.name}`, async () => {
      const rounds = settings.rounds ?? plan.rounds;
      samples.push(
        ...(await withSittingServer((environment) => measureJob(job, rounds, environment, build), {}, build)),
      );
    });
  return { plan, tables: tablesOf(samples), failures: failures.errors };
}

async function measureJob(
  job: Job,
  rounds: number,
  { server, postgres, location }: Environment,
  build: Build,
): Promise<Sample[]> {
  const databaseUrl = location.databaseUrl!;
  const room = await Room.open(server.port, job.region, job.phones, LOCALES, build.root);
  const samples: Sample[] = [];
  const costOf = async (child: Child, application: string, crowd: Crowd, work: () => Promise<void>): Promise<Cost> => {
    let before = 0;
    const cpu = await cpuOf(child, postgres, application, () => {
      before = crowd.bytesToPhones;
      return work();
    });
    return { ...cpu, megabytes: roundTo((crowd.bytesToPhones - before) / 1e6, 2) };
  };
  const onRotunda = async (): Promise<Cost> => costOf(server, "rotunda", room, await job.prepare(room));
  try {
    // The baseline sends Rotunda's message, so Rotunda goes first.
    const first = await onRotunda();
    await withBaseline(
      { databaseUrl, message: room.lastMessage },
      room.phones.length,
      async (baselineServer, crowd) => {
        const onBaseline = (): Promise<Cost> => costOf(baselineServer, "baseline", crowd, () => job.onBaseline(crowd));
        for (let round = 0; round <= rounds; round += 1) {
          const cpu = { rotunda: first, baseline: first };
          for (const side of alternateOrder(["baseline", "rotunda"] as const, round))
            if (side === "baseline") cpu.baseline = await onBaseline();
            else if (round > 0) cpu.rotunda = await onRotunda();
          samples.push({
            job: job.name,
            version: build.name,
            round,
            ...cpu,
            delays: await delaysOf(room, databaseUrl),
          });
          logProgress(`${job.name}, ${build.name}, CPU in ms: ${JSON.stringify(cpu)}`);
        }
      },
    );
  } finally {
    room.close();
  }
  return samples;
}

function withBaseline(
  options: BaselineOptions,
  phones: number,
  work: (server: Child, crowd: Crowd) => Promise<void>,
): Promise<void> {
  return withChild("servers/requests/baseline.js", options, async (server) => {
    const devices = (count: number): Device[] => Array.from({ length: count }, () => new Device(server.port, ""));
    const crowd = new Crowd(devices(phones), devices(2));
    try {
      for (const device of crowd.devices) await device.connect();
      await work(server, crowd);
    } finally {
      crowd.close();
    }
  });
}

/** The time of an event is taken before its commit, so each delay is a little too long. */
async function delaysOf({ id, voteArrivals }: Room, databaseUrl: string): Promise<number[]> {
  const client = new pg.Client({ connectionString: databaseUrl });
  await client.connect();
  const { rows } = await client
    .query<{ at: Date }>(
      "SELECT at FROM live_event WHERE topic_id = $1 AND kind = 'VOTE_CAST' ORDER BY seq DESC LIMIT $2",
      [id, voteArrivals.length],
    )
    .finally(() => client.end());
  return rows.reverse().map(({ at }, index) => voteArrivals[index]! - at.getTime());
}

function tablesOf(samples: readonly Sample[]): Outcome["tables"] {
  const cpuOfCommit = samples
    .filter(({ version }) => version !== CURRENT.name)
    .map(({ rotunda }) => rotunda.server + rotunda.postgres);
  const rows = medianRows(
    samples,
    ({ job, version, round }) => ({ job, version, round: round === 0 ? "first after the start" : "later" }),
    ({ version, round, rotunda, baseline, delays }) => ({
      ...rotunda,
      baselineServer: baseline.server,
      baselinePostgres: baseline.postgres,
      baselineMegabytes: baseline.megabytes,
      ratio: ratio(rotunda.server + rotunda.postgres, baseline.server + baseline.postgres),
      ratioToCommit: version === CURRENT.name ? ratio(rotunda.server + rotunda.postgres, cpuOfCommit[round]) : null,
      delayP95: percentile(delays, 95),
    }),
  );
  return { "CPU time, and the delay from a vote's commit to the facilitator, in ms": rows };
}

/**
 * Here and in `comments`, the runner replays the documents, read marks and pings of phones in four languages, the
 * facilitator and the hall screen, without a browser. The baseline sends Rotunda's message to every socket after each
 * write, and has no opening, close or announcement. CPU time includes background jobs, metrics and the backends of
 * PostgreSQL. Both servers keep running between rounds. Bytes are all that the phones read from their connections.
 */
export const plenaryVote: Scenario = {
  name: "plenary-vote",
  group: "sitting",
  description: "a whole vote as the web app sends it, beside bare ws",
  run: (settings) => runJob(voteJob, settings),
};

export const comments: Scenario = {
  name: "comments",
  group: "sitting",
  description: "a minute of comments, beside bare ws",
  run: (settings) => runJob(commentJob, settings),
};
