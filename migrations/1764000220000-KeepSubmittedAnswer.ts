import type { MigrationInterface, QueryRunner } from "typeorm";

/** Adds the time at which a bureau reopened its answer, so that the time of the submission can stay. */
export class KeepSubmittedAnswer1764000220000 implements MigrationInterface {
  name = "KeepSubmittedAnswer1764000220000";

  async up(runner: QueryRunner): Promise<void> {
    await runner.query("ALTER TABLE bureau_answer ADD COLUMN reopened_at timestamptz");
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query("ALTER TABLE bureau_answer DROP COLUMN reopened_at");
  }
}
