import { type EntityManager, In } from "typeorm";
import type { Reader } from "../../platform/database/database.js";
import { groupByKey, orderByKey } from "../../platform/graphql/context.js";
import type { Locale } from "../../platform/graphql/locale.js";
import { rowBy } from "../../platform/graphql/row-loaders.js";
import { lineageOf } from "../forwarding/lineage.loaders.js";
import type { Recommendation } from "../recommendation/recommendation.entity.js";
import { recommendationById } from "../recommendation/recommendation.loaders.js";
import { Conclusions } from "./conclusions.entity.js";
import type { ConclusionsDocument, DocumentItem, ItemParagraphs, LocalizedText } from "./conclusions.rules.js";

export interface ArrangedConclusion extends DocumentItem {
  readonly recommendationId: string;
  readonly versionId: string;
  readonly originalLocale: Locale;
}

/** A draft or published document with its database row. */
export interface ArrangedConclusions extends ConclusionsDocument {
  readonly conclusions: Pick<Conclusions, "version" | "publishedAt" | "hash" | "paragraphsHash">;
  readonly items: readonly ArrangedConclusion[];
}

type ItemRow = Omit<ArrangedConclusion, "origins"> & { readonly conferenceId: string };

/** `places` is SQL for rows with a conference, a position and a recommendation. */
const itemsIn = (places: string): string => `
  SELECT i.conference_id AS "conferenceId", i.position AS number, r.id AS "recommendationId", r.symbol, v.title, v.id AS "versionId", v.original_locale AS "originalLocale",
    (SELECT json_agg(json_build_object('locale', x.locale, 'text', x.text) ORDER BY x.locale COLLATE "C")
     FROM recommendation_text x WHERE x.version_id = v.id AND x.conformity <> 'DRAFT') AS texts,
    (SELECT json_agg(json_build_object('locale', x.locale, 'text', t.title) ORDER BY x.locale COLLATE "C")
     FROM recommendation_text x,
       LATERAL (SELECT CASE x.locale WHEN v.original_locale THEN v.title ELSE r.title_translations ->> lower(x.locale) END AS title) t
     WHERE x.version_id = v.id AND x.conformity <> 'DRAFT' AND t.title IS NOT NULL) AS titles
  FROM ${places} i JOIN recommendation r ON r.id = i.recommendation_id
  JOIN recommendation_version v ON v.recommendation_id = r.id AND v.number = r.current_version
  WHERE i.conference_id = ANY($1) ORDER BY i.position`;

export const conclusionsByConference = rowBy(Conclusions, "conferenceId");

/** Returns the document of each conference; null if there is none. The caller checks who may read it. */
export async function documentOf(
  reader: Reader,
  conferenceIds: readonly string[],
): Promise<(ArrangedConclusions | null)[]> {
  const [drafts, editions, preambles, rows] = await reader.read(async (tx) => [
    await tx.findBy(Conclusions, { conferenceId: In([...conferenceIds]) }),
    await editionsOf(tx, conferenceIds),
    (await tx.query(
      `SELECT conference_id AS "conferenceId", locale, text FROM conclusion_preamble WHERE conference_id = ANY($1) ORDER BY locale COLLATE "C"`,
      [conferenceIds],
    )) as (LocalizedText & { conferenceId: string })[],
    (await tx.query(itemsIn("conclusion_item"), [conferenceIds])) as ItemRow[],
  ]);
  const items = await withOrigins(reader, rows);
  const [byConference, preambleOf] = [
    groupByKey(conferenceIds, items, (row) => row.conferenceId),
    groupByKey(conferenceIds, preambles, (row) => row.conferenceId),
  ];
  const edition = orderByKey(conferenceIds, editions, (row) => row.id);
  return orderByKey(conferenceIds, drafts, (row) => row.conferenceId).map((conclusions, index) => {
    if (!conclusions) return null;
    const { series, number, title: current, publishedTitle } = edition[index]!;
    // Only the hash of the publication proves `publishedTitle`, so a draft must not use it.
    const title = conclusions.publishedAt ? (publishedTitle ?? current) : current;
    return { conclusions, series, number, title, preamble: preambleOf[index]!, items: byConference[index]! };
  });
}

const ADOPTED_PROVISIONALLY = `(
  SELECT t.conference_id, r.id AS recommendation_id, (row_number() OVER (PARTITION BY t.id ORDER BY r.number))::int AS position
  FROM round_table t JOIN recommendation r ON r.round_table_id = t.id
  WHERE t.conference_id = ANY($1) AND t.kind = 'PLENARY' AND r.state = 'ADOPTED' AND r.removed_at IS NULL
    AND (NOT EXISTS (SELECT FROM round_table o WHERE o.conference_id = t.conference_id AND o.kind NOT IN ('PLENARY', 'DRAFTING_GROUP'))
      OR EXISTS (SELECT FROM agenda_item i JOIN agenda_item c ON c.plenary_item_id = i.id WHERE i.round_table_id = t.id))
    AND NOT EXISTS (SELECT FROM conclusions WHERE conference_id = t.conference_id AND published_at IS NOT NULL))`;

/**
 * Returns what the plenary has adopted as a document, for each conference that has published nothing, and either has no
 * other round table or has split an item. Null for the others, and until a text is adopted.
 */
