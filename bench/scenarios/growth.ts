import { setTimeout as sleep } from "node:timers/promises";
import { PostgresCpu, postgresCpuBetween } from "../postgres-cpu.js";
import { type CpuTime, measureCommandOverhead } from "../command-overhead.js";
import type { BenchDatabase } from "../database.js";
import { createEventLog, type LogSize, otherTopicId } from "../event-log-fixture.js";
import { onInterrupt } from "../interrupt.js";
import type { SinkCommand } from "../messages.js";
import { Child } from "../processes.js";
import { MeasuredServer, SERVERS } from "../measured-server.js";
import { logProgress, type Outcome, type Scenario } from "../scenario.js";
import type { Settings } from "../settings.js";
import { alternateOrder, roundTo } from "../statistics.js";
import { type Growth, growthTables, type IdleSample, type Plan, type Sample } from "./growth-report.js";

const FULL: Plan = {
  rounds: 5,
  sockets: 1_000,
  watchers: 5,
  base: { conferences: 5, topics: 20, history: 1_000, eventsPerTopic: 50 },
  histories: [10, 100],
  bursts: [
    { burst: 1, ticks: 100 },
    { burst: 16, ticks: 60 },
  ],
  idleTopics: [1, 20, 200, 1_000],
  idleSeconds: 12, // Contains one ping for every socket, four session checks and twelve polls.
};
const SHORT: Plan = {
  ...FULL,
  rounds: 1,
  sockets: 100,
  watchers: 1,
  base: { conferences: 2, topics: 4, history: 100, eventsPerTopic: 10 },
  histories: [10],
  bursts: [
    { burst: 1, ticks: 10 },
    { burst: 16, ticks: 10 },
  ],
  idleTopics: [20],
  idleSeconds: 1,
};

/** Two servers take turns of this many ticks. */
const TICKS_PER_TURN = 10;
const WARM_UP_TICKS = 20;

async function run(settings: Settings): Promise<Outcome> {
  const plan = settings.short ? SHORT : FULL;
  const growths = growthsOf(plan).slice(settings.short ? -1 : 0);
  const samples: Sample[] = [];
  const idleSamples: IdleSample[] = [];
  const databases: BenchDatabase[] = [];
  const dropDatabases = (): Promise<unknown> => Promise.allSettled(databases.map((database) => database.drop()));
  const cancelCleanup = onInterrupt(dropDatabases);
  // Two servers run at the same time. Each has one sink for the measured sockets and one for all others.
  const sinks = await Promise.all(Array.from({ length: 4 }, () => Child.start("sink.js")));
  try {
    const createSetup = async (logSize: LogSize): Promise<Setup> => {
      const database = await createEventLog(logSize);
      databases.push(database);
      const [measured, others] = databases.length === 1 ? [sinks[0]!, sinks[1]!] : [sinks[2]!, sinks[3]!];
      return { url: database.url, logSize, sinks: [measured, others] };
    };
    const base = await createSetup(plan.base);
    const grown: Setup[] = [];
    for (const { logSize } of growths) grown.push(await createSetup(logSize));
    for (let round = 0; round < (settings.rounds ?? plan.rounds); round += 1)
      for (const [index, { name }] of growths.entries()) {
        logProgress(`${name}, round ${round + 1}`);
        for (const measurement of await measurePair(base, grown[index]!, plan, round))
          samples.push({ growth: name, round, ...measurement });
      }
    const idle = await createSetup({ ...plan.base, topics: Math.max(...plan.idleTopics) });
    for (const topics of plan.idleTopics) idleSamples.push(await measureIdle(idle, topics, plan));
  } finally {
    await Promise.all(sinks.map((sink) => sink.stop()));
    cancelCleanup();
    await dropDatabases();
  }
  return { plan, tables: growthTables(samples, idleSamples), failures: [] };
}

function growthsOf({ base, histories }: Plan): Growth[] {
  const { conferences, topics, history, eventsPerTopic } = base;
  return [
    { name: "topics × 10", logSize: { ...base, topics: topics * 10 } },
    ...histories.map((factor) => ({
      name: `history × ${factor}`,
      logSize: { ...base, history: history * factor, eventsPerTopic: eventsPerTopic * factor },
    })),
    { name: "conferences × 10", logSize: { ...base, conferences: conferences * 10, topics: topics * 10 } },
  ];
}

interface Setup {
  /** The database. */
  readonly url: string;
  readonly logSize: LogSize;
  /** The processes with the measured sockets and with the sockets for other topics. */
  readonly sinks: readonly [Child, Child];
}

type Measurement = Omit<Sample, "growth" | "round">;

/** One of two servers that are compared, with the CPU microseconds that its ticks have used so far. */
interface Side {
  readonly name: Sample["side"];
  readonly server: MeasuredServer;
  readonly postgresCpu: PostgresCpu;
  readonly commandOverhead: number;
  cpu: number;
  postgres: number | null;
}

