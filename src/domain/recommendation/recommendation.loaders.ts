import { In } from "typeorm";
import type { Reader } from "../../platform/database/database.js";
import { groupByKey } from "../../platform/graphql/context.js";
import { rowBy, rowsBy } from "../../platform/graphql/row-loaders.js";
import { countParagraphs } from "./numbering.rules.js";
import { RecommendationParagraph } from "./paragraphs/paragraph.entity.js";
import type { Paragraph as ParagraphObject } from "./paragraphs/paragraph.types.js";
import type { Place } from "./place.rules.js";
import { RecommendationText, RecommendationVersion } from "./versions/recommendation-version.entity.js";
import { Recommendation } from "./recommendation.entity.js";
import { Sponsorship } from "./sponsorship.entity.js";

/** Also finds removed recommendations, to which events refer. Queries by id use `shownRecommendationById`. */
export const recommendationById = rowBy(Recommendation, "id");

export const shownRecommendationById = rowBy(Recommendation, "id", { where: "removed_at IS NULL" });

export const recommendationsOfItem = rowsBy(Recommendation, "agendaItemId", {
  where: "removed_at IS NULL",
  orderBy: "number",
});

export const recommendationsAt = rowsBy(Recommendation, "roundTableId", {
  where: "removed_at IS NULL",
  orderBy: "number",
});

export const versionById = rowBy(RecommendationVersion, "id");

/** By the id of the recommendation. */
export const currentVersionOf = rowBy(RecommendationVersion, "recommendationId", {
  join: "JOIN recommendation r ON r.id = recommendation_version.recommendation_id",
  where: "recommendation_version.number = r.current_version",
});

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

export const sponsorshipsOf = rowsBy(Sponsorship, "recommendationId", {
  where: "withdrawn_at IS NULL",
  orderBy: "number",
});
