import type { MigrationInterface, QueryRunner } from "typeorm";

/** Lets straw polls be corrected and discarded. */
export class CorrectStrawPolls1764000311200 implements MigrationInterface {
  name = "CorrectStrawPolls1764000311200";
  transaction = false;

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(`
      ALTER TABLE straw_poll ADD COLUMN IF NOT EXISTS corrected_question text, ADD COLUMN IF NOT EXISTS corrected_options text[],
        ADD COLUMN IF NOT EXISTS is_discarded boolean NOT NULL DEFAULT false, ADD COLUMN IF NOT EXISTS replaces_id uuid,
        DROP CONSTRAINT IF EXISTS straw_poll_replaces_id_fk,
        ADD CONSTRAINT straw_poll_replaces_id_fk FOREIGN KEY (replaces_id) REFERENCES straw_poll (id) NOT VALID`);
    await runner.query("ALTER TABLE straw_poll VALIDATE CONSTRAINT straw_poll_replaces_id_fk");
    // An interrupted attempt leaves an index that is not valid.
    await runner.query("DROP INDEX CONCURRENTLY IF EXISTS straw_poll_replaces_id_idx");
    await runner.query("CREATE INDEX CONCURRENTLY straw_poll_replaces_id_idx ON straw_poll (replaces_id)");
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query(
      "ALTER TABLE straw_poll DROP COLUMN corrected_question, DROP COLUMN corrected_options, DROP COLUMN is_discarded, DROP COLUMN replaces_id",
    );
  }
}
