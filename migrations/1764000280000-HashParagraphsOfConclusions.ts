import type { MigrationInterface, QueryRunner } from "typeorm";

/** Published conclusions keep null: a hash from today would not prove how they read at their publication. */
export class HashParagraphsOfConclusions1764000280000 implements MigrationInterface {
  name = "HashParagraphsOfConclusions1764000280000";

  async up(runner: QueryRunner): Promise<void> {
    await runner.query("ALTER TABLE conclusions ADD paragraphs_hash text");
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query("ALTER TABLE conclusions DROP paragraphs_hash");
  }
}
