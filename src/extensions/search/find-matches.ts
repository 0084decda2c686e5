import type { EntityManager } from "typeorm";
import type { Locale } from "../../platform/graphql/locale.js";
import { CORRECTED_WORDS } from "../../domain/corrigenda/corrigendum.loaders.js";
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

/** Returns what has all terms, by kind and then the newest first. `locale`: the language whose paragraphs are preferred. */
export function findMatches(
  tx: EntityManager,
  terms: readonly Term[],
  { roundTableIds, memberOfIds, conclusionIds }: Scope,
  locale: Locale | null,
): Promise<Match[]> {
  const queries = terms.map(({ query }) => query);
  return tx.query(FIND, [
    queries,
    queries.join(" & "),
    roundTableIds,
    memberOfIds,
    conclusionIds,
    locale,
    terms.map(({ symbol }) => symbol),
    terms.map(({ proposerId }) => proposerId),
  ]);
}

/** SQL for the titles of recommendation or topic `r` in all languages, or in those that `isShown` allows. */
const titles = (isShown: (tag: string) => string | null = () => null): string =>
  ["ar", "en", "es", "fr"].reduce((sql, tag) => {
    const [title, condition] = [`r.title_translations ->> '${tag}'`, isShown(tag)];
    return `${sql} || ' ' || coalesce(${condition ? `CASE WHEN ${condition} THEN ${title} END` : title}, '')`;
  }, "r.title");

/** Conclusions do not show draft translations. `v` is the current version. */
const isConformed = (locale: string): string =>
  `(EXISTS (SELECT FROM recommendation_text x WHERE x.version_id = v.id AND x.locale = ${locale} AND x.conformity <> 'DRAFT')
    OR EXISTS (SELECT FROM late_translation x WHERE x.version_id = v.id AND x.locale = ${locale} AND x.is_checked))`;

/** Whether term `t` is a part of this symbol, or of the name of this proposer. */
const isNamed = (symbol: string, proposerId: string): string =>
  `(strpos('/' || upper(replace(${symbol}, '.', '')) || '/', t.symbol) > 0 OR ${proposerId} = t.proposer_id)`;

/**
 * Whether readers get the translation `t` for this wording: it is not out of date, and no current one by a person takes the
 * place of a machine's. This follows `bestTranslation`. The rows of texts and amendments are copies or drafts, and never joined.
 */
const isCurrent = (wording: string, locale: string): string => `
  t.original = ${wording} AND t.locale <> ${locale} AND (NOT t.is_by_machine OR t.original_locale = ${locale} AND NOT EXISTS (
    SELECT FROM translation p WHERE (p.subject_id, p.locale, p.original) = (t.subject_id, t.locale, t.original) AND NOT p.is_by_machine))`;

/** The language that the viewer prefers, then the original. */
const WANTED_FIRST = "(m.locale = $6) IS TRUE DESC, m.locale NULLS FIRST";

