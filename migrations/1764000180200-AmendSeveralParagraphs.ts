import type { MigrationInterface, QueryRunner } from "typeorm";

const IS_SETTLED = "OLD.settled_at IS NOT NULL AND NOT (OLD.state = 'REJECTED' AND NEW.state = 'IN_ORDER')";

/** Lets an amendment have several changes, and lets an annulment reopen adopted and lapsed amendments. */
export class AmendSeveralParagraphs1764000180200 implements MigrationInterface {
  name = "AmendSeveralParagraphs1764000180200";

  async up(runner: QueryRunner): Promise<void> {
    await runner.query("ALTER TABLE amendment ADD changes jsonb, ADD before_adoption jsonb, ADD cited jsonb");
    await runner.query(`
      CREATE FUNCTION amendment_stays_settled() RETURNS trigger LANGUAGE plpgsql AS $$
      BEGIN
        IF OLD.state IN ('ADOPTED', 'LAPSED') AND NEW.state IN ('PROPOSED', 'IN_ORDER') AND EXISTS (
          SELECT FROM ballot b JOIN annulment n ON n.ballot_id = b.id AND n.withdrawn_at IS NULL AND n.confirmed_at IS NULL
          WHERE b.recommendation_id = OLD.recommendation_id AND (b.amendment_id = OLD.id OR OLD.state = 'LAPSED' AND b.amendment_id IS NOT NULL)
        ) THEN RETURN NEW; END IF;
        RAISE EXCEPTION 'amendment is append-only, until a ballot is annulled' USING ERRCODE = 'integrity_constraint_violation';
      END $$`);
    await guard(runner, "amendment_stays_settled");
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query(`
      DO $$ BEGIN
        IF EXISTS (SELECT FROM amendment WHERE changes IS NOT NULL) THEN
          RAISE EXCEPTION 'an amendment has several changes: the tables of before would lose them, so there is no way back'
            USING ERRCODE = 'integrity_constraint_violation';
        END IF;
      END $$`);
    await guard(runner, "refuse_change");
    await runner.query("DROP FUNCTION amendment_stays_settled");
    await runner.query("ALTER TABLE amendment DROP changes, DROP before_adoption, DROP cited");
  }
}

async function guard(runner: QueryRunner, name: string): Promise<void> {
  await runner.query("DROP TRIGGER amendment_settled ON amendment");
  await runner.query(
    `CREATE TRIGGER amendment_settled BEFORE UPDATE ON amendment FOR EACH ROW WHEN (${IS_SETTLED}) EXECUTE FUNCTION ${name}()`,
  );
}
