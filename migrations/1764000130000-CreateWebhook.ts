import type { MigrationInterface, QueryRunner } from "typeorm";

/** Adds webhooks and their deliveries. */
export class CreateWebhook1764000130000 implements MigrationInterface {
  name = "CreateWebhook1764000130000";

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(`CREATE TABLE webhook (
      id uuid NOT NULL,
      conference_id uuid NOT NULL,
      creator_id uuid NOT NULL,
      url text NOT NULL,
      event_types text[] NOT NULL,
      created_at timestamptz NOT NULL DEFAULT clock_timestamp(),
      positions jsonb NOT NULL,
      last_delivery integer NOT NULL DEFAULT 0,
      lease_id uuid,
      leased_until timestamptz,
      CONSTRAINT webhook_id_pk PRIMARY KEY (id),
      CONSTRAINT webhook_creator_id_fk FOREIGN KEY (creator_id) REFERENCES account (id),
      CONSTRAINT webhook_conference_id_fk FOREIGN KEY (conference_id) REFERENCES conference (id)
    )`);
    await runner.query("CREATE INDEX webhook_conference_id_idx ON webhook (conference_id)");
    await runner.query(`CREATE TABLE webhook_delivery (
      id uuid NOT NULL,
      webhook_id uuid NOT NULL,
      number integer NOT NULL,
      event_type text NOT NULL,
      payload text NOT NULL,
      created_at timestamptz NOT NULL DEFAULT clock_timestamp(),
      state text NOT NULL DEFAULT 'PENDING',
      attempt_count integer NOT NULL DEFAULT 0,
      next_attempt_at timestamptz DEFAULT clock_timestamp(),
      last_attempt_at timestamptz,
      response_status integer,
      failure text,
      CONSTRAINT webhook_delivery_state CHECK (state IN ('PENDING', 'DELIVERED', 'FAILED')),
      CONSTRAINT webhook_delivery_pending CHECK ((state = 'PENDING') = (next_attempt_at IS NOT NULL)),
      CONSTRAINT webhook_delivery_id_pk PRIMARY KEY (id),
      CONSTRAINT webhook_delivery_webhook_id_number_key UNIQUE (webhook_id, number),
      CONSTRAINT webhook_delivery_webhook_id_fk FOREIGN KEY (webhook_id) REFERENCES webhook (id) ON DELETE CASCADE
    )`);
    await runner.query(
      "CREATE INDEX webhook_delivery_due ON webhook_delivery (next_attempt_at) WHERE next_attempt_at IS NOT NULL",
    );
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query("DROP TABLE webhook_delivery");
    await runner.query("DROP TABLE webhook");
  }
}
