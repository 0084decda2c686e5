import type { MigrationInterface, QueryRunner } from "typeorm";

/** Lets a conference do without credentials, and keep the title that its series had at that edition. */
export class SetUpConference1764000210000 implements MigrationInterface {
  name = "SetUpConference1764000210000";

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(
      "ALTER TABLE conference ADD COLUMN requires_credentials boolean NOT NULL DEFAULT true, ADD COLUMN series_title text",
    );
    await runner.query("UPDATE conference c SET series_title = s.title FROM series s WHERE s.id = c.series_id");
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query("ALTER TABLE conference DROP COLUMN requires_credentials, DROP COLUMN series_title");
  }
}
