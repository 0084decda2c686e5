import pg from "pg";
import { randomBytes } from "node:crypto";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { BallotOpeningService } from "../../src/domain/ballot/opening/ballot-opening.service.js";
import { BallotMode, VoteChoice } from "../../src/domain/ballot/ballot.enums.js";
import { VotingService } from "../../src/domain/ballot/votes/voting.service.js";
import { BallotClosingService } from "../../src/domain/ballot/decisions/ballot-closing.service.js";
import { DeadlineWatch } from "../../src/domain/ballot/schedule/deadline-watch.js";
import { SealingService } from "../../src/domain/ballot/secret/sealing.service.js";
import { SecretVotingService } from "../../src/domain/ballot/secret/secret-voting.service.js";
import { openKeyStore } from "../../src/platform/sealing/key-store.js";
import { open, seal } from "../../src/platform/sealing/sealed-box.js";
import { openPlenary, type VotingRoundTable } from "../round-tables.js";
import { withDemoDatabase } from "../demo-database.js";
import { openBenchInfrastructure } from "../rotunda-app.js";
import { logProgress, type Outcome, type Scenario } from "../scenario.js";
import type { Settings } from "../settings.js";
import { alternateOrder, medianRows, roundTo } from "../statistics.js";

type Mode = BallotMode.RECORDED | BallotMode.SECRET;
const MODES: readonly Mode[] = [BallotMode.RECORDED, BallotMode.SECRET];
const CHOICES = [VoteChoice.FOR, VoteChoice.AGAINST, VoteChoice.ABSTAIN];

/** The result of one ballot, in which all delegations of the plenary vote. */
interface BallotResult {
  readonly mode: Mode;
  /** When all vote at once, so that votes share transactions. */
  readonly votesPerSecond: number;
  /** The duration of one vote when the delegations vote one after the other. */
  readonly voteMilliseconds: number;
  readonly closeMilliseconds: number;
}

interface VotingEnvironment {
  readonly client: pg.Client;
  readonly roundTable: VotingRoundTable;
  readonly opening: BallotOpeningService;
  readonly closing: BallotClosingService;
  /** Casts a vote. `index` is the number of the voter and determines the choice. */
  readonly cast: (mode: Mode, accountId: string, ballotId: string, index: number) => Promise<unknown>;
}

const viewerOf = (accountId: string) => ({ accountId, sessionId: "", displayName: "", isAdmin: false });

async function run(settings: Settings): Promise<Outcome> {
  const rounds = settings.rounds ?? (settings.short ? 1 : 7);
  const results: BallotResult[] = [];
  await withDemoDatabase(async (location) => {
    const infrastructure = await openBenchInfrastructure(location);
    const client = new pg.Client({ connectionString: infrastructure.databaseUrl });
    await client.connect();
    const { transactions, keys, keyStore } = infrastructure;
    const noLog = (): void => undefined;
    const sealing = new SealingService(transactions, keyStore, noLog, false);
    const recordedVoting = new VotingService(transactions);
    const secretVoting = new SecretVotingService(transactions, keys, sealing);
    try {
      const [roundTable] = await openPlenary(client);
      const optionIds = new Map<string, string[]>();
      const environment: VotingEnvironment = {
        client,
        roundTable: roundTable!,
        opening: new BallotOpeningService(transactions, sealing),
        closing: new BallotClosingService(transactions, sealing, new DeadlineWatch(transactions, sealing, 1_000)),
        cast: (mode, accountId, ballotId, index) => {
          const viewer = viewerOf(accountId);
          if (mode === BallotMode.RECORDED)
            return recordedVoting.cast(viewer, { ballotId, choice: CHOICES[index % 3]! });
          const options =
            optionIds.get(ballotId) ?? sealing.optionIds({ ballotId, directoryId: keyStore!.directoryId })!;
          optionIds.set(ballotId, options);
          return secretVoting.cast(viewer, { ballotId, optionId: options[index % 3]! });
        },
      };
      // Round 0 is not counted, because its code is not compiled yet.
      for (let round = settings.short ? 1 : 0; round <= rounds; round += 1)
        for (const mode of alternateOrder(MODES, round)) {
          const result = await measure(environment, mode);
          if (round > 0) results.push(result);
          const { votesPerSecond, voteMilliseconds, closeMilliseconds } = result;
          logProgress(
            `${mode}: ${roundTo(votesPerSecond)} votes/s, ${roundTo(voteMilliseconds, 2)} ms for a single vote, closed in ${roundTo(closeMilliseconds)} ms`,
          );
        }
    } finally {
      await client.end();
      await infrastructure.close();
    }
  });
  return { plan: { rounds }, tables: tablesOf(results, await measureSealing()), failures: [] };
}

