import type { MigrationInterface, QueryRunner } from "typeorm";

/** Links an idea to the one that staff had entered for the wrong delegation. */
export class ReplaceIdeas1764000311100 implements MigrationInterface {
  name = "ReplaceIdeas1764000311100";
  transaction = false;

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(`
      ALTER TABLE idea ADD COLUMN IF NOT EXISTS original_id uuid,
        DROP CONSTRAINT IF EXISTS idea_original_id_fk,
        ADD CONSTRAINT idea_original_id_fk FOREIGN KEY (original_id) REFERENCES idea (id) NOT VALID`);
    await runner.query("ALTER TABLE idea VALIDATE CONSTRAINT idea_original_id_fk");
    // An interrupted attempt leaves an index that is not valid.
    await runner.query("DROP INDEX CONCURRENTLY IF EXISTS idea_original_id_idx");
    await runner.query("CREATE INDEX CONCURRENTLY idea_original_id_idx ON idea (original_id)");
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query("ALTER TABLE idea DROP COLUMN original_id");
  }
}
