import pg from "pg";
import { begin, verifyDatabase } from "../../src/verification/trail/audit.js";
import { BallotOpeningService } from "../../src/domain/ballot/opening/ballot-opening.service.js";
import { VoteChoice } from "../../src/domain/ballot/ballot.enums.js";
import { VotingService } from "../../src/domain/ballot/votes/voting.service.js";
import { BallotClosingService } from "../../src/domain/ballot/decisions/ballot-closing.service.js";
import { DeadlineWatch } from "../../src/domain/ballot/schedule/deadline-watch.js";
import { trailTerms } from "../../src/server/trail-terms.js";
import type { Viewer } from "../../src/domain/identity/viewer.policy.js";
import { SealingService } from "../../src/domain/ballot/secret/sealing.service.js";
import type { Infrastructure } from "../../src/server/infrastructure.js";
import { Sequencer } from "../../src/audit-trail/sequencer.js";
import { createDraftingGroups, type VotingRoundTable } from "../round-tables.js";
import { withDemoDatabase } from "../demo-database.js";
import { openBenchInfrastructure } from "../rotunda-app.js";
import { logProgress, type Outcome, type Scenario } from "../scenario.js";
import type { Settings } from "../settings.js";
import { alternateOrder, medianRows, ratio, roundTo, type Row } from "../statistics.js";

const FULL = { rounds: 7, groups: 64, seats: 24 };
const SHORT = { rounds: 1, groups: 3, seats: 3 };

type Mode = "sequencer off" | "sequencer on";

interface VotingResult {
  readonly mode: Mode;
  readonly round: number;
  /** Votes per second. */
  readonly perSecond: number;
  /** Votes per second until the last vote is in the audit trail: the rate that is possible for a long time. */
  readonly perSecondUntilAudited: number;
  /** How many of the remaining entries the sequencer adds per second after the votes. */
  readonly entriesPerSecond: number;
}

const viewerOf = (accountId: string): Viewer => ({ accountId, sessionId: "", displayName: "", isAdmin: false });

async function run(settings: Settings): Promise<Outcome> {
  const plan = settings.short ? SHORT : FULL;
  const results: VotingResult[] = [];
  let verified = { entries: 0, perSecond: 0, findings: 0 };
  await withDemoDatabase(async (location) => {
    const infrastructure = await openBenchInfrastructure(location);
    const client = new pg.Client({ connectionString: infrastructure.databaseUrl });
    await client.connect();
    try {
      const roundTables = await createDraftingGroups(infrastructure, client, plan);
      await new Sequencer(infrastructure.database, trailTerms(infrastructure.keys, "bench")).run();
      const rounds = settings.rounds ?? plan.rounds;
      // Round 0 is not counted, because its code is not compiled yet.
      for (let round = settings.short ? 1 : 0; round <= rounds; round += 1)
        for (const mode of alternateOrder<Mode>(["sequencer off", "sequencer on"], round)) {
          const result = await measureVotes(infrastructure, roundTables, mode);
          if (round > 0) results.push({ ...result, round });
          logProgress(`${mode}: ${result.perSecond} votes/s, then ${result.entriesPerSecond} entries/s`);
        }
      verified = await verifyAll(infrastructure, client);
    } finally {
      await client.end();
      await infrastructure.close();
    }
  });
  const failures = verified.findings > 0 ? [`the audit trail has ${verified.findings} findings`] : [];
  return { plan, tables: tablesOf(results, verified), failures };
}

/** All delegations vote at once in new ballots. Then the remaining entries are added to the audit trail. */
async function measureVotes(
  infrastructure: Infrastructure,
  roundTables: readonly VotingRoundTable[],
  mode: Mode,
): Promise<Omit<VotingResult, "round">> {
  const { database, transactions, keys, keyStore, transport } = infrastructure;
  const sealing = new SealingService(transactions, keyStore, () => undefined, false);
  const opening = new BallotOpeningService(transactions, sealing);
  const voting = new VotingService(transactions);
  const closing = new BallotClosingService(transactions, sealing, new DeadlineWatch(transactions, sealing, 1_000));
  const ballots = await Promise.all(
    roundTables.map(async ({ voters, chairId, recommendationId }) => {
      const { ballot } = await opening.open(viewerOf(chairId), { recommendationId });
      return { voters, chairId, ballotId: ballot.id };
    }),
  );
  const sequencer = new Sequencer(database, trailTerms(keys, "bench"));
  await sequencer.run();
  if (mode === "sequencer on") sequencer.start(transport);
  const startedAt = performance.now();
  const votes = ballots.flatMap(({ voters, ballotId }) =>
    voters.map(({ accountId }) => voting.cast(viewerOf(accountId), { ballotId, choice: VoteChoice.FOR })),
  );
  await Promise.all(votes);
  const perSecond = roundTo(votes.length / ((performance.now() - startedAt) / 1_000));
  if (mode === "sequencer on") await sequencer.run();
  const perSecondUntilAudited = roundTo(votes.length / ((performance.now() - startedAt) / 1_000));
  await sequencer.stop();
  const [entriesBefore, sequencerStartedAt] = [sequencer.entries, performance.now()];
  await sequencer.run();
  const added = sequencer.entries - entriesBefore;
  const seconds = (performance.now() - sequencerStartedAt) / 1_000;
  await Promise.all(ballots.map(({ chairId, ballotId }) => closing.cancel(viewerOf(chairId), ballotId, "measured")));
  return { mode, perSecond, perSecondUntilAudited, entriesPerSecond: added === 0 ? 0 : roundTo(added / seconds) };
}

/** Verifies the audit trails of all conferences. */
async function verifyAll(
  infrastructure: Infrastructure,
  client: pg.Client,
): Promise<{ entries: number; perSecond: number; findings: number }> {
  await new Sequencer(infrastructure.database, trailTerms(infrastructure.keys, "bench")).run();
  const query = async (sql: string, parameters: readonly unknown[]): Promise<unknown[]> =>
    (await client.query(sql, [...parameters])).rows as unknown[];
  await begin(query);
  const startedAt = performance.now();
  let [entries, findings] = [0, 0];
  for (const { id } of (await query("SELECT id FROM conference", [])) as { id: string }[]) {
    const result = await verifyDatabase(query, id, { key: infrastructure.keys.verifying });
    entries += result.entries;
    findings += result.count;
  }
  const seconds = (performance.now() - startedAt) / 1_000;
  await client.query("ROLLBACK");
  return { entries, findings, perSecond: roundTo(entries / seconds) };
}

function tablesOf(results: readonly VotingResult[], verified: Row): Outcome["tables"] {
  const rows = medianRows(
    results,
    ({ mode }) => ({ mode }),
    ({ mode, round, perSecond, perSecondUntilAudited, entriesPerSecond }) => {
      const off = results.find((one) => one.mode === "sequencer off" && one.round === round);
      return {
        perSecond,
        ratioToOff: ratio(perSecond, off?.perSecond),
        ratioUntilAudited: mode === "sequencer on" ? ratio(perSecondUntilAudited, off?.perSecond) : null,
        entriesPerSecond: mode === "sequencer off" ? entriesPerSecond : null,
      };
    },
  );
  return {
    "Votes on one ballot for each group, in the service layer": rows,
    "Verified entries, with log and tables": [verified],
  };
}

/** 64 round tables vote with and without the sequencer. Then the verifier checks all trails. */
export const trail: Scenario = {
  name: "trail",
  group: "votes",
  description: "votes per second with and without writing the audit trail; entries added and verified per second",
  run,
};
