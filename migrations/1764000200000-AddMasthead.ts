import type { MigrationInterface, QueryRunner } from "typeorm";

/** Adds the name and the emblem of the organisation that holds a conference. */
export class AddMasthead1764000200000 implements MigrationInterface {
  name = "AddMasthead1764000200000";

  async up(runner: QueryRunner): Promise<void> {
    await runner.query("ALTER TABLE conference ADD COLUMN organisation_names jsonb NOT NULL DEFAULT '{}'");
    await runner.query(`
      CREATE TABLE emblem (
        conference_id uuid NOT NULL,
        width integer NOT NULL,
        height integer NOT NULL,
        png bytea NOT NULL,
        CONSTRAINT emblem_conference_id_pk PRIMARY KEY (conference_id),
        CONSTRAINT emblem_conference_id_fk FOREIGN KEY (conference_id) REFERENCES conference (id)
      )`);
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query("DROP TABLE emblem");
    await runner.query("ALTER TABLE conference DROP COLUMN organisation_names");
  }
}
