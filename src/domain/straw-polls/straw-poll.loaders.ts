import type { Reader } from "../../platform/database/database.js";
import { anyOf, queryPrepared } from "../../platform/database/prepared-statements.js";
import { type Context, groupByKey } from "../../platform/graphql/context.js";
import { Locale } from "../../platform/graphql/locale.js";
import { rowBy, rowsBy } from "../../platform/graphql/row-loaders.js";
import type { RecommendationVersion } from "../recommendation/versions/recommendation-version.entity.js";
import type { Recommendation } from "../recommendation/recommendation.entity.js";
import {
  paragraphsOf,
  type PlacedParagraph,
  shownRecommendationById,
  versionById,
} from "../recommendation/recommendation.loaders.js";
import { StrawPoll, StrawPollAnswer } from "./straw-poll.entity.js";
import { optionsOf } from "./straw-poll.rules.js";

export const strawPollById = rowBy(StrawPoll, "id");
export const openStrawPollOf = rowBy(StrawPoll, "roundTableId", { where: "closed_at IS NULL" });
export const strawPollsOf = rowsBy(StrawPoll, "agendaItemId", { where: "NOT is_discarded", orderBy: "id" });
export const answerBy = rowBy(StrawPollAnswer, ["strawPollId", "delegationId"]);
export const answersOf = rowsBy(StrawPollAnswer, "strawPollId", {
  join: "JOIN delegation ON delegation.id = straw_poll_answer.delegation_id",
  orderBy: "delegation.position",
});

export async function strawPollCountOf(reader: Reader, ids: readonly string[]): Promise<number[]> {
  const rows: { id: string; count: number }[] = await reader.read((tx) =>
    tx.query(
      "SELECT round_table_id AS id, count(*)::int AS count FROM straw_poll WHERE round_table_id = ANY($1) GROUP BY 1",
      [ids],
    ),
  );
  return ids.map((id) => rows.find((row) => row.id === id)?.count ?? 0);
}

/** Returns the number of answers for each option. */
export async function loadCounts(context: Context, poll: StrawPoll): Promise<number[]> {
  const rows = await context.load(countsOf, poll.id);
  return optionsOf(poll, Locale.EN).map((_text, index) => rows.find(({ option }) => option === index + 1)?.count ?? 0);
}

async function countsOf(reader: Reader, ids: readonly string[]): Promise<{ option: number; count: number }[][]> {
  const sql = `SELECT straw_poll_id AS id, option, count(*)::int AS count FROM straw_poll_answer
    WHERE straw_poll_id = ${anyOf("$1")} GROUP BY straw_poll_id, option`;
  const rows = await reader.read((tx) =>
    queryPrepared<{ id: string; option: number; count: number }>(tx, "straw_poll_counts", sql, [ids]),
  );
  return groupByKey(ids, rows, ({ id }) => id);
}

export interface Subject {
  readonly text: Recommendation;
  readonly version: RecommendationVersion;
  readonly paragraph: PlacedParagraph;
}

/** Returns the paragraph as it read when the chair asked; null if the poll has none, or if its text was removed. */
export async function loadSubject(context: Context, { versionId, paragraphId }: StrawPoll): Promise<Subject | null> {
  const version = versionId === null ? null : await context.load(versionById, versionId);
  const text = version && (await context.load(shownRecommendationById, version.recommendationId));
  if (!text) return null;
  const paragraphs = await context.load(paragraphsOf, version.id);
  return { text, version, paragraph: paragraphs.find((one) => one.paragraphId === paragraphId)! };
}
