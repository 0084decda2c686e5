import { isDeepStrictEqual } from "node:util";
import type { Transaction } from "../../../event-log/transactions.js";
import { findIn, loadsIn } from "../../../platform/graphql/row-loaders.js";
import { uuidv7 } from "../../../platform/kernel/ids.js";
import { REPORTED_TOPIC_ROWS } from "../breakout.audit.js";
import { reportedTopicsOf, topicsWithRemoved } from "../breakout.loaders.js";
import { ArrangedRow, type PriorityReport, ReportedTopic } from "./priority-report.entity.js";
import { removeRow } from "../priority-table/priority-table.service.js";
import type { RankedTopic } from "../rankings/ranking.entity.js";
import { isDeleted, withoutBlankTopics } from "../rankings/ranking.rules.js";
import { machineTitlesOf } from "./report-contents.js";
import { followingTitles, type Titles } from "../priority-table/row-titles.js";

/**
 * Copies a result into a new report. Deleted topics and ideas that nobody chose are left out, so that their words stay in the
 * region. A topic that the earlier report had stays in the row into which the secretariat has put it.
 */
export async function copyTopics(
  tx: Transaction,
  ranked: readonly RankedTopic[],
  { id: reportId, breakoutId, isBySupport }: PriorityReport,
  earlier: PriorityReport | null,
): Promise<void> {
  const topics = (await findIn(tx, topicsWithRemoved, breakoutId))!;
  const placed = earlier ? (await findIn(tx, reportedTopicsOf, earlier.id))! : [];
  const result = withoutBlankTopics(topics, ranked).filter(({ topicId, count }) => {
    const { ideaId } = topics.find(({ id }) => id === topicId)!;
    return !isDeleted(topics, topicId) && (ideaId === null || count > 0 || isBySupport);
  });
  const machineTitles = await machineTitlesOf(
    loadsIn(tx),
    result.map(({ topicId }) => topicId),
  );
  const copies = result.map(({ topicId, rank, count }, index) => {
    const { title, titleTranslations } = topics.find(({ id }) => id === topicId)!;
    const rowId = placed.find((topic) => topic.topicId === topicId)?.rowId ?? null;
    const titles = { title, titleTranslations, machineTitles: machineTitles[index]! };
    return { id: uuidv7(), reportId, position: index + 1, topicId, ...titles, rank, count, rowId };
  });
  await tx.insert(ReportedTopic, copies);
  await tx.audit(REPORTED_TOPIC_ROWS, { report_id: reportId });
  for (const before of placed) {
    const after = copies.find(({ topicId }) => topicId === before.topicId);
    if (before.rowId && (after ?? isDeleted(topics, before.topicId))) await retitleRow(tx, before, after);
  }
}

const NO_TITLES: Titles = { title: "", titleTranslations: {} };

/**
 * The plenary reads the title of the row, so a mistake that was copied into it must go too. Without `after`, the row takes
 * the title of its next topic instead, or is removed if it has none.
 */
export async function retitleRow(
  tx: Transaction,
  before: ReportedTopic,
  after: ReportedTopic | undefined,
): Promise<void> {
  const row = await tx.findOneByOrFail(ArrangedRow, { id: before.rowId! });
  const others: Titles[] = await tx.query(
    `SELECT title, title_translations AS "titleTranslations" FROM reported_topic t JOIN priority_report r ON r.id = t.report_id
     WHERE t.row_id = $1 AND t.topic_id <> $2 AND r.is_current ORDER BY t.id`,
    [row.id, before.topicId],
  );
  const next = after ?? others[0];
  const titles = followingTitles(row, before, next ?? NO_TITLES, others);
  if (next) await tx.update(ArrangedRow, { id: row.id }, titles);
  else if (titles.title !== row.title || !isDeepStrictEqual(titles.titleTranslations, row.titleTranslations))
    await removeRow(tx, row);
}