/** Starts a server with the base database and one with the larger database, and measures them in short turns. */
async function measurePair(base: Setup, grown: Setup, plan: Plan, round: number): Promise<Measurement[]> {
  return withServer(base, (baseServer, basePostgres) =>
    withServer(grown, async (grownServer, grownPostgres) => {
      const sides = [
        await prepareSide("base", base, baseServer, basePostgres, plan),
        await prepareSide("grown", grown, grownServer, grownPostgres, plan),
      ];
      const measurements: Measurement[] = [];
      for (const { burst, ticks } of plan.bursts) {
        for (const side of sides) Object.assign(side, { cpu: 0, postgres: 0 });
        const turns = Math.max(1, Math.round(ticks / TICKS_PER_TURN));
        for (let turn = 0; turn < turns; turn += 1)
          for (const side of alternateOrder(sides, round + turn)) await runTurn(side, burst);
        for (const side of sides) measurements.push(await finishMeasurement(side, burst, turns * TICKS_PER_TURN, plan));
      }
      return measurements;
    }),
  );
}

async function prepareSide(
  name: Sample["side"],
  setup: Setup,
  server: MeasuredServer,
  postgresCpu: PostgresCpu,
  plan: Plan,
): Promise<Side> {
  await subscribeToOtherTopics(setup, server, setup.logSize.topics, plan.watchers);
  await server.connect(plan.sockets);
  const { user, system } = await measureCommandOverhead(server);
  for (const { burst } of [...plan.bursts].reverse())
    for (let tick = 0; tick < WARM_UP_TICKS; tick += 1) await server.tick(burst);
  return { name, server, postgresCpu, commandOverhead: user + system, cpu: 0, postgres: 0 };
}

async function runTurn(side: Side, burst: number): Promise<void> {
  const { server, postgresCpu } = side;
  await server.tick(burst); // Not measured: it fills the CPU caches, which the other server has used in between.
  const before = { usage: await server.usage(), postgres: await postgresCpu.read() };
  for (let tick = 0; tick < TICKS_PER_TURN; tick += 1) await server.tick(burst);
  const after = { usage: await server.usage(), postgres: await postgresCpu.read() };
  side.cpu += cpuBetween(before.usage, after.usage);
  const postgres = postgresCpuBetween(before.postgres, after.postgres);
  side.postgres = postgres === null || side.postgres === null ? null : side.postgres + postgres;
}

async function finishMeasurement(side: Side, burst: number, ticks: number, plan: Plan): Promise<Measurement> {
  await side.server.checkCounts();
  const deliveries = ticks * burst * plan.sockets;
  const cpu = roundTo((side.cpu - side.commandOverhead * ticks) / deliveries, 3);
  logProgress(`${side.name}, ${burst} per tick: ${cpu} µs per delivery`);
  const postgres = side.postgres === null ? null : roundTo(side.postgres / (ticks * burst), 1);
  return { side: side.name, burst, cpu, postgres };
}

/** Measures a server without events. The number of sockets stays the same unless there are more topics than sockets. */
async function measureIdle(setup: Setup, topics: number, plan: Plan): Promise<IdleSample> {
  const socketsPerTopic = Math.floor(Math.max(topics, plan.sockets) / topics);
  return withServer(setup, async (server, postgresCpu) => {
    await subscribeToOtherTopics(setup, server, topics, socketsPerTopic);
    await sleep(1_000); // Leaves out the first polls and the cost of connecting.
    await server.waitUntilIdle();
    const before = { usage: await server.usage(), postgres: await postgresCpu.read() };
    await sleep(plan.idleSeconds * 1_000);
    const after = { usage: await server.usage(), postgres: await postgresCpu.read() };
    const millisecondsPerSecond = (cpu: number): number => roundTo(cpu / 1_000 / plan.idleSeconds, 2);
    const postgres = postgresCpuBetween(before.postgres, after.postgres);
    const sample: IdleSample = {
      topics,
      sockets: socketsPerTopic * topics,
      cpu: millisecondsPerSecond(cpuBetween(before.usage, after.usage)),
      postgres: postgres === null ? null : millisecondsPerSecond(postgres),
    };
    const postgresText = sample.postgres === null ? "" : `, PostgreSQL ${sample.postgres} ms`;
    logProgress(`idle, ${topics} topics: ${sample.cpu} ms of CPU time per second${postgresText}`);
    return sample;
  });
}

async function withServer<T>(
  { url, sinks }: Setup,
  work: (server: MeasuredServer, postgresCpu: PostgresCpu) => Promise<T>,
): Promise<T> {
  const server = await MeasuredServer.open(SERVERS.rotunda, sinks[0], { databaseUrl: url });
  try {
    const postgresCpu = await PostgresCpu.connect(url);
    try {
      return await work(server, postgresCpu);
    } finally {
      await postgresCpu.close();
    }
  } finally {
    await sinks[1].send({ do: "disconnect" });
    await server.close();
  }
}

async function subscribeToOtherTopics(
  { sinks }: Setup,
  server: MeasuredServer,
  topics: number,
  watchers: number,
): Promise<void> {
  const { port } = server.process;
  const { path } = server.definition;
  for (let topic = 0; topic < topics; topic += 1) {
    const command: SinkCommand = { do: "connect", port, path, count: watchers, topicId: otherTopicId(topic) };
    await sinks[1].send(command);
  }
}

const cpuBetween = (before: CpuTime, after: CpuTime): number => after.user + after.system - before.user - before.system;

/**
 * A server with a small event log and one with a larger log take turns of ten ticks. PostgreSQL's CPU time comes from
 * `/proc`, without checkpoints and autovacuum.
 */
export const growth: Scenario = {
  name: "growth",
  group: "live",
  description: "whether sending an event costs more with ten times as many topics, events or conferences",
  run,
};
