import type { MigrationInterface, QueryRunner } from "typeorm";

/** Lets a one-time code stand for an ordinary access code, which has no subject. */
export class ContinueAsSecretariat1764000211000 implements MigrationInterface {
  name = "ContinueAsSecretariat1764000211000";

  async up(runner: QueryRunner): Promise<void> {
    await runner.query("ALTER TABLE one_time_code ALTER COLUMN subject DROP NOT NULL");
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query("DELETE FROM one_time_code WHERE subject IS NULL");
    await runner.query("ALTER TABLE one_time_code ALTER COLUMN subject SET NOT NULL");
  }
}
