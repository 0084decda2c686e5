import type { MigrationInterface, QueryRunner } from "typeorm";

/** Adds sub-paragraphs, headings and annexes. Stored paragraphs get the default, without a rewrite of the table. */
export class AddParagraphLevel1764000180000 implements MigrationInterface {
  name = "AddParagraphLevel1764000180000";

  async up(runner: QueryRunner): Promise<void> {
    await runner.query("ALTER TABLE recommendation_paragraph ADD level text NOT NULL DEFAULT 'PARAGRAPH'");
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query("ALTER TABLE recommendation_paragraph DROP level");
  }
}
