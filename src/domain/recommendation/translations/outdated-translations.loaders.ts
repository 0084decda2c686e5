import type { Reader } from "../../../platform/database/database.js";
import { groupByKey } from "../../../platform/graphql/context.js";
import type { OutdatedTranslation } from "../paragraphs/paragraph.types.js";

export interface PlacedOutdated extends OutdatedTranslation {
  /** Where the translated wording was read. */
  readonly roundTableId: string;
  /** False if that is the round table of the version, or the one that has formed its drafting group. */
  readonly isElsewhere: boolean;
}

/**
 * Returns the newest earlier translations of what is not translated in each version: first of the title, whose `paragraphId` is
 * the id of the recommendation, then of the paragraphs. Whoever reads the version may read them.
 */
export async function outdatedTextsOf(reader: Reader, versionIds: readonly string[]): Promise<PlacedOutdated[][]> {
  return (await allOutdatedTextsOf(reader, versionIds)).map((all) => all.filter(({ isElsewhere }) => !isElsewhere));
}

/** Like `outdatedTextsOf`, with those from other round tables. What was negotiated there is not for every reader. */
export async function allOutdatedTextsOf(reader: Reader, versionIds: readonly string[]): Promise<PlacedOutdated[][]> {
  const rows = await reader.read<PlacedOutdated[]>((tx) => tx.query(OUTDATED_TEXTS, [versionIds]));
  return groupByKey(versionIds, rows, (row) => row.versionId);
}

/**
 * `history` has the texts in which a paragraph has stood, each up to a version: its own, those from which it was forwarded,
 * merged or copied for a drafting group, and the copies that groups gave back. `age || number` sorts their versions by time.
 * A copy that was given back leads nowhere, because its origin is in the list already.
 */
const OUTDATED_TEXTS = `
  WITH RECURSIVE history AS (
    SELECT v.id AS version_id, p.paragraph_id, row_number() OVER (PARTITION BY v.id ORDER BY p.position)::int - 1 AS index,
           v.original_locale, v.recommendation_id AS text_id, v.number AS up_to, p.paragraph_id AS id_there,
           '{}'::int[] AS age, false AS is_returned
    FROM recommendation_version v JOIN recommendation_paragraph p ON p.version_id = v.id WHERE v.id = ANY($1)
    UNION ALL
    SELECT h.version_id, h.paragraph_id, h.index, h.original_locale, s.text_id, s.up_to, s.id_there, h.age || s.after, s.is_returned
    FROM history h CROSS JOIN LATERAL (
      SELECT w.recommendation_id, w.number, o.origin_paragraph_id, 0, false
      FROM paragraph_origin o JOIN recommendation_version f ON f.id = o.version_id AND f.recommendation_id = h.text_id
      JOIN recommendation_version w ON w.id = o.origin_version_id WHERE o.paragraph_id = h.id_there
      UNION ALL SELECT g.origin_id, g.taken_version, h.id_there, 0, false FROM drafting_group g WHERE g.copy_id = h.text_id
      UNION ALL SELECT c.id, c.current_version, h.id_there, g.returned_version - 1, true
      FROM drafting_group g JOIN recommendation c ON c.id = g.copy_id WHERE g.origin_id = h.text_id AND g.returned_version <= h.up_to
    ) s (text_id, up_to, id_there, after, is_returned) WHERE NOT h.is_returned
  ), newest AS (
    SELECT DISTINCT ON (h.version_id, h.index, e.locale) h.version_id, h.paragraph_id, h.index, h.original_locale,
           h.text_id, e.locale, e.text, e.original, (h.age || e.number)[1] AS version
    FROM history h CROSS JOIN LATERAL (
      SELECT DISTINCT ON (t.locale) t.locale, t.text, w.number, o.text AS original
      FROM recommendation_version w JOIN paragraph_text t ON t.version_id = w.id AND t.paragraph_id = h.id_there
      JOIN paragraph_text o ON o.version_id = w.id AND o.paragraph_id = h.id_there AND o.locale = h.original_locale
      WHERE w.recommendation_id = h.text_id AND w.number <= h.up_to AND t.locale <> h.original_locale
      ORDER BY t.locale, w.number DESC
    ) e ORDER BY h.version_id, h.index, e.locale, h.age || e.number DESC, h.id_there
  ), found AS (
    SELECT v.id AS "versionId", n.paragraph_id AS "paragraphId", n.index, n.original_locale AS "originalLocale",
           n.locale, n.text, n.original, n.version, s.round_table_id AS "roundTableId"
    FROM newest n JOIN recommendation_version v ON v.id = n.version_id AND n.version < v.number
    JOIN recommendation s ON s.id = n.text_id
    UNION ALL
    SELECT v.id, r.id, NULL, v.original_locale, upper(t.key), t.value ->> 'text', t.value ->> 'original',
           (t.value ->> 'version')::int, (t.value ->> 'roundTableId')::uuid
    FROM recommendation_version v JOIN recommendation r ON r.id = v.recommendation_id AND r.title = v.title,
         jsonb_each(r.outdated_titles) t
    WHERE v.id = ANY($1) AND r.title_translations -> t.key IS NULL AND (t.value ->> 'version')::int < v.number
  )
  SELECT f.*, f."roundTableId" <> r.round_table_id AND NOT EXISTS (
    SELECT FROM drafting_group g JOIN recommendation o ON o.id = g.origin_id
    WHERE g.copy_id = r.id AND o.round_table_id = f."roundTableId") AS "isElsewhere"
  FROM found f JOIN recommendation_version v ON v.id = f."versionId" JOIN recommendation r ON r.id = v.recommendation_id
  ORDER BY index NULLS FIRST, locale`;
