import type { Reader } from "../../platform/database/database.js";
import { columnsOf, forEachKey, queryPrepared, toEntity } from "../../platform/database/prepared-statements.js";
import type { PageRequest } from "../../platform/graphql/connection.js";
import { orderByKey } from "../../platform/graphql/context.js";
import { type Loads, rowBy, rowsBy } from "../../platform/graphql/row-loaders.js";
import { Recommendation } from "../recommendation/recommendation.entity.js";
import { presentDelegationIds } from "../round-table/quorum-status.js";
import { Breakout } from "./breakout.entity.js";
import { countedElsewhereIds } from "./counted-elsewhere.js";
import { IdeaTopic } from "./topics/idea-topic.entity.js";
import { Idea, IdeaSupport, IdeaWording } from "./ideas/idea.entity.js";
import { PriorityReport, ReportedTopic } from "./reports/priority-report.entity.js";
import { Ranking, RankingAnswer } from "./rankings/ranking.entity.js";

export const breakoutById = rowBy(Breakout, "id");
export const breakoutOfItem = rowBy(Breakout, "agendaItemId");

export const shownIdeaById = rowBy(Idea, "id", { where: "withdrawn_at IS NULL" });
/** Also finds ideas that are withdrawn. */
export const ideaById = rowBy(Idea, "id");
export const ideasFromAnswer = rowsBy(Idea, "answerPartId", { where: "withdrawn_at IS NULL", orderBy: "id" });
export const wordingOf = rowBy(IdeaWording, "ideaId", {
  where: "number = (SELECT max(number) FROM idea_wording other WHERE other.idea_id = idea_wording.idea_id)",
});
export const supportsOf = rowsBy(IdeaSupport, "ideaId", {
  join: "JOIN delegation ON delegation.id = idea_support.delegation_id",
  orderBy: "delegation.position",
});
export const supportBy = rowBy(IdeaSupport, ["ideaId", "delegationId"]);

export const topicById = rowBy(IdeaTopic, "id");
export const topicsOf = rowsBy(IdeaTopic, "breakoutId", { where: "NOT is_removed", orderBy: "id" });
export const topicsWithRemoved = rowsBy(IdeaTopic, "breakoutId", { orderBy: "id" });
export const textsFromTopic = rowsBy(Recommendation, "topicId", { where: "removed_at IS NULL", orderBy: "number" });

export const rankingById = rowBy(Ranking, "id");
export const latestRankingOf = rowBy(Ranking, "breakoutId", {
  where: "number = (SELECT max(number) FROM ranking other WHERE other.breakout_id = ranking.breakout_id)",
});
export const answerBy = rowBy(RankingAnswer, ["rankingId", "delegationId"]);
export const answersTo = rowsBy(RankingAnswer, "rankingId", { orderBy: "delegation_id" });
export const rankingsOf = rowsBy(Ranking, "breakoutId", { orderBy: "number DESC" });

export const reportById = rowBy(PriorityReport, "id");
/** One of the reports of a ranking, which has several if it was reported again. */
export const reportOfRanking = rowBy(PriorityReport, "rankingId");
export const currentReportOf = rowBy(PriorityReport, "breakoutId", { where: "is_current" });
/** The topic of an idea that staff have withdrawn is blank. */
const IS_NOT_BLANK = "(SELECT title <> '' FROM idea_topic WHERE id = reported_topic.topic_id)";
export const reportedTopicById = rowBy(ReportedTopic, "id", { where: IS_NOT_BLANK });
export const reportedTopicsOf = rowsBy(ReportedTopic, "reportId", { where: IS_NOT_BLANK, orderBy: "position" });

/** Returns a batch function that counts rows. `from` is the SQL after FROM, in which `k.id` is the key. */
function countBy(name: string, from: string) {
  const sql = forEachKey(["id"], `SELECT k.id AS key, count(*)::int AS count FROM ${from}`);
  return async (reader: Reader, ids: readonly string[]): Promise<number[]> => {
    const rows = await reader.read((tx) => queryPrepared<{ key: string; count: number }>(tx, name, sql, [ids]));
    return orderByKey(ids, rows, ({ key }) => key).map((row) => row!.count);
  };
}

export const ideaCounts = countBy("idea_counts", "idea WHERE breakout_id = k.id AND withdrawn_at IS NULL");
export const topicSizes = countBy("topic_sizes", "idea WHERE topic_id = k.id AND withdrawn_at IS NULL");
export const supportCounts = countBy("idea_support_counts", "idea_support WHERE idea_id = k.id");
export const answerCounts = countBy(
  "ranking_answer_counts",
  "ranking_answer WHERE ranking_id = k.id AND topic_ids <> '{}'",
);

/** For each ranking, the number of member delegations that have answered, or are present and count nowhere else. */
export const expectedCounts = countBy(
  "ranking_expected_counts",
  `delegation WHERE kind = 'MEMBER' AND id = ANY(
     ARRAY(SELECT unnest(${presentDelegationIds("(SELECT round_table_id FROM ranking WHERE id = k.id)")})
       EXCEPT SELECT unnest(${countedElsewhereIds("k.id")}))
     || ARRAY(SELECT delegation_id FROM ranking_answer WHERE ranking_id = k.id))`,
);

/** Returns a page of the ideas of a breakout or of a topic. */
export function ideaPage(
  reader: Reader,
  column: "breakout_id" | "topic_id",
  id: string,
  { limit, after, before, fromEnd }: PageRequest,
): Promise<Idea[]> {
  return reader.read(async (tx) => {
    const rows: object[] = await tx.query(
      `SELECT ${columnsOf(tx, Idea, "idea")} FROM idea
       WHERE ${column} = $1 AND withdrawn_at IS NULL AND ($2::uuid IS NULL OR id > $2) AND ($3::uuid IS NULL OR id < $3)
       ORDER BY id ${fromEnd ? "DESC" : "ASC"} LIMIT $4`,
      [id, after, before, limit],
    );
    return rows.map((row) => toEntity(tx, Idea, row));
  });
}

/** The latest ranking of a breakout that has an answer. */
export async function answeredRankingOf(loads: Loads, breakoutId: string): Promise<Ranking | null> {
  for (const ranking of await loads.load(rankingsOf, breakoutId))
    if ((await loads.load(answerCounts, ranking.id)) > 0) return ranking;
  return null;
}
