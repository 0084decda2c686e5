import type { MigrationInterface, QueryRunner } from "typeorm";

const FOREIGN_KEYS = {
  recommendation_id: "recommendation",
  amendment_id: "amendment",
  proposed_by_id: "delegation",
  submitted_by_id: "participation",
};

/** Adds proposals in a delegation's own language, and notices about them. Each table in use is locked by itself. */
export class CreateProposal1764000333000 implements MigrationInterface {
  name = "CreateProposal1764000333000";
  transaction = false;

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(`
      CREATE TABLE IF NOT EXISTS proposal (
        id uuid NOT NULL, recommendation_id uuid NOT NULL, round_table_id uuid NOT NULL, paragraph_id uuid,
        after_paragraph_id uuid, paragraph_kind text, locale text NOT NULL, text text NOT NULL, start_text text,
        start_original text, state text NOT NULL, lapse_cause text, reason text, amendment_id uuid,
        proposed_by_id uuid NOT NULL, submitted_by_id uuid NOT NULL, proposed_at timestamptz NOT NULL DEFAULT now(),
        CONSTRAINT proposal_pk PRIMARY KEY (id),
        CONSTRAINT proposal_worded CHECK ((state = 'WORDED') = (amendment_id IS NOT NULL)))`);
    await runner.query(
      "CREATE INDEX IF NOT EXISTS proposal_waiting ON proposal (round_table_id) WHERE state = 'WAITING'",
    );
    for (const [column, table] of Object.entries(FOREIGN_KEYS)) {
      await runner.query(`CREATE INDEX IF NOT EXISTS proposal_${column}_idx ON proposal (${column})`);
      await runner.query(`
        ALTER TABLE proposal DROP CONSTRAINT IF EXISTS proposal_${column}_fk,
          ADD CONSTRAINT proposal_${column}_fk FOREIGN KEY (${column}) REFERENCES ${table} (id)`);
    }
    await runner.query(`
      ALTER TABLE notice ADD COLUMN IF NOT EXISTS proposal_id uuid, DROP CONSTRAINT IF EXISTS notice_proposal_id_fk,
        ADD CONSTRAINT notice_proposal_id_fk FOREIGN KEY (proposal_id) REFERENCES proposal (id) NOT VALID`);
    await runner.query("ALTER TABLE notice VALIDATE CONSTRAINT notice_proposal_id_fk");
    // An interrupted attempt leaves an index that is not valid.
    await runner.query("DROP INDEX CONCURRENTLY IF EXISTS notice_proposal_id_idx");
    await runner.query("CREATE INDEX CONCURRENTLY notice_proposal_id_idx ON notice (proposal_id)");
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query("DELETE FROM notice WHERE proposal_id IS NOT NULL");
    await runner.query("ALTER TABLE notice DROP COLUMN proposal_id");
    await runner.query("DROP TABLE proposal");
  }
}
