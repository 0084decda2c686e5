import type { MigrationInterface, QueryRunner } from "typeorm";

/** Adds the id that the file of an imported conference has named. */
export class ConferenceSource1799098951155 implements MigrationInterface {
  name = "ConferenceSource1799098951155";

  async up(runner: QueryRunner): Promise<void> {
    await runner.query("ALTER TABLE conference ADD COLUMN source_id uuid");
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query("ALTER TABLE conference DROP COLUMN source_id");
  }
}
