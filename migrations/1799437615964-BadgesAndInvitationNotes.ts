import type { MigrationInterface, QueryRunner } from "typeorm";

/** Marks the access codes on badges, and adds what the secretariat writes into an invitation. */
export class BadgesAndInvitationNotes1799437615964 implements MigrationInterface {
  name = "BadgesAndInvitationNotes1799437615964";

  async up(runner: QueryRunner): Promise<void> {
    await runner.query("ALTER TABLE access_code ADD COLUMN is_for_badge boolean NOT NULL DEFAULT false");
    await runner.query("ALTER TABLE mail ADD COLUMN note text");
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query("ALTER TABLE mail DROP COLUMN note");
    await runner.query("ALTER TABLE access_code DROP COLUMN is_for_badge");
  }
}
