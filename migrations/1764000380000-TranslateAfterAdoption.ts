import type { MigrationInterface, QueryRunner } from "typeorm";

/** Adds the translations beside an adopted version. Each foreign key is added by itself, so no lock lasts. */
export class TranslateAfterAdoption1764000380000 implements MigrationInterface {
  name = "TranslateAfterAdoption1764000380000";
  transaction = false;

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(`
      CREATE TABLE IF NOT EXISTS late_translation (
        version_id uuid NOT NULL,
        locale text NOT NULL,
        words jsonb NOT NULL,
        is_checked boolean NOT NULL,
        filed_by_id uuid NOT NULL,
        filed_at timestamptz NOT NULL DEFAULT clock_timestamp(),
        CONSTRAINT late_translation_pk PRIMARY KEY (version_id, locale)
      )`);
    for (const [column, target] of [
      ["version_id", "recommendation_version"],
      ["filed_by_id", "participation"],
    ])
      await runner.query(`
        ALTER TABLE late_translation DROP CONSTRAINT IF EXISTS late_translation_${column}_fk,
          ADD CONSTRAINT late_translation_${column}_fk FOREIGN KEY (${column}) REFERENCES ${target} (id)`);
    await runner.query("CREATE INDEX IF NOT EXISTS late_translation_filed_by_id_idx ON late_translation (filed_by_id)");
    await runner.query(`
      CREATE OR REPLACE TRIGGER late_translation_never_deleted BEFORE DELETE OR TRUNCATE ON late_translation
        FOR EACH STATEMENT EXECUTE FUNCTION refuse_change()`);
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query(`
      DO $$ BEGIN
        IF EXISTS (SELECT FROM late_translation) THEN
          RAISE EXCEPTION 'a text was translated after its adoption, which the audit trail records, so there is no way back'
            USING ERRCODE = 'integrity_constraint_violation';
        END IF;
      END $$`);
    await runner.query("DROP TABLE late_translation");
  }
}
