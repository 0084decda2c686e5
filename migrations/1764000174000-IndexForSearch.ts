import type { MigrationInterface, QueryRunner } from "typeorm";

const TITLES = ["ar", "en", "es", "fr"]
  .map((tag) => ` || ' ' || coalesce(title_translations ->> '${tag}', '')`)
  .join("");

/** The arguments of `search_vector` by table. src/domain/search/find-matches.ts must use the same expressions. */
const INDEXES = {
  recommendation: `title${TITLES}, NULL`,
  paragraph_text: "text, locale",
  amendment: "coalesce(amended_text, text), NULL",
  amendment_text: "text, locale",
  comment: "body, locale",
  comment_edit: "body, NULL",
  idea_wording: "body, locale",
};

/**
 * Returns the words of a text: as they are without accents, and as stems in its language, or in all four if that is not known.
 * It names punctuation and capitals itself, so that the result does not depend on the locale of the database. It reads only the
 * beginning of a very long text, because a vector can have one megabyte. The cost makes the planner prefer the indexes.
 */
const SEARCH_VECTOR = String.raw`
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
    END LOOP;
    RETURN vector;
  END $$`;

/** Adds the indexes of the search. It does not block writing, and is safe to repeat. */
export class IndexForSearch1764000174000 implements MigrationInterface {
  name = "IndexForSearch1764000174000";
  transaction = false;

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(SEARCH_VECTOR);
    for (const [table, args] of Object.entries(INDEXES)) {
      const index = `${table}_search`;
      const [found] = (await runner.query("SELECT indisvalid FROM pg_index WHERE indexrelid = to_regclass($1)", [
        index,
      ])) as { indisvalid: boolean }[];
      if (!found?.indisvalid) {
        await runner.query(`DROP INDEX CONCURRENTLY IF EXISTS ${index}`); // left by an attempt that was interrupted
        await runner.query(`CREATE INDEX CONCURRENTLY ${index} ON ${table} USING gin (search_vector(${args}))`);
      }
      // Otherwise ANALYZE would read 30,000 texts again, for statistics that the search does not need.
      await runner.query(`ALTER INDEX ${index} ALTER COLUMN 1 SET STATISTICS 0`);
    }
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query("DROP FUNCTION search_vector CASCADE");
  }
}
