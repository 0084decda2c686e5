import type { MigrationInterface, QueryRunner } from "typeorm";

/** Lets the title of a version be erased, if the erasure of its draft is recorded. */
export class EraseDraftTitles1764000240100 implements MigrationInterface {
  name = "EraseDraftTitles1764000240100";

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(`
      CREATE OR REPLACE TRIGGER recommendation_version_append_only BEFORE UPDATE ON recommendation_version
        FOR EACH ROW EXECUTE FUNCTION erase_version();
      CREATE TRIGGER recommendation_version_never_deleted BEFORE DELETE OR TRUNCATE ON recommendation_version
        FOR EACH STATEMENT EXECUTE FUNCTION refuse_change()`);
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query(`
      DROP TRIGGER recommendation_version_never_deleted ON recommendation_version;
      CREATE OR REPLACE TRIGGER recommendation_version_append_only BEFORE UPDATE OR DELETE OR TRUNCATE ON recommendation_version
        FOR EACH STATEMENT EXECUTE FUNCTION refuse_change()`);
  }
}
