import type { MigrationInterface, QueryRunner } from "typeorm";

/** Lets the translation of an amendment have several changes. */
export class TranslateSeveralChanges1764000180300 implements MigrationInterface {
  name = "TranslateSeveralChanges1764000180300";

  async up(runner: QueryRunner): Promise<void> {
    await runner.query("ALTER TABLE amendment_text ADD changes jsonb");
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query("ALTER TABLE amendment_text DROP changes");
  }
}
