import type { EntityManager } from "typeorm";
import type { Locale } from "../../platform/graphql/locale.js";
import { CORRECTED_WORDS } from "../corrigenda/corrigendum.loaders.js";
import { plainOf } from "./excerpt.rules.js";
import type { Match, Term } from "./search.types.js";

/** How many results of each kind can be listed. They are all counted. */
export const MAX_HITS = 1_000;

/** What the viewer may read. */
export interface Scope {
  readonly roundTableIds: readonly string[];
  /** Those where the viewer is not an observer, and so reads all comments. */
  readonly memberOfIds: readonly string[];
  readonly conclusionIds: readonly string[];
}

/**
 * Returns a term for each word of a search. It matches the word's stems in all languages, and from four letters on also longer
 * words that begin with it.
 */
export async function termsOf(tx: EntityManager, words: readonly string[]): Promise<Term[]> {
  const rows: { lexemes: string[]; plain: string }[] = await tx.query(
    `SELECT tsvector_to_array(search_vector(word, NULL)) AS lexemes, word AS plain FROM unnest($1::text[]) word`,
    [words],
  );
  return rows.flatMap(({ lexemes, plain }) => {
    const prefix = plainOf(plain);
    const quoted = lexemes.map(
      (one) => `'${one.replace(/['\\]/g, "$&$&")}'${one === prefix && one.length >= 4 ? ":*" : ""}`,
    );
    return quoted.length > 0 ? [{ query: `(${quoted.join(" | ")})`, stems: lexemes.map(plainOf) }] : [];
  });
}

/** Returns what has all terms, by kind and then the newest first. `locale`: the language whose paragraphs are preferred. */
export function findMatches(
  tx: EntityManager,
  terms: readonly Term[],
  { roundTableIds, memberOfIds, conclusionIds }: Scope,
  locale: Locale | null,
): Promise<Match[]> {
  const queries = terms.map(({ query }) => query);
  return tx.query(FIND, [queries, queries.join(" & "), roundTableIds, memberOfIds, conclusionIds, locale]);
}

/** SQL for the titles of recommendation `r` in all languages, or in those that `isShown` allows. */
const titles = (isShown: (tag: string) => string | null = () => null): string =>
  ["ar", "en", "es", "fr"].reduce((sql, tag) => {
    const [title, condition] = [`r.title_translations ->> '${tag}'`, isShown(tag)];
    return `${sql} || ' ' || coalesce(${condition ? `CASE WHEN ${condition} THEN ${title} END` : title}, '')`;
  }, "r.title");

/** Conclusions do not show draft translations. `v` is the current version. */
const isConformed = (locale: string): string =>
  `EXISTS (SELECT FROM recommendation_text x WHERE x.version_id = v.id AND x.locale = ${locale} AND x.conformity <> 'DRAFT')`;

