import type { MigrationInterface, QueryRunner } from "typeorm";

/** Lets a ranking be reported more than once. The table has a few rows for each round table. */
export class ReportAgain1764000311000 implements MigrationInterface {
  name = "ReportAgain1764000311000";

  async up(runner: QueryRunner): Promise<void> {
    await runner.query("ALTER TABLE priority_report DROP CONSTRAINT priority_report_ranking_id_key");
    await runner.query("CREATE INDEX priority_report_ranking_id_idx ON priority_report (ranking_id)");
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query("DROP INDEX priority_report_ranking_id_idx");
    await runner.query("ALTER TABLE priority_report ADD CONSTRAINT priority_report_ranking_id_key UNIQUE (ranking_id)");
  }
}
