import type { MigrationInterface, QueryRunner } from "typeorm";

/** Lets a version remember what its references meant before paragraphs were renumbered, and which the chair corrected. */
export class TrackReferences1764000180400 implements MigrationInterface {
  name = "TrackReferences1764000180400";

  async up(runner: QueryRunner): Promise<void> {
    await runner.query("ALTER TABLE recommendation_version ADD meant_targets jsonb, ADD corrections jsonb");
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query("ALTER TABLE recommendation_version DROP meant_targets, DROP corrections");
  }
}