// Each materialized part has only the expression of an index from the migration IndexForSearch as its condition. So the planner
// cannot choose to read the texts of a round table instead. A text may have the words in different paragraphs, and is therefore
// looked up for each term.
const FIND = `
  WITH term AS MATERIALIZED (SELECT n, query::tsquery FROM unnest($1::text[]) WITH ORDINALITY t(query, n)),
  in_title AS MATERIALIZED (SELECT t.n, r.id FROM term t JOIN recommendation r ON search_vector(${titles()}, NULL) @@ t.query),
  in_paragraph AS MATERIALIZED (
    SELECT t.n, version_id, paragraph_id, locale FROM term t JOIN paragraph_text ON search_vector(text, locale) @@ t.query),
  in_amendment AS MATERIALIZED (
    SELECT id, NULL AS locale FROM amendment WHERE search_vector(coalesce(amended_text, text), NULL) @@ $2::tsquery
    UNION ALL SELECT amendment_id, locale FROM amendment_text WHERE search_vector(text, locale) @@ $2::tsquery),
  in_idea AS MATERIALIZED (SELECT idea_id, number FROM idea_wording WHERE search_vector(body, locale) @@ $2::tsquery),
  in_comment AS MATERIALIZED (
    SELECT id, round_table_id, recommendation_id, audience, edited_at, withdrawn_at FROM comment
    WHERE search_vector(body, locale) @@ $2::tsquery),
  in_edit AS MATERIALIZED (SELECT comment_id, number FROM comment_edit WHERE search_vector(body, NULL) @@ $2::tsquery),

  readable AS MATERIALIZED (
    SELECT r.id, v.id AS version_id, v.original_locale, r.round_table_id = ANY($3::uuid[]) AS is_text
    FROM recommendation r JOIN recommendation_version v ON v.recommendation_id = r.id AND v.number = r.current_version
    WHERE (r.round_table_id = ANY($3::uuid[]) OR r.id = ANY($5::uuid[])) AND r.removed_at IS NULL),
  corrected AS MATERIALIZED (SELECT * FROM (${CORRECTED_WORDS}) w WHERE recommendation_id IN (SELECT id FROM readable)),
  in_words AS (
    SELECT * FROM in_paragraph p
    WHERE NOT EXISTS (SELECT FROM corrected c WHERE (c.version_id, c.paragraph_id, c.locale) = (p.version_id, p.paragraph_id, p.locale))
    UNION ALL SELECT t.n, version_id, paragraph_id, locale FROM term t JOIN corrected ON search_vector(text, locale) @@ t.query),
  corrected_title AS MATERIALIZED (
    SELECT r.id, coalesce(min(c.text) FILTER (WHERE c.locale = s.original_locale), r.title) AS title,
           r.title_translations || jsonb_object_agg(lower(c.locale), c.text) AS title_translations
    FROM corrected c JOIN readable s USING (version_id) JOIN recommendation r ON r.id = s.id
    WHERE c.paragraph_id IS NULL GROUP BY r.id),
  in_shown_title AS (
    SELECT n, id, title, title_translations FROM in_title JOIN readable USING (id) JOIN recommendation USING (id)
    WHERE id NOT IN (SELECT id FROM corrected_title)
    UNION ALL SELECT t.n, r.* FROM term t JOIN corrected_title r ON search_vector(${titles()}, NULL) @@ t.query),
  place AS (
    SELECT s.id, s.is_text, p.n, p.paragraph_id, p.locale, (p.locale = $6) IS TRUE AS is_wanted, p.locale = s.original_locale AS is_original,
           (SELECT position FROM recommendation_paragraph WHERE version_id = p.version_id AND paragraph_id = p.paragraph_id) AS position
    FROM in_words p JOIN readable s USING (version_id), LATERAL (SELECT s.version_id AS id) v
    WHERE s.is_text OR ${isConformed("p.locale")}
    UNION ALL SELECT s.id, s.is_text, r.n, NULL, NULL, false, false, NULL
    FROM in_shown_title r JOIN readable s USING (id) JOIN term t USING (n), LATERAL (SELECT s.version_id AS id) v
    WHERE s.is_text OR search_vector(${titles((tag) => isConformed(`'${tag.toUpperCase()}'`))}, NULL) @@ t.query),

  found AS (
    (SELECT DISTINCT ON (id) CASE WHEN is_text THEN 'TEXT' ELSE 'CONCLUSION' END AS kind, id, locale, paragraph_id FROM place
     WHERE id IN (SELECT id FROM place GROUP BY id HAVING count(DISTINCT n) = cardinality($1::text[]))
     GROUP BY id, is_text, paragraph_id, locale, is_wanted, is_original, position
     ORDER BY id, paragraph_id IS NULL, count(*) DESC, is_wanted DESC, is_original DESC, position, locale)
    UNION ALL
    (SELECT DISTINCT ON (id) 'AMENDMENT', id, m.locale, NULL FROM in_amendment m JOIN amendment a USING (id)
     WHERE a.recommendation_id IN (SELECT id FROM readable WHERE is_text)
     ORDER BY id, (m.locale = $6) IS TRUE DESC, m.locale NULLS FIRST)
    UNION ALL
    SELECT 'IDEA', i.id, NULL, NULL FROM in_idea m JOIN idea i ON i.id = m.idea_id
    WHERE i.round_table_id = ANY($3::uuid[]) AND i.withdrawn_at IS NULL
      AND NOT EXISTS (SELECT FROM idea_wording later WHERE later.idea_id = m.idea_id AND later.number > m.number)
    UNION ALL
    SELECT 'COMMENT', id, NULL, NULL FROM (
      SELECT id, round_table_id, recommendation_id, audience, withdrawn_at FROM in_comment WHERE edited_at IS NULL
      UNION ALL SELECT id, round_table_id, recommendation_id, audience, withdrawn_at FROM in_edit m JOIN comment ON id = m.comment_id
      WHERE NOT EXISTS (SELECT FROM comment_edit later WHERE later.comment_id = m.comment_id AND later.number > m.number)
    ) c
    WHERE withdrawn_at IS NULL AND (audience = 'PUBLIC' OR round_table_id = ANY($4::uuid[]))
      AND recommendation_id IN (SELECT id FROM readable WHERE is_text))

  SELECT kind, id, locale, paragraph_id AS "paragraphId", total::int FROM (
    SELECT *, count(*) OVER (PARTITION BY kind) AS total, row_number() OVER (PARTITION BY kind ORDER BY id DESC) AS place FROM found
  ) counted WHERE place <= ${MAX_HITS}
  ORDER BY array_position('{TEXT,AMENDMENT,IDEA,COMMENT,CONCLUSION}', kind), id DESC`;
