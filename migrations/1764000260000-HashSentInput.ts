import type { MigrationInterface, QueryRunner } from "typeorm";

/** Adds the hash of the input as the client sent it to each idempotency key. */
export class HashSentInput1764000260000 implements MigrationInterface {
  name = "HashSentInput1764000260000";

  async up(runner: QueryRunner): Promise<void> {
    await runner.query("ALTER TABLE client_mutation ADD COLUMN sent_hash bytea");
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query("ALTER TABLE client_mutation DROP COLUMN sent_hash");
  }
}
