import type { MigrationInterface, QueryRunner } from "typeorm";

/** Marks the topics whose audit trail is closed. */
export class CloseTopicsWithTrail1764000270020 implements MigrationInterface {
  name = "CloseTopicsWithTrail1764000270020";

  async up(runner: QueryRunner): Promise<void> {
    await runner.query("ALTER TABLE live_topic ADD is_trail_closed boolean NOT NULL DEFAULT false");
    await runner.query(`
      UPDATE live_topic SET is_trail_closed = true WHERE parent_id IS NULL AND scope_id IN (
        SELECT scope_id FROM live_topic t WHERE topic_id = scope_id
          AND (SELECT kind FROM trail_entry WHERE scope_id = t.scope_id ORDER BY number DESC LIMIT 1) = 'TRAIL_CLOSED')`);
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query("ALTER TABLE live_topic DROP is_trail_closed");
  }
}
