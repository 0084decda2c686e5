import type { MigrationInterface, QueryRunner } from "typeorm";

/** Adds corrigenda. The tables are new, and each foreign key to a table in use is added by itself, so no lock lasts. */
export class CreateCorrigendum1764000313000 implements MigrationInterface {
  name = "CreateCorrigendum1764000313000";
  transaction = false;

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(`
      CREATE TABLE IF NOT EXISTS corrigendum (
        id uuid CONSTRAINT corrigendum_pk PRIMARY KEY,
        recommendation_id uuid NOT NULL,
        version_id uuid NOT NULL,
        locale text NOT NULL,
        reason text NOT NULL CONSTRAINT corrigendum_reason CHECK (length(reason) BETWEEN 1 AND 500),
        changes jsonb NOT NULL,
        origin_id uuid,
        proposed_by_id uuid NOT NULL,
        proposed_as text NOT NULL CONSTRAINT corrigendum_proposed_as CHECK (proposed_as IN ('CHAIR', 'SECRETARIAT')),
        proposed_at timestamptz NOT NULL DEFAULT clock_timestamp()
      )`);
    await runner.query(`
      CREATE TABLE IF NOT EXISTS corrigendum_outcome (
        corrigendum_id uuid CONSTRAINT corrigendum_outcome_pk PRIMARY KEY,
        recommendation_id uuid NOT NULL,
        state text NOT NULL CONSTRAINT corrigendum_outcome_state CHECK (state IN ('ISSUED', 'WITHDRAWN', 'DECLINED', 'LAPSED')),
        number integer,
        is_left_behind boolean NOT NULL,
        settled_by_id uuid NOT NULL,
        settled_at timestamptz NOT NULL DEFAULT clock_timestamp(),
        CONSTRAINT corrigendum_outcome_number CHECK ((number IS NOT NULL) = (state = 'ISSUED') AND number > 0),
        CONSTRAINT corrigendum_outcome_recommendation_id_number_key UNIQUE (recommendation_id, number)
      )`);
    for (const [table, column, target, needsIndex] of FOREIGN_KEYS) {
      const name = `${table}_${column}`;
      await runner.query(`
        ALTER TABLE ${table} DROP CONSTRAINT IF EXISTS ${name}_fk,
          ADD CONSTRAINT ${name}_fk FOREIGN KEY (${column}) REFERENCES ${target} (id)`);
      if (needsIndex) await runner.query(`CREATE INDEX IF NOT EXISTS ${name}_idx ON ${table} (${column})`);
    }
    for (const table of ["corrigendum", "corrigendum_outcome"])
      await runner.query(`
        CREATE OR REPLACE TRIGGER ${table}_append_only BEFORE UPDATE OR DELETE OR TRUNCATE ON ${table}
          FOR EACH STATEMENT EXECUTE FUNCTION refuse_change()`);
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query(`
      DO $$ BEGIN
        IF EXISTS (SELECT FROM corrigendum) THEN
          RAISE EXCEPTION 'there is a corrigendum already, which the audit trail records, so there is no way back'
            USING ERRCODE = 'integrity_constraint_violation';
        END IF;
      END $$`);
    await runner.query("DROP TABLE corrigendum_outcome, corrigendum");
  }
}

const FOREIGN_KEYS: readonly (readonly [table: string, column: string, target: string, needsIndex: boolean])[] = [
  ["corrigendum", "recommendation_id", "recommendation", true],
  ["corrigendum", "version_id", "recommendation_version", true],
  ["corrigendum", "origin_id", "corrigendum", true],
  ["corrigendum", "proposed_by_id", "participation", true],
  ["corrigendum_outcome", "corrigendum_id", "corrigendum", false],
  ["corrigendum_outcome", "recommendation_id", "recommendation", false],
  ["corrigendum_outcome", "settled_by_id", "participation", true],
];
