import type { MigrationInterface, QueryRunner } from "typeorm";

/** Keeps the regions for the follow-up. Rows of earlier releases have none, and go on with the present ones. */
export class KeepRegionsOfFollowUp1764000390300 implements MigrationInterface {
  name = "KeepRegionsOfFollowUp1764000390300";
  /** Each statement locks one table, and can be repeated. */
  transaction = false;

  async up(runner: QueryRunner): Promise<void> {
    for (const [table, column] of COLUMNS) await runner.query(`ALTER TABLE ${table} ADD IF NOT EXISTS ${column} uuid`);
  }

  async down(runner: QueryRunner): Promise<void> {
    for (const [table, column] of COLUMNS) await runner.query(`ALTER TABLE ${table} DROP ${column}`);
  }
}

const COLUMNS = [
  ["delegation", "conclusions_region_id"],
  ["action", "region_id"],
  ["progress_report", "region_id"],
] as const;
