import { contractRequest } from "../operations.js";
import { DemoClient, headCodesOf, openRoundTables, QUERIED_REGION } from "../demo-client.js";
import { Failures } from "../failures.js";
import type { GraphqlRequest, LoadCommand, LoadResult, Usage } from "../messages.js";
import { Child, withChild } from "../processes.js";
import { withDemoDatabase } from "../demo-database.js";
import { logProgress, type Outcome, type Scenario } from "../scenario.js";
import { selectServers, type Settings } from "../settings.js";
import { alternateOrder, medianRows, ratio, roundTo } from "../statistics.js";

interface Plan {
  readonly rounds: number;
  /** How often each query is sent. */
  readonly queries: { readonly Room: number; readonly Conferences: number };
  /** The number of ballots. All delegations of the round table vote once in each. */
  readonly ballots: number;
  /** Votes before the measured ones. With fewer, the compiler is still at work. */
  readonly warmUpVotes: number;
}

/** The results of one server for one operation in one round. */
interface Sample {
  readonly server: string;
  readonly operation: string;
  readonly round: number;
  /** CPU milliseconds of the server per request, user and system. */
  readonly cpu: number;
  readonly perSecond: number;
  /** Milliseconds. */
  readonly p50: number;
  readonly p99: number;
}

const FULL: Plan = { rounds: 5, queries: { Room: 400, Conferences: 800 }, ballots: 6, warmUpVotes: 2_000 };
const SHORT: Plan = { rounds: 1, queries: { Room: 16, Conferences: 16 }, ballots: 1, warmUpVotes: 1 };
const CONCURRENCY = 16;
const SERVERS = [
  { key: "rotunda", name: "Rotunda", file: "servers/requests/rotunda.js" },
  { key: "apollo", name: "Apollo's defaults", file: "servers/requests/apollo.js" },
  { key: "mercurius", name: "Mercurius", file: "servers/requests/mercurius.js" },
];

async function run(settings: Settings): Promise<Outcome> {
  const plan = settings.short ? SHORT : FULL;
  const failures = new Failures();
  const samples: Sample[] = [];
  await withDemoDatabase(async (location) => {
    const loadGenerator = await Child.start("load-generator.js");
    try {
      await withChild(SERVERS[0]!.file, location, (server) => openRoundTables(new DemoClient(server.port)));
      for (let round = 0; round < (settings.rounds ?? plan.rounds); round += 1)
        for (const { name, file } of alternateOrder(selectServers(settings, SERVERS), round))
          await failures.run(name, () =>
            withChild(file, location, async (server) => {
              const measurements = await new RequestBenchmark(server, loadGenerator).measure(plan);
              samples.push(...measurements.map((one) => ({ server: name, round, ...one })));
              const results = measurements.map(({ operation, cpu }) => `${operation} ${cpu} ms`);
              logProgress(`${name}, CPU per request: ${results.join(", ")}`);
            }),
          );
    } finally {
      await loadGenerator.stop();
    }
  });
  return { plan, tables: tablesOf(samples), failures: failures.errors };
}

type Measurement = Omit<Sample, "server" | "round">;

/** Measures all operations on one server. */
class RequestBenchmark {
  private readonly client: DemoClient;

  constructor(
    private readonly server: Child,
    private readonly loadGenerator: Child,
  ) {
    this.client = new DemoClient(server.port);
  }

  async measure({ queries, ballots, warmUpVotes }: Plan): Promise<Measurement[]> {
    const roundTable = await this.client.roundTable(QUERIED_REGION);
    const token = await this.client.token(headCodesOf(roundTable)[0]!);
    const roomRequest = contractRequest("Room", { roundTableId: roundTable.id }, token);
    return [
      await this.measureQuery(roomRequest, queries.Room, '"liveCursor":'),
      await this.measureQuery(contractRequest("Conferences", {}, token), queries.Conferences, '"roundTables":'),
      await this.measureVotes(ballots, warmUpVotes),
    ];
  }

  private async measureQuery(request: GraphqlRequest, count: number, expectedText: string): Promise<Measurement> {
    await this.send([request], Math.ceil(count / 2), expectedText); // Warms up the compiler and the connection pools.
    const before = await this.usage();
    const result = await this.send([request], count, expectedText);
    return measurementOf(request.operationName, cpuBetween(before, await this.usage()), [result]);
  }

  /** All delegations vote once in each ballot. Opening and cancelling the ballots is not measured. */
  private async measureVotes(ballots: number, warmUpVotes: number): Promise<Measurement> {
    const { headCodes, chairCode, recommendationId } = await this.client.votingSetup();
    const tokens = new Map<string, string>();
    for (const code of headCodes) tokens.set(code, await this.client.token(code));
    const results: LoadResult[] = [];
    let cpu = 0;
    for (let ballot = -Math.ceil(warmUpVotes / headCodes.length); ballot < ballots; ballot += 1) {
      const input = { ballotId: await this.client.openBallot(chairCode, recommendationId), choice: "FOR" };
      const requests = headCodes.map((code) => contractRequest("CastVote", { input }, tokens.get(code)));
      const before = await this.usage();
      const result = await this.send(requests, 1, '"CastVoteSuccess"');
      const ballotCpu = cpuBetween(before, await this.usage());
      await this.client.cancelBallot(chairCode, input.ballotId);
      if (ballot < 0) continue; // These only warm up.
      results.push(result);
      cpu += ballotCpu;
    }
    return measurementOf("CastVote", cpu, results);
  }

  private send(requests: readonly GraphqlRequest[], repeat: number, expectedText: string): Promise<LoadResult> {
    const command: LoadCommand = {
      port: this.server.port,
      requests,
      repeat,
      concurrency: CONCURRENCY,
      expectedText,
    };
    return this.loadGenerator.send<LoadResult>(command, 300_000);
  }

  private usage(): Promise<Usage> {
    return this.server.send<Usage>({ do: "usage", gc: false });
  }
}

const cpuBetween = (before: Usage, after: Usage): number => after.user + after.system - before.user - before.system;

/** `cpu`: the CPU microseconds of all requests. */
function measurementOf(operation: string, cpu: number, results: readonly LoadResult[]): Measurement {
  const sum = (value: (result: LoadResult) => number): number =>
    results.reduce((total, result) => total + value(result), 0);
  const requests = sum((result) => result.requests);
  return {
    operation,
    cpu: roundTo(cpu / 1_000 / requests, 3),
    perSecond: roundTo(requests / sum(({ seconds }) => seconds)),
    p50: roundTo(sum(({ p50 }) => p50) / results.length, 2),
    p99: roundTo(Math.max(...results.map(({ p99 }) => p99)), 2),
  };
}

function tablesOf(samples: readonly Sample[]): Outcome["tables"] {
  const rows = medianRows(
    samples.toSorted((a, b) => a.operation.localeCompare(b.operation)),
    ({ operation, server }) => ({ operation, server }),
    ({ operation, round, cpu, perSecond, p50, p99 }) => {
      const own = samples.find((one) => one.server === "Rotunda" && one.round === round && one.operation === operation);
      return { cpu, ratioToRotunda: ratio(cpu, own?.cpu), perSecond, p50, p99 };
    },
  );
  return { [`Requests, ${CONCURRENCY} at a time; times in ms for each`]: rows };
}

/**
 * Three HTTP servers use Rotunda's schema, services and demo data. 2,000 votes warm each server up. Opening and
 * cancelling ballots is not counted.
 */
export const requests: Scenario = {
  name: "requests",
  group: "requests",
  description: "CPU time per request for Room, Conferences and CastVote over HTTP, compared with other servers",
  run,
};
