import pg from "pg";
import { BallotOpeningService } from "../../src/domain/ballot/opening/ballot-opening.service.js";
import { VoteChoice } from "../../src/domain/ballot/ballot.enums.js";
import { VotingService } from "../../src/domain/ballot/votes/voting.service.js";
import { SealingService } from "../../src/domain/ballot/secret/sealing.service.js";
import { BallotClosingService } from "../../src/domain/ballot/decisions/ballot-closing.service.js";
import { DeadlineWatch } from "../../src/domain/ballot/schedule/deadline-watch.js";
import type { Viewer } from "../../src/domain/identity/viewer.policy.js";
import type { Infrastructure } from "../../src/server/infrastructure.js";
import { createDraftingGroups, openPlenary, type VotingRoundTable } from "../round-tables.js";
import { contractRequest } from "../operations.js";
import { DemoClient } from "../demo-client.js";
import type { LoadCommand, LoadResult } from "../messages.js";
import { Pgbench, type VoteRow } from "../pgbench.js";
import { withDemoDatabase } from "../demo-database.js";
import { Child } from "../processes.js";
import { type DataLocation, openBenchInfrastructure } from "../rotunda-app.js";
import { logProgress, type Outcome, type Scenario } from "../scenario.js";
import type { Settings } from "../settings.js";
import { alternateOrder, roundTo } from "../statistics.js";
import { type Method, type Rate, votesTables } from "./votes-report.js";

interface Plan {
  readonly rounds: number;
  /** Adds a first round that is not counted, because its code is not compiled yet. */
  readonly warmUp: boolean;
  readonly flushes: readonly Rate["flush"][];
  /** Round tables beside the plenary, and the delegations at each. */
  readonly groups: number;
  readonly seats: number;
}
const FULL: Plan = { rounds: 5, warmUp: true, flushes: ["normal", "1 ms longer"], groups: 64, seats: 24 };
const SHORT: Plan = { rounds: 1, warmUp: false, flushes: ["normal"], groups: 6, seats: 3 };
/** Parallel HTTP connections. Node's queue for new connections has 511 places. */
const CONNECTIONS = 256;

/** Where the votes are cast: one, six or 64 ballots, each at a round table of its own. */
interface BallotSetup {
  readonly name: Rate["ballots"];
  readonly roundTables: readonly VotingRoundTable[];
  readonly methods: readonly Method[];
}

/** Services and processes that cast votes. Created again for each kind of flush, because sessions keep old settings. */
interface VotingEnvironment {
  readonly infrastructure: Infrastructure;
  readonly client: pg.Client;
  readonly pgbench: Pgbench;
  readonly voting: VotingService;
  readonly opening: BallotOpeningService;
  readonly closing: BallotClosingService;
  readonly demoClient: DemoClient;
  readonly server: Child;
  readonly loadGenerator: Child;
}

async function run(settings: Settings): Promise<Outcome> {
  const plan = settings.short ? SHORT : FULL;
  const rounds = settings.rounds ?? plan.rounds;
  const rates: Rate[] = [];
  await withDemoDatabase(async (location) => {
    let setups: BallotSetup[] = [];
    for (const flush of plan.flushes) {
      if (flush === "1 ms longer" && !(await delayCommits(location))) {
        logProgress("flush: 1 ms longer: left out, because only a superuser may set commit_delay");
        continue;
      }
      await withEnvironment(location, async (environment) => {
        if (setups.length === 0) setups = await createBallotSetups(environment, plan);
        for (let round = plan.warmUp ? 0 : 1; round <= rounds; round += 1)
          for (const { name, roundTables, methods } of setups)
            for (const method of alternateOrder(methods, round)) {
              const rate = await measure(environment, roundTables, method);
              if (rate && round > 0) rates.push({ flush, ballots: name, method, round, ...rate });
              const result = rate ? `${roundTo(rate.perSecond)} votes/s` : "left out, because pgbench is not installed";
              logProgress(`flush: ${flush}, ${name}, ${method}: ${result}`);
            }
      });
    }
  });
  return { plan, tables: votesTables(rates), failures: [] };
}