/** A quarter of the delegations vote one after the other, the others all at once. Then the ballot is closed. */
async function measure(environment: VotingEnvironment, mode: Mode): Promise<BallotResult> {
  const { roundTable, client, opening, closing, cast } = environment;
  const { recommendationId } = roundTable;
  const chair = viewerOf(roundTable.chairId);
  await client.query("UPDATE recommendation SET state = 'UNDER_CONSIDERATION' WHERE id = $1", [recommendationId]);
  const { ballot } = await opening.open(chair, { recommendationId, mode });
  const quarter = Math.ceil(roundTable.voters.length / 4);
  const voters = [...roundTable.voters.entries()];
  const startedAt = performance.now();
  for (const [index, { accountId }] of voters.slice(0, quarter)) await cast(mode, accountId, ballot.id, index);
  const quarterVotedAt = performance.now();
  await Promise.all(voters.slice(quarter).map(([index, { accountId }]) => cast(mode, accountId, ballot.id, index)));
  const allVotedAt = performance.now();
  await closing.close(chair, ballot.id);
  const closedAt = performance.now();
  const { rows } = await client.query<{ all: number | null }>(
    "SELECT coalesce(papers, votes_for + votes_against + abstentions) AS all FROM decision WHERE ballot_id = $1",
    [ballot.id],
  );
  if (rows[0]?.all !== voters.length)
    throw new Error(`${voters.length} votes were cast, but ${rows[0]?.all} were counted`);
  await closing.declare(chair, ballot.id);
  return {
    mode,
    votesPerSecond: (voters.length - quarter) / ((allVotedAt - quarterVotedAt) / 1_000),
    voteMilliseconds: (quarterVotedAt - startedAt) / quarter,
    closeMilliseconds: closedAt - allVotedAt,
  };
}

/** Returns how many papers one thread seals and opens per second. Secret ballots cannot be faster. */
async function measureSealing(): Promise<{ seals: number; opens: number }> {
  const directory = mkdtempSync(join(tmpdir(), "rotunda-bench-keys-"));
  try {
    const store = openKeyStore(directory, true)!;
    const publicKey = store.createKeyPair("bench", "bench");
    const [secret, context, content] = [randomBytes(32), randomBytes(16), randomBytes(16)];
    const key = store.read("bench")!;
    const perSecond = async (work: () => Promise<unknown>, times = 500): Promise<number> => {
      const startedAt = performance.now();
      for (let index = 0; index < times; index += 1) await work();
      return times / ((performance.now() - startedAt) / 1_000);
    };
    const paper = await seal(publicKey, secret, context, content);
    const seals = await perSecond(() => seal(publicKey, secret, context, content));
    const papers = Array<Buffer>(100).fill(paper);
    return { seals, opens: papers.length * (await perSecond(() => open(key, secret, context, papers), 5)) };
  } finally {
    rmSync(directory, { recursive: true });
  }
}

function tablesOf(results: readonly BallotResult[], limit: { seals: number; opens: number }): Outcome["tables"] {
  return {
    "One ballot of the plenary, in the service layer": medianRows(
      results,
      ({ mode }) => ({ mode }),
      ({ mode: _mode, ...values }) => values,
    ),
    "Papers per second in one thread": [{ sealed: Math.round(limit.seals), opened: Math.round(limit.opens) }],
  };
}

/** A quarter of the plenary votes one after the other, the rest at once. Then the ballot is closed. */
export const secret: Scenario = {
  name: "secret",
  group: "votes",
  description: "votes per second and the time to close a ballot, for secret and recorded votes",
  run,
};
