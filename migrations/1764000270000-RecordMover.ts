import type { MigrationInterface, QueryRunner } from "typeorm";

/** Records which delegation moved a motion. The column is empty, so its constraints and index take no time. */
export class RecordMover1764000270000 implements MigrationInterface {
  name = "RecordMover1764000270000";

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(`
      ALTER TABLE ballot
        ADD moved_by_id uuid,
        ADD CONSTRAINT ballot_moved_by_id_fk FOREIGN KEY (moved_by_id) REFERENCES delegation (id),
        ADD CONSTRAINT ballot_mover CHECK (moved_by_id IS NULL OR motion_id IS NOT NULL)`);
    await runner.query("CREATE INDEX ballot_moved_by_id_idx ON ballot (moved_by_id)");
    await runner.query(`
      CREATE TRIGGER ballot_keeps_mover BEFORE UPDATE OF moved_by_id ON ballot
        FOR EACH ROW WHEN (NEW.moved_by_id IS DISTINCT FROM OLD.moved_by_id)
        EXECUTE FUNCTION ballot_keeps_subject()`);
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query("DROP TRIGGER ballot_keeps_mover ON ballot");
    await runner.query("ALTER TABLE ballot DROP moved_by_id");
  }
}