async function createBallotSetups({ infrastructure, client }: VotingEnvironment, plan: Plan): Promise<BallotSetup[]> {
  const rotunda: Method[] = ["service layer", "HTTP"];
  const plenary = await openPlenary(client);
  const groups = await createDraftingGroups(infrastructure, client, plan);
  const setups: BallotSetup[] = [
    {
      name: "one ballot",
      roundTables: plenary,
      methods: ["pgbench, 1 client", "pgbench, 16 clients", ...rotunda],
    },
    {
      name: "six ballots",
      roundTables: groups.slice(0, 6),
      methods: ["pgbench, 1 client", "pgbench, 16 clients", ...rotunda],
    },
    {
      name: "64 ballots",
      roundTables: groups,
      methods: ["pgbench, 1 client", "pgbench, 16 clients", "pgbench, 32 clients", ...rotunda],
    },
  ];
  return groups.length === 64 ? setups : setups.slice(0, 2);
}

/**
 * Makes every flush of new database sessions take 1 ms longer, as with a slower disk. Returns false if the database user
 * may not change this setting.
 */
async function delayCommits({ databaseUrl }: DataLocation): Promise<boolean> {
  const client = new pg.Client({ connectionString: databaseUrl! });
  await client.connect();
  try {
    for (const setting of ["commit_delay = 1000", "commit_siblings = 0"])
      await client.query(`DO $$ BEGIN EXECUTE format('ALTER DATABASE %I SET ${setting}', current_database()); END $$`);
    return true;
  } catch (error) {
    if ((error as { code?: string }).code !== "42501") throw error;
    return false;
  } finally {
    await client.end();
  }
}

async function withEnvironment(
  location: DataLocation,
  work: (environment: VotingEnvironment) => Promise<void>,
): Promise<void> {
  const [server, loadGenerator] = await Promise.all([
    Child.start("servers/requests/rotunda.js", location),
    Child.start("load-generator.js"),
  ]);
  const infrastructure = await openBenchInfrastructure(location);
  const client = new pg.Client({ connectionString: infrastructure.databaseUrl });
  await client.connect();
  const pgbench = await Pgbench.open(client, infrastructure.databaseUrl);
  const { transactions, keyStore } = infrastructure;
  const sealing = new SealingService(transactions, keyStore, () => undefined, false);
  try {
    await work({
      infrastructure,
      client,
      pgbench,
      voting: new VotingService(transactions),
      opening: new BallotOpeningService(transactions, sealing),
      closing: new BallotClosingService(transactions, sealing, new DeadlineWatch(transactions, sealing, 1_000)),
      demoClient: new DemoClient(server.port),
      server,
      loadGenerator,
    });
  } finally {
    pgbench.close();
    await client.end();
    await infrastructure.close();
    await Promise.all([server.stop(), loadGenerator.stop()]);
  }
}

interface Vote extends VoteRow {
  readonly accountId: string;
  readonly code: string;
}

type Measurement = Pick<Rate, "perSecond" | "perTransaction">;

const viewerOf = (accountId: string): Viewer => ({ accountId, sessionId: "", displayName: "", isAdmin: false });

/** Opens a ballot at each round table, casts all votes, checks them, and cancels the ballots. */
async function measure(
  environment: VotingEnvironment,
  roundTables: readonly VotingRoundTable[],
  method: Method,
): Promise<Measurement | null> {
  const { client, opening, closing } = environment;
  const ballots = await Promise.all(
    roundTables.map(async ({ chairId, recommendationId, ...roundTable }) => {
      const { ballot } = await opening.open(viewerOf(chairId), { recommendationId });
      return { ...roundTable, chairId, ballotId: ballot.id };
    }),
  );
  // The first voter of each round table, then the second of each, so that successive votes belong to different ballots.
  const votes = Array.from({ length: Math.max(...ballots.map(({ voters }) => voters.length)) }, (_, index) =>
    ballots.flatMap(({ voters, roundTableId, ballotId }): Vote[] =>
      voters[index] ? [{ ...voters[index], roundTableId, ballotId }] : [],
    ),
  ).flat();
  await client.query("VACUUM live_topic"); // Removes the old versions of rows that the last measurement has updated often.
  const perSecond = await cast(environment, method, votes);
  const ballotIds = ballots.map(({ ballotId }) => ballotId);
  const perTransaction = perSecond === null ? 0 : await verify(environment, ballotIds, votes);
  await Promise.all(ballots.map(({ chairId, ballotId }) => closing.cancel(viewerOf(chairId), ballotId, "measured")));
  return perSecond === null ? null : { perSecond: roundTo(perSecond), perTransaction: roundTo(perTransaction) };
}

