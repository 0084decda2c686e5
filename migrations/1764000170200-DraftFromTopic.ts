import type { MigrationInterface, QueryRunner } from "typeorm";

/** Lets a text remember the topic from which it was drafted. The column is empty, so its key and index take no time. */
export class DraftFromTopic1764000170200 implements MigrationInterface {
  name = "DraftFromTopic1764000170200";

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(
      "ALTER TABLE recommendation ADD topic_id uuid CONSTRAINT recommendation_topic_id_fk REFERENCES idea_topic (id)",
    );
    await runner.query(
      "CREATE INDEX recommendation_topic_id_idx ON recommendation (topic_id) WHERE topic_id IS NOT NULL",
    );
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query("ALTER TABLE recommendation DROP topic_id");
  }
}
