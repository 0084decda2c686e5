import { setTimeout as sleep } from "node:timers/promises";
import { Failures } from "../failures.js";
import type { ArrivalTimes, Emitted } from "../messages.js";
import { Child } from "../processes.js";
import { MeasuredServer, measureRotundaFrameBytes, SERVERS } from "../measured-server.js";
import { logProgress, type Outcome, type Scenario } from "../scenario.js";
import { selectServers, type Settings } from "../settings.js";
import { alternateOrder, medianRows, percentile, roundTo } from "../statistics.js";

interface Plan {
  readonly rounds: number;
  readonly sockets: number;
  readonly events: number;
  /** Milliseconds between two events. Must be long enough for the slowest server, or events wait for each other. */
  readonly interval: number;
}

const FULL: Plan = { rounds: 3, sockets: 1_000, events: 150, interval: 150 };
const SHORT: Plan = { rounds: 1, sockets: 100, events: 20, interval: 25 };
const WARM_UP_TICKS = 20;
const { raw, rotunda, stock } = SERVERS;

/** The delays of one event in milliseconds. */
interface Delay {
  /** From sending the event (for Rotunda: after the COMMIT) until the first and the last socket received it. */
  readonly first: number;
  readonly last: number;
  /** From the planned time to the last socket. This includes the delay of a server that sends an event too late. */
  readonly fromPlanned: number;
}
interface Round {
  readonly server: string;
  readonly delays: readonly Delay[];
}

async function run(settings: Settings): Promise<Outcome> {
  const plan = settings.short ? SHORT : FULL;
  const failures = new Failures();
  const rounds: Round[] = [];
  const sink = await Child.start("sink.js");
  try {
    const frameBytes = await measureRotundaFrameBytes(sink);
    for (let round = 0; round < (settings.rounds ?? plan.rounds); round += 1)
      for (const definition of alternateOrder(selectServers(settings, [raw, rotunda, stock]), round))
        await failures.run(definition.name, async () => {
          const server = await MeasuredServer.open(definition, sink, { frameBytes });
          try {
            const delays = await measure(server, plan);
            rounds.push({ server: definition.name, delays });
            const p99 = roundTo(percentileOf(delays, "last", 99));
            logProgress(`${definition.name}: p99 of the last of ${plan.sockets} sockets ${p99} ms`);
          } finally {
            await server.close();
          }
        });
  } finally {
    await sink.stop();
  }
  return { plan, tables: tablesOf(rounds), failures: failures.errors };
}

async function measure(server: MeasuredServer, plan: Plan): Promise<Delay[]> {
  await server.connect(plan.sockets);
  for (let tick = 0; tick < WARM_UP_TICKS; tick += 1) await server.tick(1);
  const from = server.emittedCount + 1;
  const begin = process.hrtime.bigint() + 50_000_000n;
  const plannedTimes = Array.from(
    { length: plan.events },
    (_, index) => begin + BigInt(index * plan.interval) * 1_000_000n,
  );
  const emits: Promise<Emitted>[] = [];
  for (const planned of plannedTimes) {
    await sleep(Math.max(0, Number(planned - process.hrtime.bigint()) / 1e6));
    emits.push(server.emit(1)); // Does not wait for the previous event.
  }
  const emitted = await Promise.all(emits);
  await server.waitForDelivery();
  await server.checkCounts();
  const arrivals = await server.sendToSink<ArrivalTimes[]>({ do: "times", from });
  return emitted.map(({ at }, index) => {
    const { first, last } = arrivals[index]!;
    const since = (start: bigint, end: string): number => Number(BigInt(end) - start) / 1e6;
    return {
      first: since(BigInt(at), first),
      last: since(BigInt(at), last),
      fromPlanned: since(plannedTimes[index]!, last),
    };
  });
}

const percentileOf = (delays: readonly Delay[], key: keyof Delay, percent: number): number =>
  percentile(
    delays.map((delay) => delay[key]),
    percent,
  );

function tablesOf(rounds: readonly Round[]): Outcome["tables"] {
  const rows = medianRows(
    rounds,
    ({ server }) => ({ server }),
    ({ delays }) => ({
      firstP50: percentileOf(delays, "first", 50),
      firstP99: percentileOf(delays, "first", 99),
      lastP50: percentileOf(delays, "last", 50),
      lastP99: percentileOf(delays, "last", 99),
      fromPlannedP50: percentileOf(delays, "fromPlanned", 50),
      fromPlannedP99: percentileOf(delays, "fromPlanned", 99),
    }),
  );
  return { "Milliseconds until the first and the last socket has an event": rows };
}

/**
 * Events leave at fixed times. The delay counts from the sending (for Rotunda: after the commit), and also from the
 * planned time, so that a server cannot hide that it sends late.
 */
export const latency: Scenario = {
  name: "latency",
  group: "live",
  description: "delay from sending an event until the first and the last of 1,000 sockets receive it",
  run,
};
