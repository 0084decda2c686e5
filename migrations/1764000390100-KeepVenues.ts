import type { MigrationInterface, QueryRunner } from "typeorm";

/** Keeps the city, the days and the time zone that a conference had before each change. Earlier releases have not stored them. */
export class KeepVenues1764000390100 implements MigrationInterface {
  name = "KeepVenues1764000390100";

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(`CREATE TABLE former_venue (
      id uuid NOT NULL, conference_id uuid NOT NULL, city text NOT NULL, starts_on date NOT NULL, ends_on date NOT NULL,
      time_zone text NOT NULL, replaced_at timestamptz NOT NULL DEFAULT clock_timestamp(),
      CONSTRAINT former_venue_pkey PRIMARY KEY (id),
      CONSTRAINT former_venue_conference_id_fk FOREIGN KEY (conference_id) REFERENCES conference (id))`);
    await runner.query("CREATE INDEX former_venue_conference_id_idx ON former_venue (conference_id)");
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query(`
      DO $$ BEGIN
        IF EXISTS (SELECT FROM former_venue) THEN
          RAISE EXCEPTION 'the city or the dates of a conference have changed, which the audit trail records, so there is no way back'
            USING ERRCODE = 'integrity_constraint_violation';
        END IF;
      END $$`);
    await runner.query("DROP TABLE former_venue");
  }
}
