import { writeFileSync } from "node:fs";
import { join } from "node:path";
import pg from "pg";
import { DemoClient } from "../demo-client.js";
import { withDemoDatabase } from "../demo-database.js";
import { Failures } from "../failures.js";
import { PostgresCpu } from "../postgres-cpu.js";
import { Child, withChild } from "../processes.js";
import { createDraftingGroups, openPlenary } from "../round-tables.js";
import { type DataLocation, openBenchInfrastructure } from "../rotunda-app.js";
import { logProgress, type Outcome, type Scenario } from "../scenario.js";
import { selectServers, type Settings } from "../settings.js";
import { alternateOrder } from "../statistics.js";
import {
  type Arrival,
  type ArrivalSample,
  arrivalsTables,
  describeGrowth,
  type Plan,
  situationsOf,
  type VotesSample,
} from "./arrivals-report.js";
import { ArrivalsBenchmark, type ArrivalsEnvironment, loadRequest, signIn } from "./arrivals-run.js";

const FULL: Plan = {
  rounds: 3,
  delegates: 190,
  devices: 320,
  warmUpMilliseconds: 4_000,
  voteMilliseconds: 2_000,
  groups: 64,
  seats: 194,
  growth: [
    { viewers: 50, roundTables: 1, languages: 1 },
    { viewers: 200, roundTables: 1, languages: 1 },
    { viewers: 200, roundTables: 1, languages: 4 },
    { viewers: 200, roundTables: 10, languages: 1 },
    { viewers: 1_000, roundTables: 1, languages: 1 },
  ],
};
const SHORT: Plan = {
  rounds: 1,
  delegates: 20,
  devices: 30,
  warmUpMilliseconds: 0,
  voteMilliseconds: 500,
  groups: 2,
  seats: 8,
  growth: [
    { viewers: 10, roundTables: 1, languages: 4 },
    { viewers: 10, roundTables: 2, languages: 1 },
  ],
};

interface ArrivalServer {
  readonly key: "separate" | "rotunda" | "bare";
  readonly name: string;
  /** A file in dist/bench/servers/requests/. */
  readonly file: string;
  readonly options?: object;
}
const BARE: ArrivalServer = { key: "bare", name: "bare http", file: "bare-http.js" };
const SERVERS: readonly ArrivalServer[] = [
  { key: "separate", name: "Rotunda, separate reads", file: "rotunda.js", options: { sharedReads: false } },
  { key: "rotunda", name: "Rotunda", file: "rotunda.js" },
  BARE,
  { ...BARE, name: "bare http, compressed", options: { compress: true } },
];

/** The results of all servers. */
interface Samples {
  readonly arrivals: ArrivalSample[];
  readonly votes: VotesSample[];
}

/** Rotunda, and the bare server that compresses as it does. */
const MAIN_SERVERS = [SERVERS[1]!, SERVERS[3]!];

async function run(settings: Settings, changes: Partial<Plan> = {}): Promise<Outcome> {
  const plan = { ...(settings.short ? SHORT : FULL), ...changes };
  const servers = (settings.short || plan.onlyLoads) && settings.servers === null ? MAIN_SERVERS : SERVERS;
  const failures = new Failures();
  const samples: Samples = { arrivals: [], votes: [] };
  await withDemoDatabase((location) =>
    withEnvironment(location, plan, async (base) => {
      const responseFile = await saveResponse(location, base);
      const start = ({ file, options }: ArrivalServer, work: (child: Child) => Promise<void>): Promise<void> =>
        withChild(`servers/requests/${file}`, { ...location, responseFile, ...options }, work);
      await start({ ...BARE, options: { compress: true } }, async (bareServer) => {
        const environment = { ...base, bareServer };
        for (let round = 0; round < (settings.rounds ?? plan.rounds); round += 1)
          for (const definition of alternateOrder(selectServers(settings, servers), round))
            await failures.run(definition.name, () =>
              start(definition, (child) =>
                measureServer(new ArrivalsBenchmark(child, environment), environment, definition, round, samples),
              ),
            );
      });
    }),
  );
  return { plan, tables: arrivalsTables(samples.arrivals, samples.votes), failures: failures.errors };
}

