import type { QueryRunner } from "typeorm";

/** Leaves `used_key` as the only table of idempotency keys. It also has the number of mails that a request has queued. */
export class DropClientMutation1799512730816 {
  name = "DropClientMutation1799512730816";

  async up(runner: QueryRunner): Promise<void> {
    await runner.query("DROP TABLE client_mutation");
    await runner.query("ALTER TABLE mail DROP COLUMN request_id");
  }
}
