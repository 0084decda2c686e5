import type { MigrationInterface, QueryRunner } from "typeorm";

/** Keeps the translations that the title of a conference had when its conclusions were published. */
export class KeepPublishedTitles1764000332100 implements MigrationInterface {
  name = "KeepPublishedTitles1764000332100";

  async up(runner: QueryRunner): Promise<void> {
    await runner.query("ALTER TABLE conference ADD COLUMN conclusions_titles jsonb");
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query("ALTER TABLE conference DROP COLUMN conclusions_titles");
  }
}
