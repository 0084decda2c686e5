import type { MigrationInterface, QueryRunner } from "typeorm";

/** Deletes the translations of discarded straw polls and of removed topics, which earlier releases kept. */
export class ForgetTranslationsOfDiscarded1764000380200 implements MigrationInterface {
  name = "ForgetTranslationsOfDiscarded1764000380200";

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(`
      DELETE FROM translation WHERE subject_id IN (
        SELECT id FROM straw_poll WHERE is_discarded UNION ALL SELECT id FROM idea_topic WHERE is_removed)`);
  }

  /** No release needs the rows. */
  down(): Promise<void> {
    return Promise.resolve();
  }
}
