import { Failures } from "../failures.js";
import { MeasuredServer, type ServerDefinition, SERVERS } from "../measured-server.js";
import { Child } from "../processes.js";
import { logProgress, type Outcome, type Scenario } from "../scenario.js";
import { selectServers, type Settings } from "../settings.js";
import { alternateOrder, roundTo } from "../statistics.js";
import { type Plan, type Run, stalledTables } from "./stalled-report.js";
import { measureStalledClient, type Schedule, type StalledResult } from "./stalled-run.js";

/**
 * 100 MB take 60 seconds: twice the time after which Rotunda closes the connection of a client that reads nothing.
 * 30 MB take 18 seconds, so the connection stays open.
 */
const FULL: Plan = {
  rounds: 2,
  readers: 100,
  megabytesPerSecond: 100 / 60,
  megabytes: 100,
  fewerMegabytes: 30,
  warmUpSeconds: 3,
  catchUpSeconds: 5,
  reconnect: false,
};
const SHORT: Plan = {
  rounds: 1,
  readers: 10,
  megabytesPerSecond: 2.5,
  megabytes: 2.5,
  fewerMegabytes: 2.5,
  warmUpSeconds: 1,
  catchUpSeconds: 1,
  reconnect: true,
};
const { raw, rotunda, stock } = SERVERS;

async function run(settings: Settings): Promise<Outcome> {
  const defaults = settings.short ? SHORT : FULL;
  const plan = { ...defaults, megabytes: settings.megabytes ?? defaults.megabytes };
  const failures = new Failures();
  const runs: Run[] = [];
  const sink = await Child.start("sink.js");
  try {
    for (let round = 0; round < (settings.rounds ?? plan.rounds); round += 1)
      for (const { definition, megabytes, variants } of casesOf(settings, plan, round))
        for (const stalled of alternateOrder(variants, round))
          await failures.run(definition.name, async () => {
            const result = await measure(definition, sink, { megabytes, stalled }, plan);
            runs.push({ server: definition.name, megabytes, stalled, round, ...result });
            const variant = stalled ? "one stalled" : "none stalled";
            logProgress(`${definition.name}, ${megabytes} MB, ${variant}: ${summaryOf(result)}`);
          });
  } finally {
    await sink.stop();
  }
  const incomplete = runs
    .filter(({ server, stalledClient }) => server === rotunda.name && stalledClient && !stalledClient.caughtUp)
    .map(
      ({ server, round, stalledClient }) =>
        `${server}, round ${round}: the stalled client did not receive every event once: ${JSON.stringify(stalledClient)}`,
    );
  return { plan, tables: stalledTables(runs), failures: [...failures.errors, ...incomplete] };
}

interface Case {
  readonly definition: ServerDefinition;
  readonly megabytes: number;
  /** True: with a stalled client. */
  readonly variants: readonly boolean[];
}

function casesOf(settings: Settings, { megabytes, fewerMegabytes }: Plan, round: number): Case[] {
  const cases: Case[] = [{ definition: rotunda, megabytes, variants: settings.short ? [true] : [false, true] }];
  if (settings.short) cases.push({ definition: raw, megabytes: fewerMegabytes, variants: [false] });
  else if (round === 0)
    cases.push(
      { definition: rotunda, megabytes: fewerMegabytes, variants: [false, true] },
      { definition: raw, megabytes: fewerMegabytes, variants: [false, true] },
      { definition: stock, megabytes: fewerMegabytes, variants: [true] },
    );
  const selected = selectServers(settings, [rotunda, raw, stock]);
  return cases.filter(({ definition }) => selected.some(({ key }) => key === definition.key));
}

async function measure(
  definition: ServerDefinition,
  sink: Child,
  { megabytes, stalled }: Pick<Run, "megabytes" | "stalled">,
  plan: Plan,
): Promise<StalledResult> {
  const schedule: Schedule = {
    readers: plan.readers,
    seconds: {
      warmUp: plan.warmUpSeconds,
      stopped: Math.max(1, Math.round(megabytes / plan.megabytesPerSecond)),
      catchUp: plan.catchUpSeconds,
    },
    bytesPerSecond: plan.megabytesPerSecond * 1e6,
    reconnect: plan.reconnect && definition.key === rotunda.key,
  };
  const stalledClient = stalled ? await Child.start("stalled-client.js") : null;
  try {
    const server = await MeasuredServer.open(definition, sink);
    try {
      return await measureStalledClient(server, stalledClient, schedule);
    } finally {
      await server.close();
    }
  } finally {
    await stalledClient?.stop();
  }
}

function summaryOf({ delays, stalledClient, crash, stopped, before }: StalledResult): string {
  if (crash) return crash;
  const maximum = Math.max(...stopped.map(({ inUse }) => inUse));
  const parts = [
    `${roundTo(before.inUse / 2 ** 20)} MiB in use before, at most ${roundTo(maximum / 2 ** 20)} MiB after`,
    `p99 ${roundTo(delays!.stopped.fromEmission.p99)} ms, then ${roundTo(delays!.catchUp.fromEmission.p99)} ms`,
  ];
  if (stalledClient) parts.push(`closed connections: ${stalledClient.closeReasons.join(", ") || "none"}`);
  return parts.join("; ");
}

/**
 * 100 clients keep reading. Rotunda disconnects the stalled one, which resumes from its cursor. "In use" is the memory
 * of JavaScript objects and buffers; resident memory also has pages that allocators keep. Each event has its own text,
 * because shared strings would hide growth.
 */
export const stalled: Scenario = {
  name: "stalled",
  group: "live",
  description: "effect of a client that does not read 100 MB of events on other clients and on the server's memory",
  run,
};
