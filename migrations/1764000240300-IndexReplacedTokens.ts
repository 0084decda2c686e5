import type { MigrationInterface, QueryRunner } from "typeorm";

/** Without this index, deleting a conference reads all refresh tokens once for each of its own. */
export class IndexReplacedTokens1764000240300 implements MigrationInterface {
  name = "IndexReplacedTokens1764000240300";
  transaction = false;

  async up(runner: QueryRunner): Promise<void> {
    await runner.query("DROP INDEX CONCURRENTLY IF EXISTS refresh_token_replaces_id_idx"); // left by an interrupted attempt
    await runner.query("CREATE INDEX CONCURRENTLY refresh_token_replaces_id_idx ON refresh_token (replaces_id)");
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query("DROP INDEX refresh_token_replaces_id_idx");
  }
}
