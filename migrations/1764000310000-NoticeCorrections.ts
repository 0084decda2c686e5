import type { MigrationInterface, QueryRunner } from "typeorm";

const SUBJECTS = { edited_comment_id: "comment", breakout_id: "breakout", idea_id: "idea", ballot_id: "ballot" };

/** Lets notices be about an edited comment or idea, a breakout or a ballot. */
export class NoticeCorrections1764000310000 implements MigrationInterface {
  name = "NoticeCorrections1764000310000";
  transaction = false;

  async up(runner: QueryRunner): Promise<void> {
    for (const [column, table] of Object.entries(SUBJECTS)) {
      await runner.query(`
        ALTER TABLE notice ADD COLUMN IF NOT EXISTS ${column} uuid, DROP CONSTRAINT IF EXISTS notice_${column}_fk,
          ADD CONSTRAINT notice_${column}_fk FOREIGN KEY (${column}) REFERENCES ${table} (id) NOT VALID`);
      await runner.query(`ALTER TABLE notice VALIDATE CONSTRAINT notice_${column}_fk`);
      // An interrupted attempt leaves an index that is not valid.
      await runner.query(`DROP INDEX CONCURRENTLY IF EXISTS notice_${column}_idx`);
      await runner.query(`CREATE INDEX CONCURRENTLY notice_${column}_idx ON notice (${column})`);
    }
  }

  async down(runner: QueryRunner): Promise<void> {
    const columns = Object.keys(SUBJECTS);
    await runner.query(`
      DELETE FROM notice
      WHERE num_nonnulls(${columns.join(", ")}) > 0 OR kind IN ('CHANGED_BY_STAFF', 'CORRIGENDUM_PROPOSED')`);
    await runner.query(`ALTER TABLE notice ${columns.map((column) => `DROP COLUMN ${column}`).join(", ")}`);
  }
}
