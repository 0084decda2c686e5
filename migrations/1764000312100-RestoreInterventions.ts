import type { MigrationInterface, QueryRunner } from "typeorm";

/** Lets a new intervention take the place of one that was skipped or ended by mistake. */
export class RestoreInterventions1764000312100 implements MigrationInterface {
  name = "RestoreInterventions1764000312100";

  async up(runner: QueryRunner): Promise<void> {
    await runner.query("ALTER TABLE intervention ADD COLUMN restored_number integer");
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query("ALTER TABLE intervention DROP COLUMN restored_number");
  }
}
