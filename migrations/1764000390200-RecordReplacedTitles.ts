import type { MigrationInterface, QueryRunner } from "typeorm";

/** Records which version has replaced the translation of a title. Earlier releases have kept no trace of it. */
export class RecordReplacedTitles1764000390200 implements MigrationInterface {
  name = "RecordReplacedTitles1764000390200";

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(`CREATE TABLE replaced_title (
      version_id uuid NOT NULL, locale text NOT NULL,
      CONSTRAINT replaced_title_pkey PRIMARY KEY (version_id, locale),
      CONSTRAINT replaced_title_version_id_fk FOREIGN KEY (version_id) REFERENCES recommendation_version (id))`);
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query("DROP TABLE replaced_title");
  }
}
