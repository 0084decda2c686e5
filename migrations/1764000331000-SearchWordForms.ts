import type { MigrationInterface, QueryRunner } from "typeorm";

const TABLES = [
  "recommendation",
  "paragraph_text",
  "amendment",
  "amendment_text",
  "comment",
  "comment_edit",
  "idea_wording",
];

const REBUILT = "With word forms";

/** What Arabic writes in one word with the next: "and" or "so", then "by", "for" or "like", then the article. */
const PARTICLES = ["", "و", "ف"].flatMap((first) =>
  ["", "ب", "ل", "ك", "ال", "بال", "كال", "لل"].map((second) => first + second),
);

/** The endings of the feminine, the dual, the plural and adjectives, then of a pronoun or the accusative. ة has become ه. */
const ENDING = "ي?(ات|تين|تان|ت|ين|ون|ان)?(ه|ها|هم|هما|هن|نا|كم|ا)?$";

/**
 * Adds the forms that the stemmers of PostgreSQL miss: compounds and abbreviations as one word, words that are written
 * together with one of another script, and Arabic words without their particles and endings.
 *
 * A first letter can be a particle or part of the word. If only a short rest remains, it gets a `~`, so that a search can
 * avoid comparing two guesses: بيان and كيان are different words.
 */
const FURTHER_FORMS = String.raw`
    IF source ~ '[-.\u2010\u2011]' THEN
      vector := vector || (
        SELECT strip(to_tsvector('simple', joined) || to_tsvector('english', joined) || to_tsvector('french', joined)
                     || to_tsvector('spanish', joined))
        FROM (
          SELECT coalesce(string_agg(DISTINCT translate(parts[1], E'-.\u2010\u2011', ''), ' '), '') AS joined
          FROM regexp_matches(
            lower(regexp_replace(normalize(left(source, 20000), NFKD), '[\u00ad\u0300-\u036f]', '', 'g') COLLATE "C"),
            '[a-z]+(?:[-\u2010\u2011][a-z]+)+|\m[a-z]{1,2}(?:\.[a-z]{1,2})+\M', 'g') parts
        ) compounds);
    END IF;
    IF plain ~ '[\u02bc\u0621-\u06ff\ufb00-\ufefc]' THEN
      plain := regexp_replace(normalize(plain, NFKD), '[\u0300-\u036f\u0640\u064b-\u065f\u0670]', '', 'g');
      plain := translate(left(plain, 20000), E'ةىیکٱ۰۱۲۳۴۵۶۷۸۹\u02bc', 'هييكا0123456789 ');
      plain := regexp_replace(plain, '[\u0621-\u064a]+', ' \& ', 'g');
      vector := vector || strip(to_tsvector('simple', plain)) || (
        SELECT array_to_tsvector(coalesce(array_agg(
          CASE WHEN particle ~ '^[وف]?[بلك]?$' AND particle <> '' AND length(form) < 4 THEN '~' ELSE '' END || form), '{}'))
        FROM (
          SELECT particle, substr(word, length(particle) + 1) AS rest
          FROM (SELECT DISTINCT word FROM unnest(string_to_array(plain, ' ')) word
                WHERE length(word) < 30 AND ascii(word) BETWEEN 1569 AND 1610) arabic
          JOIN unnest('{${PARTICLES.map((one) => `"${one}"`).join(",")}}'::text[]) particle ON starts_with(word, particle)
        ) stripped, unnest(ARRAY[rest, left(rest, 3) || regexp_replace(substr(rest, 4), '${ENDING}', '')]) form
        WHERE length(rest) > 1);
    END IF;`;

/** Without `further`, this is the function of the migration IndexForSearch. */
const searchVector = (further: string): string => String.raw`
  CREATE OR REPLACE FUNCTION search_vector(source text, locale text) RETURNS tsvector
  LANGUAGE plpgsql IMMUTABLE PARALLEL SAFE COST 10000 AS $$
  DECLARE
    words text := lower(left(source, 20000) COLLATE "C");
    plain text;
    stemmer regconfig;
    vector tsvector;
  BEGIN
    IF source IS NULL THEN RETURN ''; END IF;
    words := regexp_replace(words, '[\u00ad\u0640\u200c-\u200f\u061c\ufeff]', '', 'g');
    words := regexp_replace(words, '[\u0001-/:-@[-\u0060{-\u00bf\u00d7\u00f7\u060c\u061b\u061f\u066a-\u066d\u06d4\u2000-\u2bff]+', ' ', 'g');
    plain := words;
    IF octet_length(words) > length(words) THEN
      words := translate(words, 'ÀÁÂÃÄÅÆÇÈÉÊËÌÍÎÏÑÒÓÔÕÖØÙÚÛÜÝŸŒ', 'àáâãäåæçèéêëìíîïñòóôõöøùúûüýÿœ');
      plain := regexp_replace(normalize(words, NFD), '[\u0300-\u036f\u064b-\u065f\u0670]', '', 'g');
      plain := replace(translate(normalize(plain, NFC), 'ةى٠١٢٣٤٥٦٧٨٩', 'هي0123456789'), 'œ', 'oe');
    END IF;
    vector := strip(to_tsvector('simple', plain));
    FOREACH stemmer IN ARRAY CASE locale
      WHEN 'AR' THEN '{arabic}' WHEN 'EN' THEN '{english}' WHEN 'ES' THEN '{spanish}' WHEN 'FR' THEN '{french}'
      ELSE '{arabic,english,spanish,french}' END::regconfig[]
    LOOP
      vector := vector || strip(to_tsvector(stemmer, words));
      IF plain <> words THEN vector := vector || strip(to_tsvector(stemmer, plain)); END IF;
    END LOOP;${further}
    RETURN vector;
  END $$`;

/**
 * Lets the search find more forms of a word. The function only returns more than before, so the previous release, and an
 * index that is not built again yet, find what they found. It does not block writing, and is safe to repeat.
 */
export class SearchWordForms1764000331000 implements MigrationInterface {
  name = "SearchWordForms1764000331000";
  transaction = false;

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(searchVector(FURTHER_FORMS));
    for (const table of TABLES) {
      // The comment lets an attempt that got no lock go on where it was.
      const [{ note }] = (await runner.query("SELECT obj_description($1::regclass, 'pg_class') AS note", [
        `${table}_search`,
      ])) as [{ note: string | null }];
      if (note === REBUILT) continue;
      const left = (await runner.query(
        `SELECT indexrelid::regclass::text AS name FROM pg_index
         WHERE indrelid = $1::regclass AND NOT indisvalid AND indexrelid::regclass::text ~ '_search_cc(new|old)'`,
        [table],
      )) as { name: string }[];
      for (const { name } of left) await runner.query(`DROP INDEX CONCURRENTLY ${name}`); // of an interrupted attempt
      await runner.query(`REINDEX INDEX CONCURRENTLY ${table}_search`);
      await runner.query(`ALTER INDEX ${table}_search ALTER COLUMN 1 SET STATISTICS 0`);
      await runner.query(`COMMENT ON INDEX ${table}_search IS '${REBUILT}'`);
    }
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query(searchVector(""));
    for (const table of TABLES) {
      await runner.query(`REINDEX INDEX ${table}_search`);
      await runner.query(`COMMENT ON INDEX ${table}_search IS NULL`);
    }
  }
}
