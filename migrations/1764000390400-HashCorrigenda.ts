import type { MigrationInterface, QueryRunner } from "typeorm";

/** Gives each corrigendum a hash of its words, so that pages can warn of a change in the database. */
export class HashCorrigenda1764000390400 implements MigrationInterface {
  name = "HashCorrigenda1764000390400";

  async up(runner: QueryRunner): Promise<void> {
    await runner.query("ALTER TABLE corrigendum ADD hash text");
    // Unlike an update, this needs no exception from the trigger that keeps the rows as they are.
    await runner.query(`ALTER TABLE corrigendum ALTER hash TYPE text USING
      encode(sha256(convert_to(jsonb_build_array(id, recommendation_id, version_id, locale, reason, changes)::text, 'UTF8')), 'hex')`);
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query("ALTER TABLE corrigendum DROP hash");
  }
}
