import type { Transaction, Transactions } from "../../../event-log/transactions.js";
import { NotFound } from "../../../platform/graphql/domain-errors.js";
import { requireId } from "../../../platform/graphql/input.js";
import { findIn, loadsIn } from "../../../platform/graphql/row-loaders.js";
import { uuidv7 } from "../../../platform/kernel/ids.js";
import { refuse } from "../../../platform/kernel/refusal.js";
import type { Viewer } from "../../identity/viewer.policy.js";
import { QUOTAS, RATES } from "../../quotas.rules.js";
import { refuseState, requireRoom } from "../../refusals.js";
import { findAdmission, requireChair, requireNotOver } from "../../round-table/access.js";
import { limitRate } from "../../round-table/limit-rate.js";
import { findPlenaryId, lockWithPlenary } from "../../round-table/lock-with-plenary.js";
import { RoundTable } from "../../round-table/round-table.entity.js";
import { announceAfterResult } from "../rankings/announce-counted.js";
import type { Breakout } from "../breakout.entity.js";
import { PrioritiesReportedEvent } from "../breakout.events.js";
import * as load from "../breakout.loaders.js";
import { copyTopics } from "./copy-topics.js";
import { keysOf, lockBreakoutRow } from "../lock-breakout.js";
import { PriorityReport } from "./priority-report.entity.js";
import { PriorityTableChangedEvent } from "../priority-table/priority-table.events.js";
import { addUnansweredRanking, rankBySupport } from "./rank-by-support.js";
import type { RankedTopic, Ranking } from "../rankings/ranking.entity.js";
import type { ReportPrioritiesInput } from "../rankings/ranking.inputs.js";
import { countLimitedReports, headingsOf, isOutdated } from "./report-contents.js";

/** Reports the result of a ranking to the plenary, as a copy. */
export class PriorityReportService {
  constructor(private readonly transactions: Transactions) {}

  /** Replaces the earlier report of the breakout. Safe to repeat, and possible after the round table's close. */
  report(viewer: Viewer, input: ReportPrioritiesInput): Promise<PriorityReport> {
    const rankingId = requireId(input.rankingId);
    return this.transactions.run(viewer, async (tx) => {
      const seen = await findIn(tx, load.rankingById, rankingId);
      if (!seen || !(await findAdmission(tx, viewer, seen.roundTableId))) return refuse(new NotFound());
      const plenaryId = await findPlenaryId(tx, seen.roundTableId);
      const { roundTable, admission } = await lockWithPlenary(tx, viewer, seen.roundTableId, plenaryId);
      const breakout = await lockBreakoutRow(tx, seen.breakoutId);
      requireChair(admission, "Reporting to the plenary");
      const existing = await findReport(tx, rankingId);
      if (existing && !(await isOutdated(loadsIn(tx), existing))) return existing;
      if (!plenaryId || plenaryId === roundTable.id)
        return refuseState("NO_PLENARY", roundTable.kind, "This round table has no plenary to report to.", [
          roundTable,
        ]);
      requireNotOver(await tx.findOneByOrFail(RoundTable, { id: plenaryId }));
      const ranking = await requireReportable(tx, breakout, rankingId);
      if (existing) await limitRate(tx, admission, "ideas", RATES.ideas);
      const count = await countLimitedReports(loadsIn(tx), plenaryId, breakout);
      requireRoom("QUOTA_REACHED", count, QUOTAS.reportsOfRoundTable, "A round table can report on {quota} items.");
      if (!existing?.isBySupport) return writeReport(tx, breakout, ranking, plenaryId);
      return writeReport(tx, breakout, ranking, plenaryId, (await findIn(tx, load.reportedTopicsOf, existing.id))!);
    });
  }
}

/**
 * Reports the newest ranking that has answers, unless the plenary has it already in the same words. Returns whether
 * there is one. The caller must have closed the breakout, and locked the plenary for writing.
 */
export async function reportAnsweredRanking(tx: Transaction, breakout: Breakout, plenaryId: string): Promise<boolean> {
  const ranking = await load.answeredRankingOf(loadsIn(tx), breakout.id);
  if (!ranking) return false;
  const existing = await findReport(tx, ranking.id);
  if (!existing?.isCurrent || (await isOutdated(loadsIn(tx), existing)))
    await writeReport(tx, breakout, ranking, plenaryId);
  return true;
}

/**
 * Reports the most supported ideas or topics of a breakout in which nobody has named priorities. Returns whether it has any.
 * The caller must have closed the breakout, and locked the plenary for writing.
 */
export async function reportBySupport(tx: Transaction, breakout: Breakout, plenaryId: string): Promise<boolean> {
  const result = await rankBySupport(tx, breakout);
  if (result.length === 0) return false;
  const ranking = (await findIn(tx, load.latestRankingOf, breakout.id)) ?? (await addUnansweredRanking(tx, breakout));
  const existing = await findIn(tx, load.currentReportOf, breakout.id);
  const placesOf = (topics: readonly RankedTopic[]): string => topics.map((t) => `${t.topicId} ${t.rank}`).join();
  const isKnown =
    existing?.isBySupport &&
    placesOf((await findIn(tx, load.reportedTopicsOf, existing.id))!) === placesOf(result) &&
    !(await isOutdated(loadsIn(tx), existing));
  if (!isKnown) await writeReport(tx, breakout, ranking, plenaryId, result);
  return true;
}

function findReport(tx: Transaction, rankingId: string): Promise<PriorityReport | null> {
  return tx.findOne(PriorityReport, { where: { rankingId }, order: { isCurrent: "DESC", id: "DESC" } });
}

/** `bySupport` stands in for the result of a ranking that nobody has answered. */
async function writeReport(
  tx: Transaction,
  breakout: Breakout,
  ranking: Ranking,
  plenaryId: string,
  bySupport?: readonly RankedTopic[],
): Promise<PriorityReport> {
  const { id: rankingId, roundTableId, priorityCount } = ranking;
  const earlier = await findIn(tx, load.currentReportOf, breakout.id);
  if (earlier) await tx.update(PriorityReport, { id: earlier.id }, { isCurrent: false });
  const reportId = uuidv7();
  const answerCount = (await findIn(tx, load.answerCounts, rankingId))!;
  await tx.insert(PriorityReport, {
    id: reportId,
    roundTableId,
    plenaryId,
    breakoutId: breakout.id,
    rankingId,
    isCurrent: true,
    priorityCount,
    answerCount,
    isBySupport: bySupport !== undefined,
    ...(await headingsOf(loadsIn(tx), breakout.id)),
  });
  const report = await tx.findOneByOrFail(PriorityReport, { id: reportId });
  await copyTopics(tx, bySupport ?? ranking.result!, report, earlier);
  tx.publish(PrioritiesReportedEvent, roundTableId, { ...keysOf(breakout), rankingId, reportId, answerCount });
  tx.publish(PriorityTableChangedEvent, plenaryId, { change: "REPORT", reportId });
  if (earlier) await announceAfterResult(tx, breakout);
  return report;
}

async function requireReportable(tx: Transaction, breakout: Breakout, rankingId: string): Promise<Ranking> {
  const ranking = (await findIn(tx, load.latestRankingOf, breakout.id))!;
  if (ranking.id !== rankingId)
    refuseState("STALE_VERSION", "REPLACED", "The chair has asked for priorities again. Report that ranking.", [
      ranking,
    ]);
  if (!ranking.result) refuseState("RANKING_OPEN", "OPEN", "Close the ranking first.", [ranking]);
  return ranking;
}
