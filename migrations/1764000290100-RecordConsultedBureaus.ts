import type { MigrationInterface, QueryRunner } from "typeorm";

/** Each foreign key locks another table for a moment, so each has a statement of its own, which can be repeated. */
export class RecordConsultedBureaus1764000290100 implements MigrationInterface {
  name = "RecordConsultedBureaus1764000290100";
  transaction = false;

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(`CREATE TABLE IF NOT EXISTS consulted_bureau (
      consultation_id uuid NOT NULL, delegation_id uuid NOT NULL, region_id uuid,
      CONSTRAINT consulted_bureau_pkey PRIMARY KEY (consultation_id, delegation_id))`);
    for (const table of ["delegation", "region"])
      await runner.query(
        `CREATE INDEX IF NOT EXISTS consulted_bureau_${table}_id_idx ON consulted_bureau (${table}_id)`,
      );
    for (const table of ["consultation", "delegation", "region"]) {
      const key = `consulted_bureau_${table}_id_fk`;
      await runner.query(`ALTER TABLE consulted_bureau DROP CONSTRAINT IF EXISTS ${key},
        ADD CONSTRAINT ${key} FOREIGN KEY (${table}_id) REFERENCES ${table} (id)`);
    }
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query("DROP TABLE consulted_bureau");
  }
}
