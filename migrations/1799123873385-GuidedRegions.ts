import type { MigrationInterface, QueryRunner } from "typeorm";

const COLUMNS = [
  ["breakout", "plan", "jsonb"],
  ["idea_topic", "idea_id", "uuid"],
  ["priority_report", "is_by_support", "boolean NOT NULL DEFAULT false"],
  ["announcement", "ends_with_split", "boolean NOT NULL DEFAULT false"],
  ["seat", "call_reason", "text"],
  ["seat", "called_by_id", "uuid"],
] as const;

const FOREIGN_KEYS = [
  ["idea_topic", "idea_id", "idea"],
  ["seat", "called_by_id", "participation"],
] as const;

const INDEXES = [
  ["breakout_with_plan", "breakout (id) WHERE plan IS NOT NULL"],
  ["idea_topic_idea_id_idx", "idea_topic (idea_id)"],
  ["seat_called_by_id_idx", "seat (called_by_id)"],
] as const;

/**
 * Adds the plan of a split, ideas as topics, reports by support, announcements of a split and calls for the chair. Each table in
 * use is locked by itself.
 */
export class GuidedRegions1799123873385 implements MigrationInterface {
  name = "GuidedRegions1799123873385";
  transaction = false;

  async up(runner: QueryRunner): Promise<void> {
    for (const [table, column, type] of COLUMNS)
      await runner.query(`ALTER TABLE ${table} ADD COLUMN IF NOT EXISTS ${column} ${type}`);
    for (const [table, column, target] of FOREIGN_KEYS) {
      const name = `${table}_${column}_fk`;
      await runner.query(`
        ALTER TABLE ${table} DROP CONSTRAINT IF EXISTS ${name},
          ADD CONSTRAINT ${name} FOREIGN KEY (${column}) REFERENCES ${target} (id) NOT VALID`);
      await runner.query(`ALTER TABLE ${table} VALIDATE CONSTRAINT ${name}`);
    }
    for (const [name, definition] of INDEXES) {
      await runner.query(`DROP INDEX CONCURRENTLY IF EXISTS ${name}`); // an interrupted attempt leaves one that is not valid
      await runner.query(`CREATE INDEX CONCURRENTLY ${name} ON ${definition}`);
    }
  }

  async down(runner: QueryRunner): Promise<void> {
    for (const [table, column] of COLUMNS) await runner.query(`ALTER TABLE ${table} DROP COLUMN ${column}`);
  }
}
