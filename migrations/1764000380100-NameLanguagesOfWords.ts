import type { MigrationInterface, QueryRunner } from "typeorm";

/** Adds the language of agenda titles, the corrected one of ideas, and machine titles for the plenary. Each statement commits alone. */
export class NameLanguagesOfWords1764000380100 implements MigrationInterface {
  name = "NameLanguagesOfWords1764000380100";
  transaction = false;

  async up(runner: QueryRunner): Promise<void> {
    await runner.query("ALTER TABLE agenda_item ADD COLUMN IF NOT EXISTS title_locale text");
    await runner.query("ALTER TABLE idea ADD COLUMN IF NOT EXISTS corrected_locale text");
    await runner.query(
      "ALTER TABLE reported_topic ADD COLUMN IF NOT EXISTS machine_titles jsonb NOT NULL DEFAULT '{}'",
    );
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query("ALTER TABLE agenda_item DROP COLUMN IF EXISTS title_locale");
    await runner.query("ALTER TABLE idea DROP COLUMN IF EXISTS corrected_locale");
    await runner.query("ALTER TABLE reported_topic DROP COLUMN IF EXISTS machine_titles");
  }
}
