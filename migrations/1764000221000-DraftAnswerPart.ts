import type { MigrationInterface, QueryRunner } from "typeorm";

/** Adds what a bureau writes after it has reopened its answer, next to what it has submitted. */
export class DraftAnswerPart1764000221000 implements MigrationInterface {
  name = "DraftAnswerPart1764000221000";

  async up(runner: QueryRunner): Promise<void> {
    await runner.query("ALTER TABLE answer_part ADD COLUMN draft jsonb");
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query("ALTER TABLE answer_part DROP COLUMN draft");
  }
}
