import type { MigrationInterface, QueryRunner } from "typeorm";

/** Adds which figures of a consultation are published, and whether chairs see their region before that. */
export class PublishedFigures1799437787002 implements MigrationInterface {
  name = "PublishedFigures1799437787002";

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(`
      ALTER TABLE consultation ADD COLUMN figures text NOT NULL DEFAULT 'REGIONS',
        ADD COLUMN has_regional_preview boolean NOT NULL DEFAULT true`);
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query("ALTER TABLE consultation DROP COLUMN figures, DROP COLUMN has_regional_preview");
  }
}