async function measureServer(
  benchmark: ArrivalsBenchmark,
  environment: ArrivalsEnvironment,
  { key, name: server }: ArrivalServer,
  round: number,
  { arrivals, votes }: Samples,
): Promise<void> {
  const { plan, plenary } = environment;
  const { load, ballot, checkIn } = situationsOf(plan);
  const add = (situation: string, arrival: Arrival): void => {
    arrivals.push({ server, round, situation, ...arrival });
    const refused = Object.entries(arrival.refused).map(([code, count]) => `, ${count} × ${code}`);
    logProgress(
      `${server}, ${situation}: ${(arrival.last / 1_000).toFixed(2)} s, CPU ${arrival.cpu} ms${refused.join("")}`,
    );
  };
  if (key === "bare") {
    const [device] = await signIn(environment, [plenary], 1);
    return add(load, await benchmark.measureLoads(Array.from({ length: plan.devices }, () => loadRequest(device!))));
  }
  const devices = await signIn(environment, [plenary], plan.devices);
  const delegates = devices.slice(0, plan.delegates);
  const loads = devices.map((device) => loadRequest(device));
  add(load, await benchmark.measureLoads(loads));
  if (plan.onlyLoads) return;
  add(ballot, await benchmark.measureBallot(delegates));
  await benchmark.measureCheckIns(delegates); // warms up the server
  add(checkIn, await benchmark.measureCheckIns(delegates));
  votes.push({ server, round, ...(await benchmark.measureVotes(delegates, loads)) });
  if (round > 0) return;
  for (const step of plan.growth) add(describeGrowth(step), await benchmark.measureGrowth(step));
}

async function withEnvironment(
  location: DataLocation,
  plan: Plan,
  work: (environment: Omit<ArrivalsEnvironment, "bareServer">) => Promise<void>,
): Promise<void> {
  const [loadGenerator, voteGenerator] = await Promise.all([
    Child.start("load-generator.js"),
    Child.start("load-generator.js"),
  ]);
  const infrastructure = await openBenchInfrastructure(location);
  const client = new pg.Client({ connectionString: infrastructure.databaseUrl });
  await client.connect();
  const postgresCpu = await PostgresCpu.connect(infrastructure.databaseUrl);
  try {
    const [plenary] = await openPlenary(client);
    const groups = plan.onlyLoads ? [] : await createDraftingGroups(infrastructure, client, plan);
    await work({
      plan,
      infrastructure,
      client,
      postgresCpu,
      loadGenerator,
      voteGenerator,
      plenary: { ...plenary!, voters: plenary!.voters.slice(0, plan.delegates) },
      groups,
    });
  } finally {
    await Promise.all([postgresCpu.close(), client.end()]);
    await infrastructure.close();
    await Promise.all([loadGenerator.stop(), voteGenerator.stop()]);
  }
}

/** Saves what one delegate receives, so that a bare server can send the same. Returns the path of the file. */
async function saveResponse(
  location: DataLocation,
  environment: Omit<ArrivalsEnvironment, "bareServer">,
): Promise<string> {
  const path = join(location.dataDir, "response.json");
  const [device] = await signIn(environment, [environment.plenary], 1);
  await withChild("servers/requests/rotunda.js", location, async ({ port }) =>
    writeFileSync(path, JSON.stringify({ data: await new DemoClient(port).send(loadRequest(device!)) })),
  );
  return path;
}

export const arrivals: Scenario = {
  name: "arrivals",
  group: "arrivals",
  description: "everybody loads a round table, fetches a ballot or checks in at the same moment",
  run,
};

export const plenaryLoad: Scenario = {
  name: "plenary-load",
  group: "sitting",
  description: "only the first situation of arrivals, beside bare http",
  run: (settings) => run(settings, { onlyLoads: true }),
};
