import type { MigrationInterface, QueryRunner } from "typeorm";

const FOREIGN_KEYS = [
  ["spoken_entry", "round_table_id", "round_table (id)"],
  ["spoken_entry", "delegation_id", "delegation (id)"],
  ["spoken_entry", "entered_by_id", "participation (id)"],
  ["consensus_reservation", "ballot_id, delegation_id", "ballot_eligibility (ballot_id, delegation_id)"],
  ["consensus_reservation", "delegate_id, delegation_id", "delegate (id, delegation_id)"],
  ["notice", "spoken_entry_id", "spoken_entry (id)"],
] as const;

const INDEXES = [
  ["spoken_entry", "round_table_id"],
  ["spoken_entry", "delegation_id"],
  ["spoken_entry", "entered_by_id"],
  ["spoken_entry", "subject_id, delegation_id"],
  ["consensus_reservation", "delegate_id"],
] as const;

const nameOf = (table: string, columns: string): string => `${table}_${columns.replace(", ", "_")}`;

/** Adds what staff enter for delegations, notices about it, and reservations. Each table in use is locked by itself. */
export class EnterWhatIsSaidAloud1764000370000 implements MigrationInterface {
  name = "EnterWhatIsSaidAloud1764000370000";
  transaction = false;

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(`
      CREATE TABLE IF NOT EXISTS spoken_entry (
        id uuid NOT NULL, round_table_id uuid NOT NULL, delegation_id uuid NOT NULL, kind text NOT NULL,
        subject_id uuid NOT NULL, state text NOT NULL, entered_by_id uuid NOT NULL,
        entered_at timestamptz NOT NULL DEFAULT clock_timestamp(),
        CONSTRAINT spoken_entry_pk PRIMARY KEY (id))`);
    await runner.query(`
      CREATE TABLE IF NOT EXISTS consensus_reservation (
        id uuid NOT NULL, ballot_id uuid NOT NULL, delegation_id uuid NOT NULL, number integer NOT NULL,
        delegate_id uuid NOT NULL, statement text, recorded_at timestamptz NOT NULL DEFAULT clock_timestamp(),
        CONSTRAINT consensus_reservation_pk PRIMARY KEY (id),
        CONSTRAINT consensus_reservation_ballot_id_delegation_id_number_key UNIQUE (ballot_id, delegation_id, number))`);
    await runner.query(`
      CREATE OR REPLACE TRIGGER consensus_reservation_append_only BEFORE UPDATE OR DELETE OR TRUNCATE ON consensus_reservation
        FOR EACH STATEMENT EXECUTE FUNCTION refuse_change()`);
    await runner.query(`
      CREATE OR REPLACE TRIGGER spoken_entry_never_deleted BEFORE DELETE OR TRUNCATE ON spoken_entry
        FOR EACH STATEMENT EXECUTE FUNCTION refuse_change()`);
    await runner.query("ALTER TABLE notice ADD COLUMN IF NOT EXISTS spoken_entry_id uuid");
    for (const [table, columns] of INDEXES)
      await runner.query(`CREATE INDEX IF NOT EXISTS ${nameOf(table, columns)}_idx ON ${table} (${columns})`);
    for (const [table, columns, target] of FOREIGN_KEYS) {
      const name = `${nameOf(table, columns)}_fk`;
      await runner.query(`
        ALTER TABLE ${table} DROP CONSTRAINT IF EXISTS ${name},
          ADD CONSTRAINT ${name} FOREIGN KEY (${columns}) REFERENCES ${target} NOT VALID`);
      await runner.query(`ALTER TABLE ${table} VALIDATE CONSTRAINT ${name}`);
    }
    // An interrupted attempt leaves an index that is not valid.
    await runner.query("DROP INDEX CONCURRENTLY IF EXISTS notice_spoken_entry_id_idx");
    await runner.query("CREATE INDEX CONCURRENTLY notice_spoken_entry_id_idx ON notice (spoken_entry_id)");
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query("DELETE FROM notice WHERE spoken_entry_id IS NOT NULL");
    await runner.query("ALTER TABLE notice DROP COLUMN spoken_entry_id");
    await runner.query("DROP TABLE spoken_entry, consensus_reservation");
  }
}