export async function provisionalDocumentOf(
  reader: Reader,
  conferenceIds: readonly string[],
): Promise<(ArrangedConclusions | null)[]> {
  const rows: ItemRow[] = await reader.read((tx) => tx.query(itemsIn(ADOPTED_PROVISIONALLY), [conferenceIds]));
  if (rows.length === 0) return conferenceIds.map(() => null);
  const editions = orderByKey(conferenceIds, await reader.read((tx) => editionsOf(tx, conferenceIds)), ({ id }) => id);
  const conclusions = { version: 0, publishedAt: null, hash: null, paragraphsHash: null };
  return groupByKey(conferenceIds, await withOrigins(reader, rows), (row) => row.conferenceId).map((items, index) => {
    const { series, number, title } = editions[index]!;
    return items.length === 0 ? null : { conclusions, series, number, title, preamble: [], items };
  });
}

function editionsOf(
  tx: EntityManager,
  conferenceIds: readonly string[],
): Promise<{ id: string; series: string; number: number; title: string; publishedTitle: string | null }[]> {
  return tx.query(
    `SELECT c.id, s.code AS series, c.number, c.title, c.conclusions_title AS "publishedTitle"
     FROM conference c JOIN series s ON s.id = c.series_id WHERE c.id = ANY($1)`,
    [conferenceIds],
  );
}

async function withOrigins(reader: Reader, rows: readonly ItemRow[]): Promise<(ItemRow & ArrangedConclusion)[]> {
  const lineages = await lineageOf(
    reader,
    rows.map((row) => row.recommendationId),
  );
  return rows.map((row, index) => ({ ...row, origins: lineages[index]!.ancestors.map((step) => step.symbol) }));
}

/** Returns the paragraphs of each version in its original and its conformed languages. */
export async function paragraphsOfItems(reader: Reader, versionIds: readonly string[]): Promise<ItemParagraphs[][]> {
  const rows: (ItemParagraphs & { versionId: string })[] = await reader.read((tx) =>
    tx.query(
      `SELECT x.version_id AS "versionId", x.locale, to_json(ARRAY(
         SELECT json_build_object('kind', p.kind, 'level', p.level, 'text', (
           SELECT t.text FROM paragraph_text t WHERE (t.version_id, t.paragraph_id, t.locale) = (p.version_id, p.paragraph_id, x.locale)))
         FROM recommendation_paragraph p WHERE p.version_id = x.version_id ORDER BY p.position)) AS paragraphs
       FROM recommendation_text x WHERE x.version_id = ANY($1) AND x.conformity <> 'DRAFT' ORDER BY x.locale COLLATE "C"`,
      [versionIds],
    ),
  );
  return groupByKey(versionIds, rows, (row) => row.versionId).map((languages) =>
    languages.map(({ locale, paragraphs }) => ({ locale, paragraphs })),
  );
}

/**
 * Returns the endorsed recommendations of each conference that all participants may see. These are the published ones
 * or, if nothing was published, all of them once the conference is closed.
 */
export async function conclusionsOf(reader: Reader, conferenceIds: readonly string[]): Promise<Recommendation[][]> {
  const rows: { id: string; conference_id: string }[] = await reader.read((tx) =>
    tx.query(
      `SELECT r.id, t.conference_id FROM recommendation r JOIN round_table t ON t.id = r.round_table_id JOIN conference c ON c.id = t.conference_id
       LEFT JOIN conclusions d ON d.conference_id = c.id LEFT JOIN conclusion_item i ON i.recommendation_id = r.id
       WHERE c.id = ANY($1) AND t.kind = 'PLENARY'
         AND CASE WHEN d.published_at IS NOT NULL THEN i.position IS NOT NULL ELSE c.state = 'CLOSED' AND r.state = 'ADOPTED' END
       ORDER BY i.position NULLS LAST, r.number`,
      [conferenceIds],
    ),
  );
  const recommendations = await recommendationById(
    reader,
    rows.map((row) => row.id),
  );
  return conferenceIds.map(
    (id) =>
      recommendations.filter((row, index) => row !== null && rows[index]!.conference_id === id) as Recommendation[],
  );
}

/** Returns the texts of each conference that could still become conclusions. Only the secretariat may see all of them. */
export async function undecidedOf(reader: Reader, conferenceIds: readonly string[]): Promise<Recommendation[][]> {
  const rows: { id: string; conferenceId: string }[] = await reader.read((tx) =>
    tx.query(
      `SELECT r.id, t.conference_id AS "conferenceId" FROM recommendation r JOIN round_table t ON t.id = r.round_table_id
       WHERE t.conference_id = ANY($1) AND r.removed_at IS NULL
         AND (r.state IN ('PROPOSED', 'UNDER_CONSIDERATION') OR r.state = 'ADOPTED' AND t.kind <> 'PLENARY')
       ORDER BY t.kind <> 'PLENARY', t.code, r.number`,
      [conferenceIds],
    ),
  );
  const ids = rows.map((row) => row.id);
  const texts = await recommendationById(reader, ids);
  const found = rows.map((row, index) => ({ ...row, text: texts[index]! }));
  return groupByKey(conferenceIds, found, (row) => row.conferenceId).map((group) => group.map(({ text }) => text));
}
