import type { Reader } from "../../platform/database/database.js";
import { forEachKey, queryPrepared } from "../../platform/database/prepared-statements.js";
import { groupByKey } from "../../platform/graphql/context.js";
import type { OutdatedTranslation } from "./paragraph.types.js";
import { hasSameWords } from "./same-words.rules.js";

interface Candidate extends OutdatedTranslation {
  /** The translation before the correction. */
  readonly formerText: string;
  readonly presentOriginal: string;
}

/**
 * Returns the translations that each version has kept although an editorial correction changed words of their original, and
 * that nobody has reworded or checked since.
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

/** OFFSET 0 keeps subqueries out of the join. Choosing an order for ten tables takes far longer than reading them. */
const CANDIDATES = forEachKey(
  ["id"],
  `SELECT v.id AS "versionId", c.paragraph_id AS "paragraphId", p.position - 1 AS index, v.original_locale AS "originalLocale",
          t.locale, t.text, w.number AS version, e.text AS "formerText", o.text AS original, n.text AS "presentOriginal"
   FROM recommendation_version v
   JOIN editorial_correction c ON c.recommendation_id = v.recommendation_id AND c.version <= v.number AND c.undone_at IS NULL
   JOIN recommendation_version w ON w.recommendation_id = v.recommendation_id AND w.number = c.version - 1
   JOIN recommendation_paragraph p ON (p.version_id, p.paragraph_id) = (v.id, c.paragraph_id)
   JOIN paragraph_text t ON (t.version_id, t.paragraph_id) = (v.id, c.paragraph_id) AND t.locale <> v.original_locale
   CROSS JOIN LATERAL (${textOf("v", "v.original_locale")}) n
   CROSS JOIN LATERAL (${textOf("w", "t.locale")}) e
   CROSS JOIN LATERAL (${textOf("w", "v.original_locale")}) o
   WHERE v.id = k.id AND NOT EXISTS (
     SELECT FROM recommendation_version u JOIN recommendation_text x ON x.version_id = u.id
     WHERE u.recommendation_id = v.recommendation_id AND u.number BETWEEN c.version AND v.number
       AND x.locale = t.locale AND x.conformity = 'CONFORMED' OFFSET 0)
   ORDER BY p.position, c.version`,
);
