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
    await runner.query("ALTER TABLE recommendation ADD COLUMN removed_at timestamptz");
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query("ALTER TABLE recommendation DROP COLUMN removed_at");
    await runner.query("DROP TABLE rate_counter");
  }
}
