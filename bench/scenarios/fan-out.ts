import { type CpuTime, measureCommandOverhead } from "../command-overhead.js";
import { Child } from "../processes.js";
import { MeasuredServer, measureRotundaFrameBytes, SERVERS } from "../measured-server.js";
import { logProgress, type Outcome, type Scenario } from "../scenario.js";
import { selectServers, type Settings } from "../settings.js";
import { alternateOrder, medianRows, ratio, roundTo } from "../statistics.js";
import { Failures } from "../failures.js";

interface Plan {
  readonly rounds: number;
  /** Numbers of sockets. */
  readonly sizes: readonly number[];
  /** Numbers of events per tick. */
  readonly bursts: readonly number[];
  /** The least deliveries per sample. */
  readonly deliveries: number;
  /** The least ticks per sample. In a shorter one, the compiler or the garbage collector can double the CPU time. */
  readonly ticks: number;
}

/** The results of one server in one round, for one number of sockets and one number of events per tick (burst). */
interface Sample {
  readonly server: string;
  readonly sockets: number;
  readonly burst: number;
  readonly round: number;
  /** CPU microseconds of the server per delivery, without the cost of the runner's commands. */
  readonly user: number;
  readonly system: number;
  readonly perSecond: number;
  readonly bytes: number;
  /** CPU microseconds of the sink per delivery. Must be lower than that of the server. */
  readonly sink: number;
}

const FULL: Plan = { rounds: 3, sizes: [1_000, 5_000], bursts: [1, 16], deliveries: 30_000, ticks: 40 };
const SHORT: Plan = { rounds: 1, sizes: [100], bursts: [1, 16], deliveries: 1_000, ticks: 2 };
const WARM_UP_BURST = 8;
const { raw, corked, stock, mercurius, rotunda } = SERVERS;
const ALL = [raw, rotunda, corked, stock, mercurius];
/** These execute each event for each socket, so they get only the smallest sample. The others would take them minutes. */
const SLOW = [stock, mercurius];

async function run(settings: Settings): Promise<Outcome> {
  const plan = settings.short ? SHORT : FULL;
  const samples: Sample[] = [];
  const failures = new Failures();
  const sink = await Child.start("sink.js");
  try {
    const frameBytes = await measureRotundaFrameBytes(sink);
    for (let round = 0; round < (settings.rounds ?? plan.rounds); round += 1)
      for (const sockets of plan.sizes)
        for (const definition of alternateOrder(selectServers(settings, ALL), round)) {
          const isSlow = SLOW.some((slow) => slow === definition);
          if (isSlow && sockets !== plan.sizes[0]) continue;
          const bursts = isSlow ? plan.bursts.slice(0, 1) : plan.bursts;
          await failures.run(definition.name, async () => {
            const server = await MeasuredServer.open(definition, sink, { frameBytes });
            try {
              samples.push(...(await measure(server, sockets, round, { ...plan, bursts })));
            } finally {
              await server.close();
            }
          });
        }
  } finally {
    await sink.stop();
  }
  return { plan, tables: tablesOf(samples), failures: failures.errors };
}

async function measure(server: MeasuredServer, sockets: number, round: number, plan: Plan): Promise<Sample[]> {
  const samples: Sample[] = [];
  await server.connect(sockets);
  const commandOverhead = await measureCommandOverhead(server);
  const ticksFor = (deliveries: number, burst: number): number => Math.max(2, Math.round(deliveries / sockets / burst));
  // Warms up the compiler.
  for (let tick = ticksFor(plan.deliveries, WARM_UP_BURST); tick > 0; tick -= 1) await server.tick(WARM_UP_BURST);
  for (const burst of plan.bursts) {
    const ticks = Math.max(plan.ticks, ticksFor(plan.deliveries, burst));
    for (let tick = ticksFor(plan.deliveries / 4, burst); tick > 0; tick -= 1) await server.tick(burst);
    samples.push(await measureSample(server, { sockets, burst, ticks, round, commandOverhead }));
  }
  return samples;
}

interface SampleOptions {
  readonly sockets: number;
  readonly burst: number;
  readonly ticks: number;
  readonly round: number;
  readonly commandOverhead: CpuTime;
}

async function measureSample(
  server: MeasuredServer,
  { sockets, burst, ticks, round, commandOverhead }: SampleOptions,
): Promise<Sample> {
  const before = { usage: await server.usage(), counts: await server.checkCounts(), at: process.hrtime.bigint() };
  for (let tick = 0; tick < ticks; tick += 1) await server.tick(burst);
  const seconds = Number(process.hrtime.bigint() - before.at) / 1e9;
  const usage = await server.usage();
  const counts = await server.checkCounts();
  const deliveries = sockets * burst * ticks;
  const perDelivery = (total: number): number => roundTo(total / deliveries, 2);
  const sample: Sample = {
    server: server.definition.name,
    sockets,
    burst,
    round,
    user: perDelivery(usage.user - before.usage.user - commandOverhead.user * ticks),
    system: perDelivery(usage.system - before.usage.system - commandOverhead.system * ticks),
    perSecond: Math.round(deliveries / seconds),
    bytes: perDelivery(counts.bytes - before.counts.bytes),
    sink: perDelivery(counts.cpu - before.counts.cpu),
  };
  const cpu = roundTo(sample.user + sample.system, 2);
  logProgress(
    `${sample.server}, ${sockets} sockets, ${burst} per tick: ${cpu} µs per delivery, ${sample.perSecond} deliveries/s`,
  );
  return sample;
}

function tablesOf(samples: readonly Sample[]): Outcome["tables"] {
  const cpuOf = (sample?: Sample): number | undefined => sample && sample.user + sample.system;
  const rawOf = ({ sockets, burst, round }: Sample): Sample | undefined =>
    samples.find(
      (one) => one.server === raw.name && one.sockets === sockets && one.burst === burst && one.round === round,
    );
  const rows = medianRows(
    samples.toSorted((a, b) => a.sockets - b.sockets || a.burst - b.burst),
    ({ sockets, burst, server }) => ({ sockets, eventsPerTick: burst, server }),
    (sample) => ({
      cpu: cpuOf(sample),
      system: sample.system,
      ratioToRaw: ratio(cpuOf(sample), cpuOf(rawOf(sample))),
      sinkCpu: sample.sink,
      perSecond: sample.perSecond,
      bytes: sample.bytes,
    }),
  );
  return { "Deliveries; CPU time in µs for each": rows };
}

/**
 * A tick sends 1 or 16 events; the next starts when all have arrived. A sample has at least 40 ticks. The receiver
 * (`sink.ts`) uses plain sockets, because a client library would cost more than the server. The cost of the runner's
 * commands is subtracted. The plain loops pad their messages to Rotunda's size; "corked" sends a tick in one write.
 */
export const fanOut: Scenario = {
  name: "fan-out",
  group: "live",
  description: "CPU time of the server for sending one event to one socket, by sockets and events per tick",
  run,
};
