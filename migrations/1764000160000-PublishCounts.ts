import type { MigrationInterface, QueryRunner } from "typeorm";

/** Adds the tables with which the counts of support and of answers to polls are published. */
export class PublishCounts1764000160000 implements MigrationInterface {
  name = "PublishCounts1764000160000";

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(`
      CREATE TABLE changed_count (
        id uuid NOT NULL,
        presentation_id uuid NOT NULL,
        question_id uuid,
        CONSTRAINT changed_count_pkey PRIMARY KEY (id)
      )`);
    await runner.query(`
      CREATE TABLE presentation_feed (
        presentation_id uuid NOT NULL,
        presenter_topic_id uuid NOT NULL,
        next_counts_at timestamptz,
        CONSTRAINT presentation_feed_pkey PRIMARY KEY (presentation_id)
      )`);
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query("DROP TABLE presentation_feed");
    await runner.query("DROP TABLE changed_count");
  }
}