// Each of the first materialized parts has only the expression of an index as its condition. So the planner cannot choose to
// read the texts of a round table instead. A text or an amendment may have the words in different places, such as its symbol
// and a paragraph, and is therefore looked up for each term.
const FIND = `
  WITH term AS MATERIALIZED (
    SELECT n, query::tsquery, symbol, proposer_id
    FROM unnest($1::text[], $7::text[], $8::uuid[]) WITH ORDINALITY t(query, symbol, proposer_id, n)),
  in_title AS MATERIALIZED (SELECT t.n, r.id FROM term t JOIN recommendation r ON search_vector(${titles()}, NULL) @@ t.query),
  in_paragraph AS MATERIALIZED (
    SELECT t.n, version_id, paragraph_id, locale FROM term t JOIN paragraph_text ON search_vector(text, locale) @@ t.query),
  in_amendment AS MATERIALIZED (
    SELECT t.n, id, NULL AS locale FROM term t JOIN amendment ON search_vector(coalesce(amended_text, text), NULL) @@ t.query
    UNION ALL SELECT t.n, amendment_id, locale FROM term t JOIN amendment_text ON search_vector(text, locale) @@ t.query),
  in_topic AS MATERIALIZED (SELECT id FROM idea_topic r WHERE search_vector(${titles()}, NULL) @@ $2::tsquery),
  in_idea AS MATERIALIZED (SELECT idea_id, number FROM idea_wording WHERE search_vector(body, locale) @@ $2::tsquery),
  in_comment AS MATERIALIZED (
    SELECT id, round_table_id, recommendation_id, audience, edited_at, withdrawn_at FROM comment
    WHERE search_vector(body, locale) @@ $2::tsquery),
  in_translation AS MATERIALIZED (
    SELECT subject_id, locale, is_by_machine, original, original_locale FROM translation
    WHERE search_vector(text, locale) @@ $2::tsquery),
  in_edit AS MATERIALIZED (SELECT comment_id, number FROM comment_edit WHERE search_vector(body, NULL) @@ $2::tsquery),

  readable AS MATERIALIZED (
    SELECT r.id, v.id AS version_id, v.original_locale, r.symbol, r.proposed_by_id, r.round_table_id = ANY($3::uuid[]) AS is_text
    FROM recommendation r JOIN recommendation_version v ON v.recommendation_id = r.id AND v.number = r.current_version
    WHERE (r.round_table_id = ANY($3::uuid[]) OR r.id = ANY($5::uuid[])) AND r.removed_at IS NULL),
  corrected AS MATERIALIZED (${CORRECTED_WORDS}),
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
  naming AS MATERIALIZED (SELECT * FROM term WHERE symbol IS NOT NULL OR proposer_id IS NOT NULL),
  place AS (
    SELECT s.id, s.is_text, p.n, p.paragraph_id, p.locale, (p.locale = $6) IS TRUE AS is_wanted, p.locale = s.original_locale AS is_original,
           (SELECT position FROM recommendation_paragraph WHERE version_id = p.version_id AND paragraph_id = p.paragraph_id) AS position
    FROM in_words p JOIN readable s USING (version_id), LATERAL (SELECT s.version_id AS id) v
    WHERE s.is_text OR ${isConformed("p.locale")}
    UNION ALL SELECT s.id, s.is_text, r.n, NULL, NULL, false, false, NULL
    FROM in_shown_title r JOIN readable s USING (id) JOIN term t USING (n), LATERAL (SELECT s.version_id AS id) v
    WHERE s.is_text OR search_vector(${titles((tag) => isConformed(`'${tag.toUpperCase()}'`))}, NULL) @@ t.query
    UNION ALL SELECT s.id, s.is_text, t.n, NULL, NULL, false, false, NULL
    FROM naming t JOIN readable s ON ${isNamed("s.symbol", "s.is_text AND s.proposed_by_id")}),
  amendment_place AS (
    SELECT n, id, locale, true AS has_words FROM in_amendment
    UNION ALL SELECT t.n, a.id, locale, false
    FROM naming t, readable s JOIN amendment a ON a.recommendation_id = s.id, unnest('{NULL,AR,EN,ES,FR}'::text[]) locale
    WHERE ${isNamed("s.symbol || '/A.' || a.number", "a.proposed_by_id")}),
  found_amendment AS (
    SELECT id, locale, count(*) FILTER (WHERE has_words) AS word_count FROM amendment_place
    GROUP BY id, locale HAVING count(DISTINCT n) = cardinality($1::text[])),

  found AS (
    (SELECT DISTINCT ON (id) CASE WHEN is_text THEN 'TEXT' ELSE 'CONCLUSION' END AS kind, id, locale, paragraph_id FROM place
     WHERE id IN (SELECT id FROM place GROUP BY id HAVING count(DISTINCT n) = cardinality($1::text[]))
     GROUP BY id, is_text, paragraph_id, locale, is_wanted, is_original, position
     ORDER BY id, paragraph_id IS NULL, count(*) DESC, is_wanted DESC, is_original DESC, position, locale)
    UNION ALL
    (SELECT DISTINCT ON (id) 'AMENDMENT', id, m.locale, NULL FROM found_amendment m JOIN amendment a USING (id)
     WHERE a.recommendation_id IN (SELECT id FROM readable WHERE is_text)
     ORDER BY id, word_count DESC, ${WANTED_FIRST})
    UNION ALL
    (SELECT DISTINCT ON (id) 'IDEA', id, m.locale, NULL FROM (
       SELECT idea_id AS id, NULL AS locale FROM in_idea m
       WHERE NOT EXISTS (SELECT FROM idea_wording later WHERE later.idea_id = m.idea_id AND later.number > m.number)
       UNION ALL SELECT subject_id, t.locale FROM in_translation t,
         LATERAL (SELECT body, coalesce((SELECT corrected_locale FROM idea WHERE id = idea_id), locale) AS locale
                  FROM idea_wording WHERE idea_id = t.subject_id ORDER BY number DESC LIMIT 1) w
       WHERE ${isCurrent("w.body", "w.locale")}
     ) m JOIN idea i USING (id)
     WHERE i.round_table_id = ANY($3::uuid[]) AND i.withdrawn_at IS NULL ORDER BY id, ${WANTED_FIRST})
    UNION ALL
    (SELECT DISTINCT ON (id) 'COMMENT', id, m.locale, NULL FROM (
       SELECT id, round_table_id, recommendation_id, audience, withdrawn_at, NULL AS locale FROM in_comment WHERE edited_at IS NULL
       UNION ALL SELECT id, round_table_id, recommendation_id, audience, withdrawn_at, NULL FROM in_edit m JOIN comment ON id = m.comment_id
       WHERE NOT EXISTS (SELECT FROM comment_edit later WHERE later.comment_id = m.comment_id AND later.number > m.number)
       UNION ALL SELECT id, round_table_id, recommendation_id, audience, withdrawn_at, t.locale
       FROM in_translation t, LATERAL (
         SELECT *, coalesce((SELECT body FROM comment_edit WHERE comment_id = t.subject_id ORDER BY number DESC LIMIT 1), body) AS wording
         FROM comment WHERE id = t.subject_id LIMIT 1) c
       WHERE ${isCurrent("c.wording", "coalesce(c.locale, t.original_locale)")}
     ) m
     WHERE withdrawn_at IS NULL AND (audience = 'PUBLIC' OR round_table_id = ANY($4::uuid[]))
       AND recommendation_id IN (SELECT id FROM readable WHERE is_text)
     ORDER BY id, ${WANTED_FIRST})
    UNION ALL
    (SELECT DISTINCT ON (id) 'TOPIC', id, m.locale, NULL FROM (
       SELECT id, NULL AS locale FROM in_topic
       UNION ALL SELECT id, t.locale FROM in_translation t JOIN idea_topic r ON r.id = t.subject_id
       WHERE ${isCurrent("r.title", "r.locale")}
         AND NOT (r.title_translations ? lower(t.locale) AND (NOT t.is_by_machine OR NOT EXISTS (
           SELECT FROM translation typed WHERE (typed.subject_id, typed.locale) = (r.id, t.locale) AND NOT typed.is_by_machine)))
     ) m JOIN idea_topic USING (id)
     WHERE round_table_id = ANY($3::uuid[]) AND NOT is_removed ORDER BY id, ${WANTED_FIRST}))

  SELECT kind, id, locale, paragraph_id AS "paragraphId", total::int FROM (
    SELECT *, count(*) OVER (PARTITION BY kind) AS total, row_number() OVER (PARTITION BY kind ORDER BY id DESC) AS place FROM found
  ) counted WHERE place <= ${MAX_HITS}
  ORDER BY array_position('{TEXT,AMENDMENT,IDEA,COMMENT,CONCLUSION,TOPIC}', kind), id DESC`;
