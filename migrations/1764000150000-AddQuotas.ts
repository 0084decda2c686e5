import type { MigrationInterface, QueryRunner } from "typeorm";

/** Adds the counters of rates, and the time at which staff removed a recommendation. */
export class AddQuotas1764000150000 implements MigrationInterface {
  name = "AddQuotas1764000150000";

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(`
      CREATE TABLE rate_counter (
        round_table_id uuid NOT NULL,
        actor_id uuid NOT NULL,
        kind text NOT NULL,
        count integer NOT NULL,
        ends_at timestamptz NOT NULL,
        CONSTRAINT rate_counter_pkey PRIMARY KEY (round_table_id, actor_id, kind)
      )`);
    // Nodes of the previous release see a removed text as WITHDRAWN. The constraint keeps them from proposing it again.
    await runner.query(`
      ALTER TABLE recommendation ADD COLUMN removed_at timestamptz,
        ADD CONSTRAINT recommendation_removed CHECK (removed_at IS NULL OR state = 'WITHDRAWN')`);
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query("ALTER TABLE recommendation DROP COLUMN removed_at");
    await runner.query("DROP TABLE rate_counter");
  }
}
