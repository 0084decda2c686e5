import type { MigrationInterface, QueryRunner } from "typeorm";

/** Keeps the translations of a title after it has changed. */
export class KeepOutdatedTitles1764000332000 implements MigrationInterface {
  name = "KeepOutdatedTitles1764000332000";

  async up(runner: QueryRunner): Promise<void> {
    await runner.query("ALTER TABLE recommendation ADD COLUMN outdated_titles jsonb NOT NULL DEFAULT '{}'");
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query("ALTER TABLE recommendation DROP COLUMN outdated_titles");
  }
}
