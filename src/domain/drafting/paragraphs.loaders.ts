import type { Reader } from "../../platform/database/database.js";
import { anyOf, queryPrepared } from "../../platform/database/prepared-statements.js";
import { type Context, groupByKey, orderByKey } from "../../platform/graphql/context.js";
import { amendmentsOf } from "../recommendation/amendments/amendment.loaders.js";
import { changesOf } from "../recommendation/amendments/change.rules.js";
import type { ParagraphFocus } from "./paragraphs.entity.js";

/** SQL for FROM: the current version `v` of the recommendation `r`. */
const CURRENT_VERSION = "recommendation_version v ON v.recommendation_id = r.id AND v.number = r.current_version";

/** The focus of each round table, while its text is open and its item under discussion. */
export async function focusOf(reader: Reader, ids: readonly string[]): Promise<(ParagraphFocus | null)[]> {
  const sql = `
    SELECT f.round_table_id AS "roundTableId", r.id AS "recommendationId", (
      SELECT p.paragraph_id FROM recommendation_paragraph p WHERE p.version_id = v.id AND p.paragraph_id = f.paragraph_id
    ) AS "paragraphId"
    FROM paragraph_focus f JOIN recommendation r ON r.id = f.recommendation_id JOIN ${CURRENT_VERSION}
    JOIN agenda_item i ON i.id = r.agenda_item_id
    WHERE f.round_table_id = ${anyOf("$1")} AND r.state IN ('PROPOSED', 'UNDER_CONSIDERATION') AND i.state = 'UNDER_DISCUSSION'`;
  const rows = await reader.read((tx) => queryPrepared<ParagraphFocus>(tx, "paragraph_focus", sql, [ids]));
  return orderByKey(ids, rows, ({ roundTableId }) => roundTableId);
}

/** Returns the paragraphs that were agreed as they read now and have no open amendment, in the order of the text. */
export async function loadAgreedParagraphIds(context: Context, recommendationId: string): Promise<string[]> {
  const marked = await context.load(markedParagraphsOf, recommendationId);
  const amendments = marked.length > 0 ? await context.load(amendmentsOf, recommendationId) : [];
  const changes = amendments.filter(({ settledAt }) => settledAt === null).flatMap(changesOf);
  const amended = new Set(changes.map(({ paragraphId }) => paragraphId));
  return marked.flatMap(({ paragraphId }) => (amended.has(paragraphId) ? [] : paragraphId));
}

async function markedParagraphsOf(reader: Reader, ids: readonly string[]): Promise<{ paragraphId: string }[][]> {
  const sql = `
    SELECT r.id, a.paragraph_id AS "paragraphId"
    FROM agreed_paragraph a JOIN recommendation r ON r.id = a.recommendation_id JOIN ${CURRENT_VERSION}
    JOIN recommendation_paragraph p ON p.version_id = v.id AND p.paragraph_id = a.paragraph_id
    JOIN paragraph_text t ON t.version_id = v.id AND t.paragraph_id = a.paragraph_id AND t.locale = v.original_locale
    WHERE a.recommendation_id = ${anyOf("$1")} AND a.text_hash = encode(sha256(convert_to(t.text, 'UTF8')), 'hex')
    ORDER BY p.position`;
  const rows = await reader.read((tx) =>
    queryPrepared<{ id: string; paragraphId: string }>(tx, "agreed_paragraphs", sql, [ids]),
  );
  return groupByKey(ids, rows, ({ id }) => id);
}
