import type { MigrationInterface, QueryRunner } from "typeorm";

/** Adds whether the last arrangement gave every bilateral meeting a table. It is unknown for earlier ones. */
export class CompleteArrangement1799438066561 implements MigrationInterface {
  name = "CompleteArrangement1799438066561";

  async up(runner: QueryRunner): Promise<void> {
    await runner.query("ALTER TABLE bilateral_arrangement ADD COLUMN is_complete boolean");
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query("ALTER TABLE bilateral_arrangement DROP COLUMN is_complete");
  }
}
