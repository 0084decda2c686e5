import type { MigrationInterface, QueryRunner } from "typeorm";

/** src/domain/search/find-matches.ts must use the same expression. */
const TITLES = ["ar", "en", "es", "fr"]
  .map((tag) => ` || ' ' || coalesce(title_translations ->> '${tag}', '')`)
  .join("");

/** Adds the index in which the search finds topics. It does not block writing, and is safe to repeat. */
export class SearchTopics1764000331100 implements MigrationInterface {
  name = "SearchTopics1764000331100";
  transaction = false;

  async up(runner: QueryRunner): Promise<void> {
    await runner.query("DROP INDEX CONCURRENTLY IF EXISTS idea_topic_search"); // left by an attempt that was interrupted
    await runner.query(
      `CREATE INDEX CONCURRENTLY idea_topic_search ON idea_topic USING gin (search_vector(title${TITLES}, NULL))`,
    );
    await runner.query("ALTER INDEX idea_topic_search ALTER COLUMN 1 SET STATISTICS 0");
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query("DROP INDEX idea_topic_search");
  }
}
