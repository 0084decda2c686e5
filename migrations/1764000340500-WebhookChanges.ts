import type { MigrationInterface, QueryRunner } from "typeorm";

/** Lets a webhook choose changes of texts, comments and the structure. Existing webhooks have chosen none. */
export class WebhookChanges1764000340500 implements MigrationInterface {
  name = "WebhookChanges1764000340500";

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(
      `ALTER TABLE webhook ADD COLUMN change_types text[] NOT NULL DEFAULT '{}',
         ADD COLUMN change_positions jsonb NOT NULL DEFAULT '{}'`,
    );
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query(
      "DELETE FROM webhook_delivery d USING webhook w WHERE w.id = d.webhook_id AND d.event_type = ANY(w.change_types)",
    );
    await runner.query("ALTER TABLE webhook DROP COLUMN change_types, DROP COLUMN change_positions");
  }
}
