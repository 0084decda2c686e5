import type { MigrationInterface, QueryRunner } from "typeorm";

/** Adds the id that a person has in another system. */
export class ExternalIds1764000300000 implements MigrationInterface {
  name = "ExternalIds1764000300000";
  transaction = false;

  async up(runner: QueryRunner): Promise<void> {
    await runner.query("ALTER TABLE participation ADD COLUMN IF NOT EXISTS external_id text");
    // An interrupted attempt leaves an index that is not valid.
    await runner.query("DROP INDEX CONCURRENTLY IF EXISTS participation_external_id");
    await runner.query(`
      CREATE UNIQUE INDEX CONCURRENTLY participation_external_id ON participation (conference_id, external_id)
        WHERE external_id IS NOT NULL`);
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query("ALTER TABLE participation DROP COLUMN external_id");
  }
}
