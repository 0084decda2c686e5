import { DemoClient, headCodesOf, openRoundTables, QUERIED_REGION } from "../demo-client.js";
import { withDemoDatabase } from "../demo-database.js";
import type { GraphqlRequest, LoadCommand, Usage } from "../messages.js";
import { contractRequest } from "../operations.js";
import { Child } from "../processes.js";
import type { Outcome, Scenario } from "../scenario.js";
import type { Settings } from "../settings.js";
import { alternateOrder, median, medianRatio, roundTo } from "../statistics.js";
import { table } from "../tables.js";

/** The third server is the same as the first, and shows how much the results differ by chance. */
const IS_MONITORED = [false, true, false];
const WARM_UP_ROUNDS = 20;

/** The CPU microseconds per request of each server, for each round. */
type Rounds = readonly (readonly number[])[];

async function run({ short, rounds = null }: Settings): Promise<Outcome> {
  const samples: Record<string, Rounds> = {};
  await withDemoDatabase(async (location) => {
    const loadGenerator = await Child.start("load-generator.js");
    const servers: Child[] = [];
    try {
      for (const isMonitored of IS_MONITORED)
        servers.push(await Child.start("servers/requests/rotunda.js", { ...location, isMonitored }));
      const client = new DemoClient(servers[0]!.port);
      await openRoundTables(client);
      const roundTable = await client.roundTable(QUERIED_REGION);
      const token = await client.token(headCodesOf(roundTable)[0]!);
      for (const [request, repeat] of [
        [{ query: "query Smallest { __typename }", operationName: "Smallest", variables: {}, token }, 500],
        [contractRequest("Room", { roundTableId: roundTable.id }, token), 40],
      ] as const) {
        const measured: number[][] = [];
        for (let round = 0; round < WARM_UP_ROUNDS + (rounds ?? (short ? 1 : 41)); round += 1) {
          const cpu = new Map<Child, number>();
          for (const server of alternateOrder(servers, round))
            cpu.set(server, await cpuPerRequest(server, loadGenerator, request, short ? 4 : repeat));
          measured.push(servers.map((server) => cpu.get(server)!));
        }
        samples[request.operationName] = measured.slice(WARM_UP_ROUNDS);
      }
    } finally {
      for (const child of [loadGenerator, ...servers]) await child.stop();
    }
  });
  return { data: { samples }, markdown: report(samples), failures: [] };
}

async function cpuPerRequest(
  server: Child,
  loadGenerator: Child,
  request: GraphqlRequest,
  repeat: number,
): Promise<number> {
  const cpu = async (): Promise<number> => {
    const { user, system } = await server.send<Usage>({ do: "usage", gc: false });
    return user + system;
  };
  const before = await cpu();
  const load: LoadCommand = {
    port: server.port,
    requests: [request],
    repeat,
    concurrency: 4,
    expectedText: '{"data":{',
  };
  await loadGenerator.send(load, 300_000);
  return roundTo(((await cpu()) - before) / repeat);
}

function report(samples: Readonly<Record<string, Rounds>>): string {
  const rows = Object.entries(samples).map(([query, rounds]) => [
    query,
    ...[0, 1].map((server) => roundTo(median(rounds.map((cpu) => cpu[server]!)), 0)),
    ...[1, 2].map((server) => medianRatio(rounds.map((cpu) => [cpu[server]!, cpu[0]!])).toFixed(2)),
  ]);
  return table(["query", "off, µs", "on, µs", "on / off", "off / off"], rows);
}

export const monitoring: Scenario = {
  name: "monitoring",
  group: "requests",
  description: "CPU time per request with and without the request log and the metrics",
  run,
};
