import { In } from "typeorm";
import type { Reader } from "../../platform/database/database.js";
import { groupByKey } from "../../platform/graphql/context.js";
import { rowBy, rowsBy } from "../../platform/graphql/row-loaders.js";
import { countParagraphs } from "./numbering.rules.js";
import { RecommendationParagraph } from "./paragraph.entity.js";
import type { OutdatedTranslation, Paragraph as ParagraphObject } from "./paragraph.types.js";
import type { Place } from "./place.rules.js";
import { RecommendationText, RecommendationVersion } from "./recommendation-version.entity.js";
import { Recommendation } from "./recommendation.entity.js";
import { Sponsorship } from "./sponsorship.entity.js";

/** Also finds removed recommendations, to which events refer. Queries by id use `shownRecommendationById`. */
export const recommendationById = rowBy(Recommendation, "id");

export const shownRecommendationById = rowBy(Recommendation, "id", { where: "removed_at IS NULL" });

export const recommendationsOfItem = rowsBy(Recommendation, "agendaItemId", {
  where: "removed_at IS NULL",
  orderBy: "number",
});

export const versionById = rowBy(RecommendationVersion, "id");

/** Returns all versions of each recommendation, oldest first. */
export const versionsOf = rowsBy(RecommendationVersion, "recommendationId", { orderBy: "number" });

export const textsOf = rowsBy(RecommendationText, "versionId", { orderBy: "locale" });

export type PlacedParagraph = Omit<ParagraphObject, "locale"> & { readonly place: Place };

/**
 * Returns the paragraphs of each version, in all languages. `text` is null. The caller sets it for one language. The settled
 * amendments of a text can need hundreds of versions, so these are read in parts, and equal paragraphs share their texts.
 */
export async function paragraphsOf(reader: Reader, versionIds: readonly string[]): Promise<PlacedParagraph[][]> {
  const known = new Map<string, PlacedParagraph["texts"]>();
  const versions: PlacedParagraph[][] = [];
  for (let start = 0; start < versionIds.length; start += VERSIONS_AT_ONCE) {
    const ids = versionIds.slice(start, start + VERSIONS_AT_ONCE);
    const rows = await reader.read<(RecommendationParagraph & { texts: string })[]>((tx) =>
      tx.query(PARAGRAPHS, [ids]),
    );
    for (const { texts } of rows)
      if (!known.has(texts)) known.set(texts, JSON.parse(texts) as PlacedParagraph["texts"]);
    for (const paragraphs of groupByKey(ids, rows, (row) => row.versionId))
      versions.push(
        countParagraphs(paragraphs).map((count, index) => {
          const { paragraphId, kind, place, level, texts } = paragraphs[index]!;
          return { paragraphId, kind, place, level, count, number: count.number, text: null, texts: known.get(texts)! };
        }),
      );
  }
  return versions;
}

const VERSIONS_AT_ONCE = 25;

const PARAGRAPHS = `
  SELECT version_id AS "versionId", paragraph_id AS "paragraphId", position, kind, place, level,
    (SELECT coalesce(json_agg(json_build_object('locale', locale, 'text', text) ORDER BY locale)::text, '[]')
     FROM paragraph_text t WHERE t.version_id = p.version_id AND t.paragraph_id = p.paragraph_id) AS texts
  FROM recommendation_paragraph p WHERE version_id = ANY($1) ORDER BY position`;

/** Returns the numbers of the paragraphs of each version by their ids, without reading their texts. */
export async function numbersOf(reader: Reader, versionIds: readonly string[]): Promise<Map<string, string | null>[]> {
  const where = { versionId: In([...versionIds]) };
  const rows = await reader.read((tx) => tx.find(RecommendationParagraph, { where, order: { position: "ASC" } }));
  return groupByKey(versionIds, rows, (row) => row.versionId).map(
    (paragraphs) =>
      new Map(countParagraphs(paragraphs).map(({ number }, index) => [paragraphs[index]!.paragraphId, number])),
  );
}

/**
 * Returns the newest earlier translations of what is not translated in each version: first of the title, whose `paragraphId` is
 * the id of the recommendation, then of the paragraphs.
 */
export async function outdatedTextsOf(reader: Reader, versionIds: readonly string[]): Promise<OutdatedTranslation[][]> {
  const rows = await reader.read<OutdatedTranslation[]>((tx) => tx.query(OUTDATED_TEXTS, [versionIds]));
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
           e.locale, e.text, e.original, (h.age || e.number)[1] AS version
    FROM history h CROSS JOIN LATERAL (
      SELECT DISTINCT ON (t.locale) t.locale, t.text, w.number, o.text AS original
      FROM recommendation_version w JOIN paragraph_text t ON t.version_id = w.id AND t.paragraph_id = h.id_there
      JOIN paragraph_text o ON o.version_id = w.id AND o.paragraph_id = h.id_there AND o.locale = h.original_locale
      WHERE w.recommendation_id = h.text_id AND w.number <= h.up_to AND t.locale <> h.original_locale
      ORDER BY t.locale, w.number DESC
    ) e ORDER BY h.version_id, h.index, e.locale, h.age || e.number DESC, h.id_there
  )
  SELECT v.id AS "versionId", n.paragraph_id AS "paragraphId", n.index, n.original_locale AS "originalLocale",
         n.locale, n.text, n.original, n.version
  FROM newest n JOIN recommendation_version v ON v.id = n.version_id AND n.version < v.number
  UNION ALL
  SELECT v.id, r.id, NULL, v.original_locale, upper(t.key), t.value ->> 'text', t.value ->> 'original', (t.value ->> 'version')::int
  FROM recommendation_version v JOIN recommendation r ON r.id = v.recommendation_id AND r.title = v.title,
       jsonb_each(r.outdated_titles) t
  WHERE v.id = ANY($1) AND r.title_translations -> t.key IS NULL AND (t.value ->> 'version')::int < v.number
  ORDER BY index NULLS FIRST, locale`;

export const sponsorshipsOf = rowsBy(Sponsorship, "recommendationId", {
  where: "withdrawn_at IS NULL",
  orderBy: "number",
});
