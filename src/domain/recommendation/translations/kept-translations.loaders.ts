import type { Reader } from "../../../platform/database/database.js";
import { forEachKey, queryPrepared } from "../../../platform/database/prepared-statements.js";
import { groupByKey } from "../../../platform/graphql/context.js";
import type { OutdatedTranslation } from "../paragraphs/paragraph.types.js";
import { hasSameWords } from "./same-words.rules.js";

interface Candidate extends OutdatedTranslation {
  /** The translation before the correction. */
  readonly formerText: string;
  readonly presentOriginal: string;
}

/**
 * Returns the translations that each version has kept although an editorial correction changed words of their original, and
 * that nobody has reworded, saved again at the desk or checked since. For the title, `paragraphId` is the id of the recommendation.
 */
export async function keptTranslationsOf(
  reader: Reader,
  versionIds: readonly string[],
): Promise<OutdatedTranslation[][]> {
  const rows = await reader.read((tx) => queryPrepared<Candidate>(tx, "kept translations", CANDIDATES, [versionIds]));
  const oldest = new Map<string, Candidate>();
  for (const row of rows) {
    const key = `${row.versionId} ${row.paragraphId} ${row.locale}`;
    if (!oldest.has(key) && hasSameWords(row.formerText, row.text)) oldest.set(key, row);
  }
  const kept = [...oldest.values()].filter((row) => !hasSameWords(row.original, row.presentOriginal));
  return groupByKey(versionIds, kept, (row) => row.versionId);
}

const textOf = (version: string, locale: string): string =>
  `SELECT text FROM paragraph_text WHERE (version_id, paragraph_id, locale) = (${version}.id, c.paragraph_id, ${locale}) OFFSET 0`;

/** Nobody has checked the language since the correction `c`, nor saved these words for this original at the desk. */
const isUnconfirmed = (part: string, locale: string, text: string, original: string): string => `
  NOT EXISTS (
    SELECT FROM recommendation_version u JOIN recommendation_text x ON x.version_id = u.id
    WHERE u.recommendation_id = v.recommendation_id AND u.number BETWEEN c.version AND v.number
      AND x.locale = ${locale} AND x.conformity = 'CONFORMED' OFFSET 0)
  AND NOT EXISTS (
    SELECT FROM translation d WHERE (d.subject_id, d.part, d.locale) = (v.recommendation_id, ${part}, ${locale})
      AND NOT d.is_by_machine AND d.text = ${text} AND d.original = ${original} OFFSET 0)`;

const CORRECTIONS = `recommendation_version v
  JOIN editorial_correction c ON c.recommendation_id = v.recommendation_id AND c.version <= v.number AND c.undone_at IS NULL`;

/** OFFSET 0 keeps subqueries out of the join. Choosing an order for ten tables takes far longer than reading them. */
const CANDIDATES = forEachKey(
  ["id"],
  `SELECT v.id AS "versionId", c.paragraph_id AS "paragraphId", p.position - 1 AS index, v.original_locale AS "originalLocale",
          t.locale, t.text, w.number AS version, e.text AS "formerText", o.text AS original, n.text AS "presentOriginal"
   FROM ${CORRECTIONS}
   JOIN recommendation_version w ON w.recommendation_id = v.recommendation_id AND w.number = c.version - 1
   JOIN recommendation_paragraph p ON (p.version_id, p.paragraph_id) = (v.id, c.paragraph_id)
   JOIN paragraph_text t ON (t.version_id, t.paragraph_id) = (v.id, c.paragraph_id) AND t.locale <> v.original_locale
   CROSS JOIN LATERAL (${textOf("v", "v.original_locale")}) n
   CROSS JOIN LATERAL (${textOf("w", "t.locale")}) e
   CROSS JOIN LATERAL (${textOf("w", "v.original_locale")}) o
   WHERE v.id = k.id AND ${isUnconfirmed("c.paragraph_id::text", "t.locale", "t.text", "n.text")}
   UNION ALL
   SELECT v.id, r.id, NULL, v.original_locale, upper(e.key), t.text, c.version - 1, e.value ->> 'text', e.value ->> 'original', v.title
   FROM ${CORRECTIONS} AND c.paragraph_id IS NULL
   JOIN recommendation r ON r.id = v.recommendation_id AND r.title = v.title
   JOIN jsonb_each(r.outdated_titles) e ON (e.value ->> 'version')::int = c.version - 1
   CROSS JOIN LATERAL (SELECT r.title_translations ->> e.key AS text) t
   WHERE v.id = k.id AND t.text IS NOT NULL AND ${isUnconfirmed("''", "upper(e.key)", "t.text", "v.title")}
   ORDER BY index, version`,
);
