import type { MigrationInterface, QueryRunner } from "typeorm";

/** Lets the chair of a breakout show an idea or a topic, and set a timer. */
export class LeadDiscussion1764000320000 implements MigrationInterface {
  name = "LeadDiscussion1764000320000";

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(`
      ALTER TABLE breakout ADD COLUMN shown_idea_id uuid, ADD COLUMN shown_topic_id uuid,
        ADD COLUMN timer_ends_at timestamptz`);
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query(
      "ALTER TABLE breakout DROP COLUMN shown_idea_id, DROP COLUMN shown_topic_id, DROP COLUMN timer_ends_at",
    );
  }
}
