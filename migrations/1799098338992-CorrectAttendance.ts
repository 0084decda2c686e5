import type { MigrationInterface, QueryRunner } from "typeorm";

/** Lets an entry of an attendance call name the check-ins that were a mistake. */
export class CorrectAttendance1799098338992 implements MigrationInterface {
  name = "CorrectAttendance1799098338992";

  async up(runner: QueryRunner): Promise<void> {
    await runner.query("ALTER TABLE roll_call_answer ADD COLUMN corrected_ids uuid[] NOT NULL DEFAULT '{}'");
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query("ALTER TABLE roll_call_answer DROP COLUMN corrected_ids");
  }
}
