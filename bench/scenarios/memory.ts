import { Failures } from "../failures.js";
import { Child } from "../processes.js";
import { MeasuredServer, SERVERS } from "../measured-server.js";
import { logProgress, type Outcome, type Scenario } from "../scenario.js";
import { selectServers, type Settings } from "../settings.js";
import { alternateOrder, medianRows, roundTo } from "../statistics.js";

interface Plan {
  readonly rounds: number;
  /** The number of idle subscribers. */
  readonly idle: number;
}

const FULL: Plan = { rounds: 3, idle: 3_000 };
const SHORT: Plan = { rounds: 1, idle: 100 };
/** Subscribers that connect before the first measurement, so that code, caches and pools are loaded. */
const WARM_UP_SUBSCRIBERS = 300;
const { raw, rotunda, stock } = SERVERS;

interface Sample {
  readonly server: string;
  /** Resident bytes per subscriber. */
  readonly bytes: number;
}

async function run(settings: Settings): Promise<Outcome> {
  const { rounds, idle } = settings.short ? SHORT : FULL;
  const failures = new Failures();
  const samples: Sample[] = [];
  const sink = await Child.start("sink.js");
  try {
    for (let round = 0; round < (settings.rounds ?? rounds); round += 1)
      for (const definition of alternateOrder(selectServers(settings, [raw, rotunda, stock]), round))
        await failures.run(definition.name, async () => {
          const server = await MeasuredServer.open(definition, sink);
          try {
            samples.push(await measure(server, idle));
          } finally {
            await server.close();
          }
        });
  } finally {
    await sink.stop();
  }
  return { plan: { rounds, idle }, tables: tablesOf(samples), failures: failures.errors };
}

async function measure(server: MeasuredServer, count: number): Promise<Sample> {
  await server.connect(WARM_UP_SUBSCRIBERS);
  const before = await server.usage(true);
  await server.connect(count);
  const after = await server.usage(true);
  const bytes = Math.round((after.rss - before.rss) / count);
  const { name } = server.definition;
  logProgress(`${name}: ${roundTo(bytes / 1024)} KiB per idle subscriber`);
  return { server: name, bytes };
}

function tablesOf(samples: readonly Sample[]): Outcome["tables"] {
  const rows = medianRows(
    samples,
    ({ server }) => ({ server }),
    ({ bytes }) => ({ kibibytes: bytes / 1024 }),
  );
  return { "Resident memory for each idle subscriber": rows };
}

/** Resident memory after two garbage collections, for 3,000 more idle subscribers. */
export const memory: Scenario = {
  name: "memory",
  group: "live",
  description: "resident bytes per idle subscriber",
  run,
};
