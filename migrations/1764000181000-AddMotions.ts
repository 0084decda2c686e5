import type { MigrationInterface, QueryRunner } from "typeorm";

/** Lets a ballot be on a motion. The columns are empty, so their check and index take no time. */
export class AddMotions1764000181000 implements MigrationInterface {
  name = "AddMotions1764000181000";

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(`
      ALTER TABLE ballot
        ADD motion_id uuid,
        ADD motion_kind text,
        ADD motion_paragraph_ids uuid[],
        ADD CONSTRAINT ballot_motion CHECK (CASE motion_kind
          WHEN 'NO_ACTION' THEN motion_id IS NOT NULL AND amendment_id IS NULL AND motion_paragraph_ids IS NULL
          WHEN 'SEPARATE_VOTE' THEN motion_id IS NOT NULL AND amendment_id IS NULL AND motion_paragraph_ids IS NOT NULL
          ELSE num_nonnulls(motion_id, motion_kind, motion_paragraph_ids) = 0 END)`);
    await runner.query("CREATE UNIQUE INDEX ballot_motion_once ON ballot (motion_id) WHERE motion_id IS NOT NULL");
    await runner.query(`
      CREATE TRIGGER ballot_keeps_motion BEFORE UPDATE OF motion_id, motion_kind, motion_paragraph_ids ON ballot
        FOR EACH ROW WHEN ((NEW.motion_id, NEW.motion_kind, NEW.motion_paragraph_ids)
          IS DISTINCT FROM (OLD.motion_id, OLD.motion_kind, OLD.motion_paragraph_ids))
        EXECUTE FUNCTION ballot_keeps_subject()`);
    // A node of an earlier release would apply the result of a motion to the whole text.
    await runner.query(`
      CREATE FUNCTION ballot_needs_motions() RETURNS trigger LANGUAGE plpgsql AS $$
      BEGIN
        RAISE EXCEPTION 'only a release that knows motions can change the state of a ballot on one'
          USING ERRCODE = 'integrity_constraint_violation';
      END $$`);
    await runner.query(`
      CREATE TRIGGER ballot_needs_motions BEFORE UPDATE OF state ON ballot
        FOR EACH ROW WHEN (OLD.motion_id IS NOT NULL AND current_setting('rotunda.knows_motions', true) IS DISTINCT FROM 'on')
        EXECUTE FUNCTION ballot_needs_motions()`);
  }

  /** Fails if there is a motion, because the earlier table would call it a ballot on the text. */
  async down(runner: QueryRunner): Promise<void> {
    const motions: unknown[] = await runner.query("SELECT FROM ballot WHERE motion_id IS NOT NULL LIMIT 1");
    if (motions.length > 0) throw new Error("A motion was put to the vote: there is no way back behind that.");
    await runner.query("DROP TRIGGER ballot_needs_motions ON ballot");
    await runner.query("DROP FUNCTION ballot_needs_motions");
    await runner.query("DROP TRIGGER ballot_keeps_motion ON ballot");
    await runner.query("ALTER TABLE ballot DROP motion_id, DROP motion_kind, DROP motion_paragraph_ids");
  }
}
