import type { MigrationInterface, QueryRunner } from "typeorm";

/** Adds the index in which the search finds translated ideas, comments and topics. It is safe to repeat. */
export class SearchTranslations1764000331200 implements MigrationInterface {
  name = "SearchTranslations1764000331200";
  transaction = false;

  async up(runner: QueryRunner): Promise<void> {
    await runner.query("DROP INDEX CONCURRENTLY IF EXISTS translation_search"); // left by an attempt that was interrupted
    await runner.query(
      "CREATE INDEX CONCURRENTLY translation_search ON translation USING gin (search_vector(text, locale))",
    );
    await runner.query("ALTER INDEX translation_search ALTER COLUMN 1 SET STATISTICS 0");
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query("DROP INDEX translation_search");
  }
}
