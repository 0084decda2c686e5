import type { MigrationInterface, QueryRunner } from "typeorm";

/** Adds the idempotency keys of the mutations that do not store their own. */
export class CreateUsedKey1764000345000 implements MigrationInterface {
  name = "CreateUsedKey1764000345000";

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(`
      CREATE TABLE used_key (
        key_hash text NOT NULL,
        request_hash text NOT NULL,
        result jsonb NOT NULL,
        expires_at timestamptz NOT NULL,
        CONSTRAINT used_key_key_hash_pk PRIMARY KEY (key_hash)
      )`);
    await runner.query("CREATE INDEX used_key_expires_at_idx ON used_key (expires_at)");
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query("DROP TABLE used_key");
  }
}
