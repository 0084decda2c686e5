import type { MigrationInterface, QueryRunner } from "typeorm";

/** Adds what all nodes share about sending mails: which of them sends, the rate and the pause. */
export class CreateMailQueue1764000250000 implements MigrationInterface {
  name = "CreateMailQueue1764000250000";

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(`CREATE TABLE mail_queue (
      id boolean NOT NULL,
      sender_id uuid,
      leased_until timestamptz,
      next_slot_at timestamptz,
      pause_reason text,
      paused_at timestamptz,
      resumes_at timestamptz,
      admits_untried boolean NOT NULL DEFAULT false,
      CONSTRAINT mail_queue_one_row CHECK (id),
      CONSTRAINT mail_queue_id_pk PRIMARY KEY (id)
    )`);
    await runner.query("INSERT INTO mail_queue (id) VALUES (true)");
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query("DROP TABLE mail_queue");
  }
}