/** Returns votes per second; null if pgbench is missing. */
async function cast(environment: VotingEnvironment, method: Method, votes: readonly Vote[]): Promise<number | null> {
  if (method === "HTTP") return castOverHttp(environment, votes);
  if (method === "service layer") {
    const startedAt = performance.now();
    await Promise.all(
      votes.map(({ accountId, ballotId }) =>
        environment.voting.cast(viewerOf(accountId), { ballotId, choice: VoteChoice.FOR }),
      ),
    );
    return votes.length / ((performance.now() - startedAt) / 1_000);
  }
  return environment.pgbench.cast(votes, Number(/\d+/.exec(method)![0]));
}

async function castOverHttp(
  { demoClient, loadGenerator, server }: VotingEnvironment,
  votes: readonly Vote[],
): Promise<number> {
  const requests = [];
  for (const { code, ballotId } of votes)
    requests.push(contractRequest("CastVote", { input: { ballotId, choice: "FOR" } }, await demoClient.token(code)));
  const concurrency = Math.min(votes.length, CONNECTIONS);
  const command: LoadCommand = {
    port: server.port,
    requests,
    repeat: 1,
    concurrency,
    expectedText: '"CastVoteSuccess"',
  };
  return votes.length / (await loadGenerator.send<LoadResult>(command, 120_000)).seconds;
}

// Each vote publishes an event in the topic of its ballot and one in the topic of its round table.
const COUNTS = `
  SELECT b.id, (SELECT count(*)::int FROM vote v WHERE v.ballot_id = b.id) AS votes,
         (SELECT count(*)::int FROM vote_record r WHERE r.ballot_id = b.id) AS records,
         (SELECT count(*)::int FROM live_event e WHERE e.topic_id = b.id AND e.kind = 'VOTE_CAST') AS "ballotEvents",
         (SELECT count(*)::int FROM live_event e WHERE e.topic_id = b.round_table_id AND e.kind = 'VOTE_CAST'
            AND e.body ->> 'ballotId' = b.id::text) AS "roundTableEvents",
         (SELECT bool_and(t.last_seq = e.count AND t.last_seq = e.newest) FROM live_topic t, LATERAL (
            SELECT count(*), max(seq) AS newest FROM live_event WHERE topic_id = t.topic_id) e
          WHERE t.topic_id IN (b.id, b.round_table_id)) AS "hasNoGaps"
  FROM ballot b WHERE b.id = ANY($1)`;

interface Counts {
  readonly id: string;
  readonly votes: number;
  readonly records: number;
  readonly ballotEvents: number;
  readonly roundTableEvents: number;
  /** True if the events of both topics are numbered without gaps. */
  readonly hasNoGaps: boolean;
}

/**
 * Throws unless every vote exists exactly once with its record and events. Returns the average number of votes per
 * transaction.
 */
async function verify(
  { client }: VotingEnvironment,
  ballotIds: readonly string[],
  votes: readonly Vote[],
): Promise<number> {
  const { rows } = await client.query<Counts>(COUNTS, [ballotIds]);
  for (const { id, hasNoGaps, ...counts } of rows) {
    const expected = votes.filter(({ ballotId }) => ballotId === id).length;
    if (!Object.values(counts).every((count) => count === expected) || !hasNoGaps)
      throw new Error(`${expected} votes were cast, but found ${JSON.stringify({ ...counts, hasNoGaps })}`);
  }
  if (rows.length !== ballotIds.length) throw new Error(`${ballotIds.length} ballots, but found ${rows.length}`);
  const commits = await client.query<{ commits: number }>(
    "SELECT count(DISTINCT xmin::text)::int AS commits FROM vote WHERE ballot_id = ANY($1)",
    [ballotIds],
  );
  return votes.length / commits.rows[0]!.commits;
}

/**
 * pgbench writes a vote, its record and two events in one statement. "Service layer" calls `VotingService.cast`; HTTP
 * uses at most 256 connections. `commit_delay` simulates a slower flush.
 */
export const votes: Scenario = {
  name: "votes",
  group: "votes",
  description:
    "votes per second on one ballot, on six and on 64, over HTTP and in the service layer, compared with pgbench",
  run,
};
