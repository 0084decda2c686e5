import { canonical, type JsonObject, sha256, type Value } from "./canonical.js";
import type { Findings } from "./findings.js";
import type { Query } from "./tables.js";

interface Published {
  readonly hash: string;
  readonly paragraphsHash: string | null;
  readonly series: string;
  readonly number: number;
  readonly title: string;
  readonly preamble: Value;
}

interface Item {
  readonly number: number;
  readonly symbol: string;
  readonly title: string;
  readonly origins: string[];
  readonly languages: { locale: string; title: string | null; text: string; paragraphs: Value }[];
}

/** Computes the hashes of the published conclusions again, as the API describes them. Entries prove the stored ones. */
export async function checkConclusions(query: Query, scope: string, findings: Findings): Promise<void> {
  const [published] = (await query(PUBLISHED, [scope])) as Published[];
  if (!published) return;
  const { hash, paragraphsHash, ...head } = published;
  const items = (await query(ITEMS, [scope])) as Item[];
  if (sha256(canonical({ ...head, items: items.map(hashedItem) })) !== hash)
    findings.add(
      "The published conclusions no longer have their hash: the title, the preamble, the list of conclusions or one of them was changed.",
    );
  const structure = items.map(({ languages }) => languages.map(({ locale, paragraphs }) => ({ locale, paragraphs })));
  if (paragraphsHash !== null && sha256(canonical({ hash, items: structure })) !== paragraphsHash)
    findings.add("The paragraphs of the conclusions were changed after their publication.");
}

function hashedItem({ languages, ...item }: Item): JsonObject {
  const titles = languages.flatMap(({ locale, title }) => (title === null ? [] : { locale, text: title }));
  return {
    ...item,
    ...(titles.length > 1 && { titles }),
    texts: languages.map(({ locale, text }) => ({ locale, text })),
  };
}

const PUBLISHED = `
  SELECT d.hash, d.paragraphs_hash AS "paragraphsHash", s.code AS series, c.number,
    coalesce(c.conclusions_title, c.title) AS title, ARRAY(
    SELECT json_build_object('locale', locale, 'text', text) FROM conclusion_preamble WHERE conference_id = $1 ORDER BY locale COLLATE "C") AS preamble
  FROM conclusions d LEFT JOIN conference c ON c.id = d.conference_id LEFT JOIN series s ON s.id = c.series_id
  WHERE d.conference_id = $1 AND d.published_at IS NOT NULL`;

const ORIGINS = `
  WITH RECURSIVE up (id, path) AS (
    SELECT r.id, '{}'::int[] UNION ALL
    SELECT o.origin_id, up.path || o.position FROM up JOIN recommendation_origin o ON o.recommendation_id = up.id
  ) CYCLE id SET is_cycle USING visited
  SELECT symbol FROM up JOIN recommendation USING (id) WHERE path <> '{}' ORDER BY cardinality(path), path`;

const PARAGRAPHS = `
  SELECT json_build_object('kind', p.kind, 'level', p.level, 'text',
    (SELECT text FROM paragraph_text WHERE version_id = v.id AND paragraph_id = p.paragraph_id AND locale = x.locale))
  FROM recommendation_paragraph p WHERE p.version_id = v.id ORDER BY p.position`;

const ITEMS = `
  SELECT i.position AS number, r.symbol, v.title, ARRAY(${ORIGINS}) AS origins, ARRAY(
    SELECT json_build_object('locale', x.locale, 'text', x.text, 'paragraphs', ARRAY(${PARAGRAPHS}),
      'title', CASE WHEN x.locale = v.original_locale THEN v.title ELSE r.title_translations ->> lower(x.locale) END)
    FROM recommendation_text x WHERE x.version_id = v.id AND x.conformity <> 'DRAFT' ORDER BY x.locale COLLATE "C") AS languages
  FROM conclusion_item i LEFT JOIN recommendation r ON r.id = i.recommendation_id
  LEFT JOIN recommendation_version v ON v.recommendation_id = r.id AND v.number = r.current_version
  WHERE i.conference_id = $1 ORDER BY i.position`;
